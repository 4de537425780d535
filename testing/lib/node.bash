# Builds and runs the TypeScript tests in testing/workers, testing/rules or testing/clients. Sourced after sandbox.bash.
# All suites use the packages that testing/workers pins.
# shellcheck shell=bash

# A copy, so that nothing is installed among the sources.
node_project=target/node

# build_node_tests FOLDER
build_node_tests() {
    node_fixtures=$1
    mkdir -p "$node_project"
    rm -rf "$node_project"/{src,build}
    cp -rL testing/workers/{package.json,package-lock.json,tsconfig.json} "$1/src" "$node_project"
    if ! cmp --silent "$node_project/package-lock.json" "$node_project/installed"; then
        .ci/patient npm ci --prefix "$node_project" --ignore-scripts --no-audit --no-fund --loglevel=error
        cp "$node_project/package-lock.json" "$node_project/installed"
    fi
    node "$node_project/node_modules/typescript/bin/tsc" --project "$node_project"
}

# One file at a time, because they share the sandbox.
run_node_tests() {
    SANDBOX_API_URL=${cloudflare_url:?call start_sandbox first} FIXTURES=$PWD/$node_fixtures KUBECTL=$KUBECTL KFLARE=$KFLARE \
        node --test --test-concurrency=1 --test-reporter=spec "$node_project"/build/*.test.js ||
        fail "a test in $node_fixtures"
}
