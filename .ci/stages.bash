# Runs and times the stages of .ci/run and .ci/full.
# shellcheck shell=bash

export CARGO_TERM_COLOR=never
export PATH="${CARGO_HOME:-$HOME/.cargo}/bin:$PATH"

summary=()
failures=0
# The process ID and the folder of the stages that run in the background.
background='' background_files=''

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

# run_stages NAME...: runs the stages in turn, unless one has failed.
run_stages() {
    local name
    for name in "$@"; do
        [ "$failures" -gt 0 ] || run_stage "$name"
    done
}

# start_stages NAME...: like run_stages, but in the background until join_stages, which prints their output.
start_stages() {
    [ "$failures" -eq 0 ] || return 0
    background_files=$(mktemp -d)
    trap stop_stages EXIT
    # Job control gives them their own process group, so that stop_stages also reaches their children.
    set -m
    (
        set +m
        earlier=${#summary[@]}
        run_stages "$@"
        printf '%s (in the background)\n' "${summary[@]:earlier}" >"$background_files/summary"
        [ "$failures" -eq 0 ]
    ) </dev/null >"$background_files/output" 2>&1 &
    background=$!
    set +m
    printf '\n==== started in the background: %s\n' "$*"
}

# Waits for the stages of start_stages, or stops them if another stage has failed.
join_stages() {
    if [ -n "$background" ] && [ "$failures" -eq 0 ]; then
        wait "$background" || failures=$((failures + 1))
        background=
        cat "$background_files/output"
        mapfile -t -O "${#summary[@]}" summary <"$background_files/summary"
    fi
    stop_stages
}

stop_stages() {
    if [ -n "$background" ]; then
        kill -TERM -- "-$background" 2>/dev/null || true
        wait "$background" 2>/dev/null || true
    fi
    [ -z "$background_files" ] || rm -rf "$background_files"
    background='' background_files=''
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
