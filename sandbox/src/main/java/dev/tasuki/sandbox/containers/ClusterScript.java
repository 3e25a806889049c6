package dev.tasuki.sandbox.containers;

import dev.tasuki.processes.ProgramOutput;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Calls {@code tools/nodes/cluster} for the cluster in one folder. */
record ClusterScript(Path home, Path folder) {
  private static final int UNSUPPORTED = 77;

  /** What the machine lacks; any other failure of the check is thrown. */
  static Optional<String> check(Path home, String... programs) {
    ProgramOutput said = ProgramOutput.of(join(List.of(path(home), "check"), List.of(programs)));
    if (said.code() == UNSUPPORTED) {
      return Optional.of(said.text().strip());
    }
    said.ofSuccess();
    return Optional.empty();
  }

  List<String> command(String verb, List<String> arguments) {
    return join(List.of(path(home), verb, folder.toString()), arguments);
  }

  ProgramOutput run(String verb, List<String> arguments) {
    return ProgramOutput.of(command(verb, arguments));
  }

  static List<String> join(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static String path(Path home) {
    return home.resolve("tools/nodes/cluster").toString();
  }
}
