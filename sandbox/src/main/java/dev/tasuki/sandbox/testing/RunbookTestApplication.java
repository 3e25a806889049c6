package dev.tasuki.sandbox.testing;

/** The main class of {@code tasuki test} up to 0.5.0, for programs that start it by name. */
public final class RunbookTestApplication {
  private RunbookTestApplication() {}

  public static void main(String[] arguments) {
    dev.tasuki.testrunner.RunbookTestApplication.main(arguments);
  }
}
