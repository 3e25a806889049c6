package dev.tasuki.activities.tests.kubernetes;

import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.sandbox.tools.NeededTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The chart in {@code deploy/chart/tasuki}, rendered by the real Helm.
 *
 * @param folder for what Helm writes beside
 */
record HelmChart(Path folder) {
  static final Path CHART =
      Path.of(System.getProperty("tasuki.home", "../.."))
          .resolve("deploy/chart/tasuki")
          .toAbsolutePath()
          .normalize();

  /** One of the chart's own examples. */
  static Path example(String name) {
    return CHART.resolve("examples").resolve(name + ".yaml");
  }

  /** An example after {@code tasuki setup} has put real public keys into it. */
  Path exampleWithKeys(String name) throws IOException {
    String text =
        Pattern.compile("\\w+TasukiSetupReplaces\\w+=")
            .matcher(Files.readString(example(name)))
            .replaceAll(_ -> SigningKeys.make(name).publicText());
    return Files.writeString(folder.resolve(name + "-with-keys.yaml"), text);
  }

  /**
   * What {@code helm install tasuki} would send.
   *
   * @param values files, of which the last counts most
   */
  ProgramOutput template(String namespace, List<Path> values) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("template", "tasuki", CHART.toString(), "--namespace", namespace));
    values.forEach(file -> command.addAll(List.of("--values", file.toString())));
    return helm(command);
  }

  /** Runs the real Helm, which keeps its own files in the folder. */
  ProgramOutput helm(List<String> arguments) {
    return helm(helm4(), arguments);
  }

  /** The program; a test that asks for it is skipped where it cannot be had. */
  static Path helm4() {
    return Held.HELM.get();
  }

  /** The same with a given version of Helm. */
  ProgramOutput helm(Path program, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    for (String variable : List.of("HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME")) {
      builder.environment().put(variable, folder.resolve("helm").toString());
    }
    return ProgramOutput.of(builder);
  }

  private static final class Held {
    private static final NeededTool<Path> HELM = NeededTool.fetch("Helm", TestTools::fetchHelm);
  }
}
