package dev.tasuki.starter.alert;

import java.io.IOException;

/** The main class of {@code tasuki alerts test} in 0.2.0, for programs that start it by name. */
public final class AlertTrialApplication {
  private AlertTrialApplication() {}

  public static void main(String[] arguments) throws IOException {
    AlertSimulationApplication.main(arguments);
  }
}
