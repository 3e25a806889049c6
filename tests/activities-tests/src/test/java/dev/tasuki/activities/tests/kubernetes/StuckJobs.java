package dev.tasuki.activities.tests.kubernetes;

import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.shipped.ScriptHandlers;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A namespace whose Jobs never get a pod, because their service account does not exist. */
public final class StuckJobs implements AutoCloseable {
  private static final String NAMESPACE = "stuck";
  private static final String IMAGE = "registry.example.com/tools@sha256:" + "0".repeat(64);

  private final KubernetesClient client =
      new KubernetesClientBuilder()
          .withConfig(
              Config.fromKubeconfig(SharedControlPlane.running().admin().kubeconfig("real")))
          .build();
  private final Target target;
  private final HandlerList handlers;

  public StuckJobs(Path folder) throws IOException {
    SharedControlPlane.running().namespace(NAMESPACE);
    String text =
        """
        clusters: { test: { kubeconfig: unused } }
        runners:
          tools:
            job: { namespace: %s, image: "%s" }
            identities: { admin: { service-account: absent } }
            runbooks: [test]
            targets: [test]
        """
            .formatted(NAMESPACE, IMAGE);
    var loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>());
    TasukiConfiguration configuration =
        loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text()));
    Secrets secrets = Secrets.of(Map.of());
    target = new TargetLookup(configuration).all().getFirst();
    handlers =
        new HandlerList(
            ScriptHandlers.on(
                configuration,
                secrets,
                (_, _) -> client,
                SdkCalls.NONE,
                new Systems(configuration.systems(), secrets::find),
                Optional.empty(),
                Journal.NONE),
            Set.of());
  }

  public HandlerList handlers() {
    return handlers;
  }

  public ActionCall reservation() {
    return new ActionCall(
            new TreeMap<>(Map.of("runner", "tools", "script", "true")),
            target,
            new RunReference("run", "run", "test"),
            Mode.EXECUTE,
            "step",
            1,
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new Lineage(Optional.empty(), Instant.EPOCH),
            List.of())
        .about(
            new Execution(
                1,
                Optional.empty(),
                Duration.ofMinutes(1),
                Execution.Stage.OPEN,
                false,
                Optional.empty()));
  }

  public boolean exist() {
    return !client.batch().v1().jobs().inNamespace(NAMESPACE).list().getItems().isEmpty();
  }

  @Override
  public void close() {
    client.close();
  }
}
