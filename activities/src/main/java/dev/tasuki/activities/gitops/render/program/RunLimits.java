package dev.tasuki.activities.gitops.render.program;

import java.time.Duration;

/** What one run of a program may use. */
record RunLimits(Duration time, int memoryMebibytes, int outputMebibytes) {
  static final RunLimits STANDARD = new RunLimits(Duration.ofSeconds(30), 384, 16);

  long memoryKibibytes() {
    return (long) memoryMebibytes << 10;
  }

  int outputBytes() {
    return outputMebibytes << 20;
  }
}
