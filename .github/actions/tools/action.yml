name: Tools
description: Installs the JDK, Maven, Python and Go. The scripts fetch everything else.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with: { distribution: temurin, java-version: "25" }
    - name: Replace the runner's older Maven
      shell: bash
      run: |
        cd "$RUNNER_TEMP"
        mvn -B -q dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=.
        echo "$RUNNER_TEMP/apache-maven-3.10.3/bin" >>"$GITHUB_PATH"
    - uses: actions/setup-python@v6
      with: { python-version-file: tools/programs/ansible/.python-version }
    - uses: actions/setup-python@v6
      with: { python-version-file: .python-version }
    - uses: actions/setup-go@v6
      with: { go-version: "1.27", cache: false }
