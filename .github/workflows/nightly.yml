name: Long suite
on:
  schedule: [{ cron: "17 17 * * *" }]
  workflow_dispatch:
permissions: { contents: read }
jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - id: list
        run: echo "parts=$(.ci/long --json)" >>"$GITHUB_OUTPUT"
  part:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    env:
      PART: ${{ matrix.part }}
    steps:
      - uses: actions/checkout@v5
        with: { fetch-depth: 0, persist-credentials: false }   # the tests of an upgrade build the earlier releases
      - uses: ./.github/actions/tools
      - run: sudo apt-get update
      - run: sudo --preserve-env env "PATH=$PATH" .ci/long "$PART"   # real nodes need root
