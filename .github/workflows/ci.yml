name: CI
on:
  push: { branches: [main] }
  pull_request:
permissions: { contents: read }
jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with: { fetch-depth: 0, persist-credentials: false }   # the tests of an upgrade build the earlier releases
      - uses: ./.github/actions/tools
      - run: sudo apt-get update
      - run: sudo --preserve-env env "PATH=$PATH" .ci/run   # real nodes need root
