# Runs and times the stages of .ci/run and .ci/full.
# shellcheck shell=bash

export CARGO_TERM_COLOR=never
export PATH="${CARGO_HOME:-$HOME/.cargo}/bin:$PATH"

summary=()
failures=0

fail() {
    printf '%s: %s\n' "$0" "$1" >&2
    exit 1
}

duration() { printf '%2dm%02ds' $(($1 / 60)) $(($1 % 60)); }

# run_stage NAME: calls the function stage_NAME, and counts it in `failures` if it fails.
run_stage() {
    local began=$SECONDS status verdict=ok
    printf '\n==== %s\n' "$1"
    # Not `|| status=$?`: that would switch off `set -e` inside the stage.
    set +e
    (
        set -e
        "stage_${1//-/_}"
    )
    status=$?
    set -e
    if [ "$status" -ne 0 ]; then
        verdict=FAILED
        failures=$((failures + 1))
    fi
    summary+=("$(printf '%-6s %s  %s' "$verdict" "$(duration $((SECONDS - began)))" "$1")")
    printf '==== %s\n' "${summary[-1]}"
}

# Prints the time of each stage, and fails if one of them did.
finish() {
    printf '\n==== summary\n'
    printf '%s\n' "${summary[@]}" "       $(duration "$SECONDS")  total"
    [ "$failures" -eq 0 ]
}

# Installs the pinned Rust toolchain if rustup lacks it, and downloads the crates.
prepare_rust() {
    local toolchain component
    command -v cc >/dev/null || fail "there is no C compiler (cc): install gcc or clang"
    command -v curl >/dev/null || fail "there is no curl: install it"
    toolchain=$(sed -n 's/^channel = "\(.*\)"$/\1/p' rust-toolchain.toml)
    if command -v rustup >/dev/null; then
        rustup component list --toolchain "$toolchain" --installed >/dev/null 2>&1 ||
            .ci/patient rustup toolchain install "$toolchain" --profile minimal
        for component in rustfmt clippy; do
            rustup component list --toolchain "$toolchain" --installed | grep "^$component" >/dev/null ||
                .ci/patient rustup component add --toolchain "$toolchain" "$component"
        done
    fi
    command -v cargo >/dev/null || fail "there is no cargo: install Rust with rustup"
    [ "$(rustc --version | cut -d' ' -f2)" = "$toolchain" ] ||
        fail "rustc is $(rustc --version), but rust-toolchain.toml says $toolchain"
    .ci/patient cargo fetch --locked --quiet
}

# The folder that cargo builds into.
target_folder() { realpath -m "${CARGO_TARGET_DIR:-target}"; }
