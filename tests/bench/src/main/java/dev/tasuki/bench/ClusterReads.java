package dev.tasuki.bench;

import dev.tasuki.activities.dispatch.ActionActivity;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.kubernetes.access.KubernetesFailures;
import dev.tasuki.activities.kubernetes.object.GetObjectHandler;
import dev.tasuki.activities.trust.ReachableTargets;
import dev.tasuki.activities.trust.Trust;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.policy.CurrentApprovers;
import dev.tasuki.protocol.policy.GatePolicies;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.worker.TemporalHistories;
import dev.tasuki.workflows.run.TaskQueues;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowStub;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Ten reads of a cluster, from the start to the result. The runbook's go through the worker's real
 * handler and its checks; both use the same client.
 */
final class ClusterReads {

  private ClusterReads() {}

  static String table(Sandbox sandbox, int rounds) {
    TasukiConfiguration configuration =
        ConfigurationReader.read(sandbox.configuration(), new TreeMap<>())
            .configuration()
            .orElseThrow();
    List<String> all =
        sandbox.kubernetes().nodes().stream().map(it -> it.at("/metadata/name").asText()).toList();
    List<String> nodes =
        IntStream.range(0, BenchRunbooks.STEPS).mapToObj(i -> all.get(i % all.size())).toList();
    ByRunbook runbook =
        new ByRunbook(
            "runbook",
            BenchRunbooks.readingNodes(nodes),
            new TargetLookup(configuration).find(sandbox.clusterName()).orElseThrow());
    try (ConfiguredClusters clusters = new ConfiguredClusters(configuration.clusters());
        Stage stage = stage(sandbox, configuration, clusters)) {
      List<Double> byHand = new ArrayList<>();
      List<Double> byRunbook = new ArrayList<>();
      List<Double> ratios = new ArrayList<>();
      // The first half warms up.
      for (int round = -rounds; round < rounds; round++) {
        String id = "reads" + round;
        double handler =
            millis(stage, HandWrittenReads.TYPE, "hand-" + id, run -> () -> run.start(nodes));
        double own = millis(stage, runbook.type(), id, run -> runbook.prepared(stage, run, id));
        if (round >= 0) {
          byHand.add(handler);
          byRunbook.add(own);
          ratios.add(own / handler);
        }
      }
      return """
      | ten reads of a cluster | latency, ms | events |
      | --- | --- | --- |
      | hand-written | %s | %d |
      | runbook | %s | %d |
      | runbook × | %s | |
      """
          .formatted(
              Measurements.of(byHand).text(),
              stage.size("hand-reads0").events(),
              Measurements.of(byRunbook).text(),
              stage.size("reads0").events(),
              Measurements.of(ratios).text());
    }
  }

  private static double millis(
      Stage stage, String type, String id, Function<WorkflowStub, Runnable> prepared) {
    WorkflowStub run = Starts.stub(stage, type, id);
    Runnable start = prepared.apply(run);
    long began = System.nanoTime();
    start.run();
    var _ = run.getResult(Object.class);
    return (System.nanoTime() - began) / 1e6;
  }

  private static Stage stage(
      Sandbox sandbox, TasukiConfiguration configuration, ConfiguredClusters clusters) {
    KubernetesClient cluster = clusters.of(sandbox.clusterName(), Identity.READ);
    HandWrittenReads.Nodes nodes =
        node -> cluster.nodes().withName(node).require().getMetadata().getUid();
    return Stage.with(
        sandbox.temporalAddress(),
        client -> List.of(nodes, handlers(configuration, clusters, client)));
  }

  private static ActionActivity handlers(
      TasukiConfiguration configuration, ConfiguredClusters clusters, WorkflowClient client) {
    return new ActionActivity(
        new HandlerList(List.of(new GetObjectHandler(clusters)), Set.of()),
        List.of(),
        new Trust(
            Stage.KEYS.verifier(),
            new TemporalHistories(client),
            new GatePolicies(configuration)::of,
            new CurrentApprovers(configuration)::of,
            Optional.empty(),
            new TargetLookup(configuration)::find,
            _ -> Optional.empty(),
            new ReachableTargets(configuration),
            TaskQueues.DEFAULT,
            InstantSource.system()),
        change -> {
          throw new IllegalStateException(change.call().step() + " is no read");
        },
        List.of(new KubernetesFailures()),
        Optional.empty(),
        Optional.empty(),
        Journal.NONE);
  }
}
