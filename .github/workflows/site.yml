# Publishes the manual. In the repository's settings, the source of Pages must be "GitHub Actions".
name: Site
on:
  push: { branches: [main] }
  workflow_dispatch:
permissions: {}
concurrency: site
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions: { contents: read, pages: read }
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-python@v6
        with: { python-version-file: .python-version }
      - id: pages
        uses: actions/configure-pages@v5
      - run: tools/site/build
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
          REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-pages-artifact@v4
        with: { path: target/site }
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions: { pages: write, id-token: write }
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
