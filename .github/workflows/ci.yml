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
        with: { persist-credentials: false }
      - uses: ./.github/actions/tools
      - run: sudo apt-get update
      - run: sudo --preserve-env env "PATH=$PATH" .ci/run   # real nodes need root
