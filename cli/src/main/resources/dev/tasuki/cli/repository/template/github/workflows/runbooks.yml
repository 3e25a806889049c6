# This workflow needs no secret and only reads, so it is safe for pull requests from forks.
name: Runbooks
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
jobs:
  runbooks:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          # A pull request is checked out as a merge, whose first parent is the target branch.
          fetch-depth: 2
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - name: Install Tasuki
        id: install
        run: |
          sh ci/install-tasuki.sh "$RUNNER_TEMP/tasuki"
          echo "$RUNNER_TEMP/tasuki/bin" >>"$GITHUB_PATH"
      - name: Check
        id: check
        run: tasuki check --config tasuki.yml --annotate
      - name: Report changes in meaning
        if: github.event_name == 'pull_request'
        # The exit code 1 means that there are changes, which is no failure.
        run: tasuki diff --base HEAD^1 --markdown >>"$GITHUB_STEP_SUMMARY" || [ $? -eq 1 ]
      - name: Test
        if: ${{ !cancelled() && steps.check.outcome == 'success' }}
        run: tasuki test runbooks --report reports/junit
      - name: Check the format
        if: ${{ !cancelled() && steps.install.outcome == 'success' }}
        run: tasuki fmt --check runbooks
      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with:
          name: junit
          path: reports/junit
          if-no-files-found: ignore
