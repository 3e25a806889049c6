package dev.tasuki.cli.local;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.KubeContexts;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.install.FirstSecrets;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.configuration.LocalConfiguration;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.local.LocalRun;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the settings of a run's worker and starter, anew for each command. */
record LocalSettings(RunFileCommand command, RunFolder folder) {
  static final String NAMESPACE = "default";
  private static final String MEMBER = "user";

  Path generatedFile() {
    return folder.resolve("tasuki.yml");
  }

  Path localFile() {
    return folder.resolve("local.json");
  }

  String token() throws IOException {
    return Files.readString(secrets().token(MEMBER)).strip();
  }

  /** Writes both files, and returns what the second holds. */
  LocalRun write(SavedRun run, boolean aborting, int temporalPort) throws IOException {
    LocalRun local =
        new LocalRun(
            run.user(),
            run.settings(),
            run.directory(),
            folder.scriptState().toString(),
            run.runbooks(),
            run.groups(),
            clusters(run.target()),
            run.target().account(),
            aborting);
    for (String name : List.of(RunFolder.PAYLOADS, "data/journal", "logs")) {
      SecretFile.folder(folder.resolve(name));
    }
    String keyless = generated(temporalPort);
    SecretFile.replace(
        generatedFile(), secrets().entries(keyless, MEMBER).apply(new EditedYaml(keyless)).text());
    SecretFile.replace(localFile(), Json.write(local));
    return local;
  }

  /** What the worker and the starter make of them. */
  TasukiConfiguration read(LocalRun local) {
    return command
        .terminal()
        .valid(LocalConfiguration.load(local, generatedFile(), command.terminal().environment()));
  }

  private FirstSecrets secrets() {
    return FirstSecrets.beside(generatedFile(), command.terminal());
  }

  private String generated(int temporalPort) {
    return """
    language: %s
    zone: %s
    temporal: { address: "127.0.0.1:%d", namespace: %s, database: %s }
    starter: { port: %d, management-port: %d }
    worker: { management-port: %d }
    shipped: []
    runbooks: [runbooks]
    people:
      members:
        %s: {}
    evidence: { folder: data/evidence }
    journal:
      folder: data/journal
    """
        .formatted(
            command.language().getLanguage(),
            EditedYaml.flow(command.terminal().zone().getId()),
            temporalPort,
            NAMESPACE,
            LocalServices.DATABASE,
            Ports.free(),
            Ports.free(),
            Ports.free(),
            MEMBER);
  }

  /** Another cluster that is no longer found is left out, so that only its own steps fail. */
  private List<LocalRun.Cluster> clusters(PinnedTarget target) throws IOException {
    List<LocalRun.Cluster> found = new ArrayList<>();
    if (target.clusters().isEmpty()) {
      return found;
    }
    UserClusters user = new UserClusters(command);
    for (PinnedTarget.Cluster cluster : target.clusters()) {
      Optional<KubeContexts.KubeContext> context = user.again(cluster);
      if (context.isPresent()) {
        found.add(UserClusters.open(cluster, context.get(), folder));
      } else if (target.cluster().equals(Optional.of(cluster))) {
        throw new CliException(
            ExitCode.NO,
            command.text(
                "local.context.moved",
                TerminalText.line(cluster.context()),
                TerminalText.line(cluster.server())));
      }
    }
    return found;
  }
}
