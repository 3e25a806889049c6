package dev.tasuki.activities.tests.shell;

import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import org.junit.jupiter.api.Tag;

/** The supervisor where sh is bash, as on Amazon Linux. */
@OnlyInLongSuite
@Tag(LongSuite.SHELLS)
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
