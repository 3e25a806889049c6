name: Tools
description: Installs the JDK, Python and Go. The scripts fetch everything else.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with: { distribution: temurin, java-version: "25" }
    - uses: actions/setup-python@v6
      with: { python-version: "3.11" }
    - uses: actions/setup-go@v6
      with: { go-version: stable, cache: false }
