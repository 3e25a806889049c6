package dev.tasuki.activities.tests.shell;

/** The supervisor with bash and without setsid, as in the container images of Amazon Linux. */
class WithoutSetsidPlaceIT extends ShellCases {
  @Override
  String installation() {
    return "ln -s /usr/bin/* bin && rm bin/setsid && ln -sf $(command -v bash) bin/sh && echo $PWD/bin";
  }

  @Override
  long floodBytes() {
    return 10_000_000;
  }
}
