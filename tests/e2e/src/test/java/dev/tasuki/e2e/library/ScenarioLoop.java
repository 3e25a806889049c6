package dev.tasuki.e2e.library;

import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.scenario.ScenarioSandbox;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * For authors: runs each scenario whose name is typed, all in one sandbox, until an empty line.
 * {@code undo NAME} runs its undo. Worker and starter start anew when a jar of theirs has changed.
 */
public final class ScenarioLoop {
  private static final String UNDO = "undo ";

  private ScenarioLoop() {}

  /** The one argument is a folder for the sandbox. */
  public static void main(String[] arguments) throws IOException {
    BufferedReader typed =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (ScenarioSandbox scenarios = ScenariosIT.sandbox(Sandbox::prepare, Path.of(arguments[0]))) {
      long built = built();
      for (String name = typed.readLine();
          name != null && !name.isBlank();
          name = typed.readLine()) {
        if (built != built()) {
          built = built();
          scenarios.stopApplications();
        }
        try {
          if (name.startsWith(UNDO)) {
            ScenariosIT.assertUndone(scenarios, name.substring(UNDO.length()));
          } else {
            ScenariosIT.assertFixed(scenarios, name);
          }
          System.out.println("PASSED " + name);
        } catch (AssertionError | RuntimeException e) {
          System.out.println(e + "\n" + e.getStackTrace()[0] + "\nFAILED " + name);
        }
      }
    }
  }

  private static long built() {
    Installation installation = Installation.at(Path.of(System.getProperty("tasuki.home", ".")));
    return Stream.of("worker", "starter")
        .flatMap(module -> installation.classPath(module).stream())
        .mapToLong(jar -> new File(jar).lastModified())
        .sum();
  }
}
