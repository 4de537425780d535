# The kflare image: one static binary, its licence notices and the public CA roots, for linux/amd64 and linux/arm64.
#
#   docker build --tag localhost/kflare:0.1.0 .
#
# `scripts/build-image --binary FILE` packages a binary that was built elsewhere, by replacing the stage `files`.

# This stage always runs on the build machine's architecture and cross-compiles, which is much faster than emulation.
FROM --platform=$BUILDPLATFORM docker.io/library/rust:1.100.1-trixie AS build
ARG TARGETARCH
WORKDIR /src
COPY rust-toolchain.toml ./
RUN case "$TARGETARCH" in \
        amd64) cpu=x86_64 gcc=gcc-x86-64-linux-gnu ;; \
        arm64) cpu=aarch64 gcc=gcc-aarch64-linux-gnu ;; \
        *) echo "kflare has no image for $TARGETARCH: use amd64 or arm64" >&2; exit 1 ;; \
    esac \
    && echo "$cpu" >/cpu \
    && rustup target add "$cpu-unknown-linux-gnu" \
    && if [ "$TARGETARCH" != "$(dpkg --print-architecture)" ]; then \
        apt-get update && apt-get install --yes --no-install-recommends "$gcc" "libc6-dev-$TARGETARCH-cross"; \
    fi
COPY . .
ARG KFLARE_COMMIT
# The context has git's refs but not its objects. With these two folders, git can still tell the build script the commit.
RUN --mount=type=cache,target=/usr/local/cargo/registry,sharing=locked \
    --mount=type=cache,target=/src/target,sharing=locked \
    if [ -f .git/HEAD ]; then mkdir -p .git/objects .git/refs; fi \
    && target="$(cat /cpu)-unknown-linux-gnu" \
    && scripts/notices "$target" >/THIRD-PARTY-NOTICES \
    && cargo rustc --locked --profile dist --package kflare --bin kflare --target "$target" \
        --config "target.$target.linker='$(cat /cpu)-linux-gnu-gcc'" \
        -- -C target-feature=+crt-static -C link-arg=-Wl,-z,pack-relative-relocs \
    && cp "target/$target/dist/kflare" /kflare

FROM scratch AS files
COPY --from=build /kflare /THIRD-PARTY-NOTICES /etc/ssl/certs/ca-certificates.crt /

FROM scratch
ARG KFLARE_VERSION=0.1.0
ARG KFLARE_COMMIT
LABEL org.opencontainers.image.title="kflare" \
      org.opencontainers.image.description="A Kubernetes operator for Cloudflare" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="$KFLARE_VERSION" \
      org.opencontainers.image.revision="$KFLARE_COMMIT"
COPY --from=files /ca-certificates.crt /etc/ssl/certs/
COPY --from=files /kflare /usr/local/bin/
COPY LICENSE /usr/share/doc/kflare/
COPY --from=files /THIRD-PARTY-NOTICES /usr/share/doc/kflare/
ENV PATH=/usr/local/bin
# Numeric, so that the kubelet can verify runAsNonRoot.
USER 65532:65532
EXPOSE 8080 8081
ENTRYPOINT ["kflare"]
CMD ["run"]
