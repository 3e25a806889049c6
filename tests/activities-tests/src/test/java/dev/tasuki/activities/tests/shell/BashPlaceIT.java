package dev.tasuki.activities.tests.shell;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The supervisor where sh is bash, as on Amazon Linux. */
@EnabledIfSystemProperty(named = "tasuki.kill-matrix", matches = "true")
class BashPlaceIT extends ShellCases {
  @Override
  String installation() {
    return "bash=$(command -v bash) && ln -s $bash bin/sh && echo $PWD/bin:$PATH";
  }

  @Override
  long floodBytes() {
    return 1_000_000_000;
  }
}
