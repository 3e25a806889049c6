package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.output.ScriptRecorder;
import dev.tasuki.activities.script.run.ScriptFiles;
import dev.tasuki.activities.script.run.ScriptFolders;
import dev.tasuki.activities.script.run.ScriptServices;
import dev.tasuki.activities.script.secret.HandedSecrets;
import dev.tasuki.activities.script.secret.ScriptSecrets;
import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.shell.ShellPlace;
import dev.tasuki.activities.script.shell.ShellResult;
import dev.tasuki.activities.trust.RunnerAccess;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A worker whose one runner is a real shell in a folder of the test. */
final class ScriptWorker implements AutoCloseable {

  final RecordingCredentials credentials = new RecordingCredentials();
  final ThroughTemporal temporal;
  final FileStore files;
  final AtomicInteger pieces = new AtomicInteger();
  volatile Runnable onOpen = () -> {};
  volatile Switches switches = _ -> {};
  volatile Replication replication = Replication.NONE;
  volatile PlaceDescription description =
      new PlaceDescription("app-1", "deploy", Map.of("jump", "bastion"));

  ScriptWorker(Path folder, String stateDirectory) {
    this(folder, stateDirectory, false);
  }

  ScriptWorker(Path folder, String stateDirectory, boolean trustsAuthors) {
    credentials.approvers = List.of("hanako");
    HistoryKey key = new HistoryKey("k1", HistoryKey.newText(), Optional.empty());
    files =
        new FileStore(
            Optional.of(new PayloadFolder(folder.resolve("payloads"))),
            () -> Optional.of(new HistoryKeys(key, List.of(key), Optional.empty())));
    String state = folder.resolve(stateDirectory).toString();
    String yaml =
        """
        runners:
          hosts:
            ssh: { hosts: [app-1], known-hosts: known_hosts, state-directory: "%s" }
            identities:
              deploy: { user: deploy, key: env:DEPLOY }
              look: { user: look, key: env:LOOK, reads: true, secrets: [key] }
            secrets: { key: env:KEY }
            runbooks: [node-replace]
            trust-runbook-authors: %s
        """
            .formatted(state, trustsAuthors);
    ScriptServices services =
        new ScriptServices(
            new RunnerAccess(HandlersOfYaml.configuration(yaml)),
            (_, _, _) -> {
              onOpen.run();
              return new ShellPlace(
                  new FolderShell(folder, pieces), () -> description, Optional.of(state));
            },
            new ScriptSecrets(
                Secrets.of(Map.of("KEY", "Zq7Wx9Kj2Vb5")),
                SdkCalls.NONE,
                new ConfiguredClusters(new TreeMap<>()),
                HandedSecrets.NONE),
            ScriptRecorder.NONE,
            new ScriptFiles(files, Journal.NONE, InstantSource.system()),
            ScriptFolders.besideRunbooks(files));
    temporal =
        new ThroughTemporal(
            new ActionActivity(
                new HandlerList(services.handlers(), Set.of()),
                List.of(),
                credentials,
                new Switches() {
                  @Override
                  public void check(Switches.Change change) {
                    switches.check(change);
                  }

                  @Override
                  public Replication replication() {
                    return replication;
                  }
                },
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Journal.NONE));
  }

  @Override
  public void close() {
    temporal.close();
  }

  private record FolderShell(Path folder, AtomicInteger pieces) implements RemoteShell {
    @Override
    public ShellResult run(byte[] program, Duration timeout, Runnable beforeSending) {
      beforeSending.run();
      if (new String(program, StandardCharsets.UTF_8).contains("\n_data=")) {
        pieces.incrementAndGet();
      }
      try {
        Path input = Files.write(Files.createTempFile(folder, "input", ""), program);
        Path errors = Files.createTempFile(folder, "errors", "");
        Process shell =
            new ProcessBuilder("sh")
                .directory(folder.toFile())
                .redirectInput(input.toFile())
                .redirectError(errors.toFile())
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new ShellResult(shell.onExit().join().exitValue(), output, Files.readString(errors));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
