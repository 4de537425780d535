# The image: its contents, its labels and its size.
# shellcheck shell=bash disable=SC2154,SC2034 # The variables are shared with steps.bash.

# Bytes of all compressed layers.
SIZE_MAX=20000000

blob() { tar --extract --to-stdout --file "$IMAGES/kflare.tar" "blobs/${1/://}"; }
manifest=$(blob "$(tar --extract --to-stdout --file "$IMAGES/kflare.tar" index.json | jq --raw-output '.manifests[0].digest')")
config=$(blob "$(jq --raw-output .config.digest <<<"$manifest")")
label() { jq --exit-status --raw-output ".config.Labels[\"org.opencontainers.image.$1\"]" <<<"$config"; }

files=$(for layer in $(jq --raw-output '.layers[].digest' <<<"$manifest"); do blob "$layer" | tar --list --gzip; done | grep -v '/$' | sort)
[ "$files" = $'etc/ssl/certs/ca-certificates.crt\nusr/local/bin/kflare\nusr/share/doc/kflare/LICENSE\nusr/share/doc/kflare/THIRD-PARTY-NOTICES' ] ||
    fail "the image should contain only the CA roots, kflare, the licence and the notices, but has: $files"
holds "the image has CA roots and no shell"

create_restricted_namespace
quietly k create serviceaccount version
version=$(label version)
quietly k create -f - <<MANIFEST
apiVersion: v1
kind: Pod
metadata: {name: version}
spec:
  serviceAccountName: version
  restartPolicy: Never
  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: kflare
    image: localhost/kflare:$version
    args: [--version]
    securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
MANIFEST
eventually "kflare --version succeeds" field_is '{.status.phase}' Succeeded pod/version
printed=$(k logs version)
[[ "$printed " == "kflare $version "* ]] || fail "the image's label has version $version, but the binary prints: $printed"
grep -qx "ARG KFLARE_VERSION=$version" Dockerfile || fail "set KFLARE_VERSION to $version in the Dockerfile"
holds "it runs as its own non-root user with a read-only root, and prints: $printed"

size=$(jq '[.layers[].size] | add' <<<"$manifest")
if [ -n "${IS_RELEASE:-}" ]; then
    [ "$printed" = "kflare $version ($(label revision))" ] || fail "the image's label has commit $(label revision), unlike the binary"
    [ "$size" -le "$SIZE_MAX" ] || fail "the image has $size bytes compressed, but the limit is $SIZE_MAX"
    holds "it has $size bytes compressed, and its label has the binary's commit"
else
    echo "skipped  the size limit and the commit label, because KFLARE named the binary; the image has $size bytes compressed"
fi
