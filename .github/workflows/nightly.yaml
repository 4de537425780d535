name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-26.04
    timeout-minutes: 5
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          stages=$(.ci/full --list | jq --raw-input --null-input --compact-output '[inputs]')
          echo "stages=$stages" >>"$GITHUB_OUTPUT"

  full:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.list.outputs.stages) }}
    runs-on: ubuntu-26.04
    # A stage may first have to compile kflare and Kubernetes.
    timeout-minutes: 120
    env:
      STAGE: ${{ matrix.stage }}
      # Hosted runners are too noisy for the time targets of the benchmarks.
      KFLARE_SHARED_MACHINE: "1"
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          init-shell: none
      - run: .ci/full "$STAGE"
