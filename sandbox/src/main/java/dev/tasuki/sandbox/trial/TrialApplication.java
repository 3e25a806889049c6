package dev.tasuki.sandbox.trial;

import dev.tasuki.testrunner.RunbookTestApplication;

/** The main class of {@code tasuki test} up to 0.2.0, for programs that start it by name. */
public final class TrialApplication {
  private TrialApplication() {}

  public static void main(String[] arguments) {
    RunbookTestApplication.main(arguments);
  }
}
