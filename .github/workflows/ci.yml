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
  platform:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, ubuntu-24.04-arm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: ./.github/actions/tools
      - run: .ci/maven verify -Dsurefire.excludesFile=/dev/null   # with the slow unit tests
      - run: .ci/maven verify -pl tests/activities-tests -Dit.test=ShellPlaceIT
      - run: .ci/maven verify -pl tests/e2e -Dit.test=LocalScriptsIT
      - run: ./tasuki tools --temporal --into target/programs && target/programs/temporal --version
  image:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: ./.github/actions/tools
      - uses: docker/setup-qemu-action@v3
      - run: .ci/maven -DskipTests package
      - run: mkdir release && tar -xzf dist/target/tasuki-[0-9]*.tar.gz -C release --strip-components=1
      - working-directory: release
        run: |
          for platform in linux/amd64 linux/arm64; do
            docker build --platform "$platform" --build-arg TRIAL=true --file deploy/image/Dockerfile --tag tasuki .
            docker run --rm --platform "$platform" --env USER=tasuki --entrypoint lib/temporal tasuki --version
          done
