package dev.tasuki.activities.shipped;

import dev.tasuki.activities.aws.OwnCaller;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.script.host.ListHostsHandler;
import dev.tasuki.activities.script.local.LocalPlaces;
import dev.tasuki.activities.script.output.ScriptRecorder;
import dev.tasuki.activities.script.run.RunnerPlaces;
import dev.tasuki.activities.script.run.ScriptFiles;
import dev.tasuki.activities.script.run.ScriptFolders;
import dev.tasuki.activities.script.run.ScriptServices;
import dev.tasuki.activities.script.secret.HandedSecrets;
import dev.tasuki.activities.script.secret.ScriptSecrets;
import dev.tasuki.activities.trust.RunnerAccess;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.payload.SharedStore;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The handlers of {@code script.*}, which work on the runners of a worker's tasuki.yml. */
public final class ScriptHandlers {
  private ScriptHandlers() {}

  public static List<ActionHandler<?, ?>> on(
      TasukiConfiguration configuration,
      Secrets secrets,
      KubernetesClients clusters,
      AwsCalls aws,
      Systems systems,
      Optional<SharedStore> store,
      Journal journal) {
    HandedSecrets handed =
        new HandedSecrets(
            store.map(PayloadStore.class::cast),
            configuration.keys().history().map(keys -> keys.resolve(secrets)));
    RunnerAccess access = new RunnerAccess(configuration);
    LocalPlaces machine =
        new LocalPlaces(
            System.getenv(),
            () -> OwnCaller.of(Outbound.of(configuration.outbound(), secrets), secrets));
    FileStore files = new FileStore(store, handed::keys);
    ScriptServices services =
        new ScriptServices(
            access,
            new RunnerPlaces(clusters, aws, systems, secrets, machine),
            new ScriptSecrets(secrets, aws, clusters, handed),
            new ScriptRecorder(store, journal, handed, InstantSource.system()),
            new ScriptFiles(files, journal, InstantSource.system()),
            new ScriptFolders(files, new GitRepositories(systems)::named));
    List<ActionHandler<?, ?>> handlers = new ArrayList<>(services.handlers());
    handlers.add(new ListHostsHandler(access::runner, aws));
    return List.copyOf(handlers);
  }
}
