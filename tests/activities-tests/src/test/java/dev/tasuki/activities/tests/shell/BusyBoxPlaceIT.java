package dev.tasuki.activities.tests.shell;

import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import org.junit.jupiter.api.Tag;

/** The supervisor with nothing but BusyBox, as on Alpine Linux. */
@OnlyInLongSuite
@Tag(LongSuite.SHELLS)
class BusyBoxPlaceIT extends ShellCases {
  @Override
  String installation() {
    return "busybox --install -s bin && echo $PWD/bin";
  }

  @Override
  long floodBytes() {
    return 100_000_000;
  }
}
