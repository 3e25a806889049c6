package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.Reverts;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.catalogue.kubernetes.workload.WorkloadHealth.Input;
import dev.tasuki.catalogue.kubernetes.workload.WorkloadHealth.Output;
import dev.tasuki.catalogue.kubernetes.workload.WorkloadHealth.Words;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says whether a workload is healthy now, and whether waiting for that is of any use. */
public record WorkloadHealthHandler(KubernetesClients clients, InstantSource clock)
    implements ReadingHandler<Input, Output> {
  /** An eviction counts for so long: longer than any pause between two reads of a wait. */
  private static final Duration RECENT = Duration.ofMinutes(1);

  /** How long the kubelet may fail to start a container; a registry may be busy. */
  private static final Duration STUCK = Duration.ofMinutes(2);

  private static final int EVENTS = 5_000;

  private record Eviction(Instant at, Text said) {}

  @Override
  public Output read(Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    WorkloadPods pods =
        WorkloadPods.of(
            client, new WorkloadSearch(clients, attempt).find(input.namespace(), input.of()));
    Instant now = clock.instant();
    Instant since = input.since().orElse(now);
    RolloutProgress progress = pods.progress();
    List<Pod> failing = pods.live().stream().filter(pod -> !PodHealth.serves(pod, now)).toList();
    List<Eviction> evictions = evictions(client, pods);
    Optional<Eviction> recent =
        evictions.stream()
            .max(Comparator.comparing(Eviction::at))
            .filter(last -> last.at().plus(RECENT).isAfter(now));
    Optional<Pod> hopeless =
        pods.current().stream()
            .filter(failing::contains)
            .filter(pod -> keepsFailing(pod, since, now))
            .findFirst();
    boolean evictedAgain =
        recent.isPresent() && evictions.stream().filter(one -> one.at().isAfter(since)).count() > 1;

    Optional<Text> reverted = Reverts.ofThisRun(pods.workload(), attempt, client);
    List<Text> seen = new ArrayList<>();
    reverted.ifPresent(seen::add);
    Reverts.autoscaled(pods.workload(), attempt, client).ifPresent(seen::add);
    seen.add(Text.of("health.available", progress.available(), progress.desired()));
    if (progress.updated() < progress.desired()) {
      seen.add(Text.of("health.updated", progress.updated()));
    }
    hopeless
        .or(() -> failing.stream().max(Comparator.comparing(PodHealth::failed)))
        .ifPresent(pod -> seen.add(problem(client, pod)));
    recent.ifPresent(last -> seen.add(last.said()));
    Text words = Text.join("; ", seen).cut(FlatFields.TEXT);
    return new Output(
        progress.done() && reverted.isEmpty(),
        progress.desired(),
        progress.available(),
        failing.size(),
        recent.isPresent(),
        hopeless.isPresent() || evictedAgain || reverted.isPresent(),
        new Words(words.english(), FlatFields.text(words.in(Locale.JAPANESE), FlatFields.TEXT)));
  }

  private static Text problem(KubernetesClient client, Pod pod) {
    Text problem = PodHealth.problem(client, pod);
    return PodFields.ready(pod) ? Text.of("health.ready-again", problem) : problem;
  }

  /** Many programs crash once, while they wait for a sidecar or a database. */
  private static boolean keepsFailing(Pod pod, Instant since, Instant now) {
    boolean crashes =
        PodHealth.lastCrash(pod)
            .filter(crash -> crash.at().isAfter(since))
            .filter(crash -> crash.count() > 1)
            .isPresent();
    return crashes
        || (PodHealth.stuck(pod).isPresent()
            && since.plus(STUCK).isBefore(now)
            && PodHealth.created(pod).plus(STUCK).isBefore(now));
  }

  /**
   * An evicted pod that exits with 0 is left as Succeeded without a reason, and a StatefulSet or
   * DaemonSet deletes it at once: only the event tells.
   */
  private static List<Eviction> evictions(KubernetesClient client, WorkloadPods pods) {
    Map<String, Eviction> byPod = new TreeMap<>();
    pods.all().stream()
        .filter(pod -> PodFields.finished(pod) && !PodFields.terminating(pod))
        .forEach(pod ->
            byPod.put(
                pod.getMetadata().getUid(),
                new Eviction(PodHealth.endedAt(pod), PodHealth.problem(client, pod))));
    Pattern names = names(pods);
    for (Event event :
        Listing.all(
            client.v1().events().inNamespace(pods.workload().getMetadata().getNamespace()),
            "involvedObject.kind=Pod,reason=Evicted",
            "",
            EVENTS)) {
      String pod = event.getInvolvedObject().getName();
      if (names.matcher(pod).matches()) {
        byPod.put(
            String.valueOf(event.getInvolvedObject().getUid()),
            new Eviction(
                FlatFields.moment(event.getMetadata().getCreationTimestamp()),
                PodHealth.quoting(Text.of("health.evicted", pod), event.getMessage())));
      }
    }
    return List.copyOf(byPod.values());
  }

  private static Pattern names(WorkloadPods pods) {
    String name = pods.workload().getMetadata().getName();
    Stream<String> forms =
        switch (pods.workload().getKind()) {
          case "Deployment" ->
              pods.revisions().stream().map(one -> Workloads.generated(one.name()));
          case "DaemonSet" -> Stream.of(Workloads.generated(name));
          case "StatefulSet" -> Stream.of(Pattern.quote(name) + "-[0-9]+");
          case String _ -> Stream.of(Pattern.quote(name));
        };
    return Pattern.compile(String.join("|", forms.toList()));
  }
}
