package dev.tasuki.activities.tests.shell;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The supervisor with nothing but BusyBox, as on Alpine Linux. */
@EnabledIfSystemProperty(named = "tasuki.kill-matrix", matches = "true")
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
