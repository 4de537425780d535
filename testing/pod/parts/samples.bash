# The chart without Cloudflare values runs the custom resources. Here Cloudflare has a certificate from a private CA.
# shellcheck shell=bash disable=SC2154,SC2034 # The variables are shared with steps.bash.

create_restricted_namespace
quietly k create configmap private-ca --from-file "ca.crt=$scratch/ca.crt"
api_url=https://$GATEWAY:8443/client/v4
deploy install --set trustedCA.configMap=private-ca
holds "the chart installs from the registry into a restricted namespace"

quietly kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
samples=(deploy/samples/*.yaml)
samples=("${samples[@]##*/}")
apply_samples "${samples[@]%.yaml}"
ready cloudflare -A --all
eventually "the Ingress is served" is_served shop
has_record www.example.com >/dev/null || fail "Cloudflare lacks the record of the sample www"
holds "the samples are Ready, so kflare resolves names and trusts the private CA"

eventually "the Tunnel's connector is available" has_rolled_out -n default deployment/web-cloudflared
holds "the connector of a Tunnel is available in a restricted namespace"

# These would wait, for the widget's key, the verified address and the active hostname.
quietly kubectl annotate turnstilewidgets,emailroutingaddresses,customhostnames --all kflare.dev/deletion-policy=delete
uninstall
[ "$(control GET objects)" = "[]" ] || fail "Cloudflare still has: $(control GET objects)"
cloudflare '[.. | objects | select(has("deleted_at")) | .deleted_at] | length == 2 and all' >/dev/null || fail "a tunnel was not deleted"
holds "the objects of all samples are deleted in Cloudflare"
fits
