name: Release
on:
  push: { tags: ["v*"] }
permissions: { contents: write }
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: ./.github/actions/tools
      - run: tools/release/build "$RUNNER_TEMP/release" "$GITHUB_REF_NAME"
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md." "$RUNNER_TEMP"/release/*
        env:
          GH_TOKEN: ${{ github.token }}
