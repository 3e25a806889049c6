package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.object.Conflicts;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.RunMark;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.workload.Restart;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One attempt at a restart: first the pods that fail, then, if asked for, those that serve. */
final class RestartRun {
  /** A StatefulSet starts its pods in this order, and waits for each. */
  private static final Comparator<Pod> BY_ORDINAL =
      Comparator.comparing(
          pod -> pod.getMetadata().getName(),
          Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));

  private final Restart.Input input;
  private final FreshPods fresh;
  private final Attempt attempt;
  private final RestartLedger ledger;
  private final Duration trial;

  /** Whether a new pod stayed Ready for the whole canary test. */
  private boolean proven;

  RestartRun(Restart.Input input, FreshPods fresh, WorkloadPods pods) {
    this.input = input;
    this.fresh = fresh;
    this.attempt = fresh.attempt();
    this.ledger = new RestartLedger(attempt, pods);
    this.trial = trial(input, pods, now());
  }

  /** Longer than asked for, if the failing pods take longer than that to crash. */
  static Duration trial(Restart.Input input, WorkloadPods pods, Instant now) {
    Stream<Duration> crashes =
        pods.live().stream()
            .filter(pod -> !PodHealth.serves(pod, now))
            .flatMap(pod -> PodHealth.lastCrash(pod).stream())
            .map(crash -> crash.ran().multipliedBy(3).dividedBy(2))
            .filter(longer -> longer.compareTo(Restart.LONGEST_TRIAL) <= 0);
    return Collections.max(Stream.concat(crashes, Stream.of(input.trial())).toList());
  }

  static String stamp(Map<String, Object> template) {
    return Tree.text(template, "metadata", "annotations", Rollout.RESTARTED_BY);
  }

  Restart.Output run() {
    ledger.save();
    if (ledger.takenBack()) {
      throw takeBack(Text.of("restart.failed-earlier"));
    }
    boolean deployment = input.kind().equals(Kind.DEPLOYMENT.word());
    boolean rolled = stamped(fresh.read());
    if (!rolled) {
      replace(input.all() && !deployment);
      if (input.all() && deployment) {
        followFreedRollout();
        rolled = roll();
      }
    }
    if (rolled) {
      followRollout();
    }
    return new Restart.Output(
        rolled || !ledger.deleted().isEmpty(),
        ledger.deleted(),
        rolled,
        fresh.read().serving(now()).size());
  }

  /** Deletes old pods, and waits for their successors before it deletes more. */
  private void replace(boolean servingToo) {
    if (!ledger.deleted().isEmpty() && !ledger.notSent(fresh.read())) {
      awaitSuccessors();
    }
    for (List<Pod> next = next(servingToo); !next.isEmpty(); next = next(servingToo)) {
      next.forEach(this::delete);
      awaitSuccessors();
    }
  }

  private List<Pod> next(boolean servingToo) {
    List<Pod> old = fresh.read().live().stream().filter(ledger::old).sorted(BY_ORDINAL).toList();
    List<Pod> unready = old.stream().filter(pod -> !PodFields.ready(pod)).toList();
    if (!unready.isEmpty()) {
      return proven ? unready : List.of(unready.getFirst());
    }
    return old.stream()
        .filter(pod -> !PodHealth.serves(pod, now()))
        .findFirst()
        .or(() -> old.reversed().stream().filter(_ -> servingToo).findFirst())
        .stream()
        .toList();
  }

  private void delete(Pod pod) {
    ledger.deleting(pod);
    ObjectPlace place = ObjectPlace.of(Kind.POD, input.namespace(), pod.getMetadata().getName());
    try {
      var _ =
          new OneObject(fresh.clients(), attempt, place)
              .deleteAnyVersion(pod.getMetadata().getUid(), "Background", Optional.empty());
    } catch (KubernetesClientException e) {
      // A conflict says that its successor has its name already.
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
    }
  }

  private void awaitSuccessors() {
    Optional<Text> failure =
        fresh.failure(
            new FreshPods.Awaited(
                this::successors, proven ? Duration.ZERO : trial, this::complete, input.within()));
    if (failure.isPresent()) {
      throw stopped(failure.get(), Text.of("restart.left-as-it-is"));
    }
    proven = true;
  }

  private List<Pod> successors(WorkloadPods pods) {
    return pods.all().stream()
        .filter(pod -> !ledger.old(pod) && !PodFields.terminating(pod))
        .toList();
  }

  private boolean complete(WorkloadPods pods) {
    return pods.live().size() >= Math.min(ledger.pods(), Workloads.wanted(pods.workload()))
        && successors(pods).stream().allMatch(PodFields::ready);
  }

  /**
   * A rollout that waited for a failing pod goes on once that is replaced. If another one began in
   * its midst, the controller could stop too many pods, because its counts lag behind.
   */
  private void followFreedRollout() {
    WorkloadPods pods = fresh.read();
    if (proven
        && !Tree.yes(pods.workload(), "spec", "paused")
        && !pods.current().containsAll(pods.live())) {
      followRollout();
    }
  }

  /** A Deployment can start a fresh pod beside the old ones. False if it has no old pod left. */
  private boolean roll() {
    return Conflicts.readAgain(
        attempt,
        () -> {
          WorkloadPods pods = fresh.read();
          if (pods.live().stream().noneMatch(ledger::old)) {
            return false;
          }
          Map<String, Object> patch = stamping(attempt.call().token());
          if (RestartHandler.pausedByThisRun(pods.workload(), attempt)) {
            patch = RolloutTrial.with(patch, null, "spec", "paused");
            patch = RolloutTrial.with(patch, null, "metadata", "annotations", Rollout.PAUSED_BY);
          }
          patch =
              !proven && RolloutTrial.possible(pods, trial, now())
                  ? RolloutTrial.begin(patch, pods, trial, !input.downtime(), now())
                  : RolloutTrial.end(patch, pods.workload());
          var _ = fresh.workload().merge(pods.workload(), patch, "");
          return true;
        });
  }

  private void followRollout() {
    if (RolloutTrial.pending(fresh.workload().get())) {
      Optional<Text> failure = RolloutTrial.failure(fresh, trial, input.within());
      if (failure.isPresent()) {
        throw takeBack(failure.get());
      }
      RolloutTrial.finish(fresh, Map.of());
    }
    Optional<Text> failure =
        fresh.failure(
            new FreshPods.Awaited(
                WorkloadPods::current,
                Duration.ZERO,
                pods -> pods.progress().done(),
                input.within()));
    if (failure.isPresent()) {
      throw stopped(failure.get(), pause());
    }
  }

  /** No old pod has gone yet, so with the old template Kubernetes only removes the fresh ones. */
  private RunbookException takeBack(Text failure) {
    ledger.takingBack();
    if (stamped(fresh.read())) {
      RolloutTrial.finish(fresh, stamping(ledger.stamp().isEmpty() ? null : ledger.stamp()));
    }
    return stopped(failure, Text.of("restart.taken-back"));
  }

  /** Going back now would replace the fresh pods that serve. */
  private Text pause() {
    if (fresh.read().serving(now()).stream().noneMatch(ledger::old)) {
      return Text.of("restart.left-as-it-is");
    }
    String mark = RunMark.of(attempt.call().run());
    RolloutTrial.finish(
        fresh,
        Map.of(
            "metadata", Map.of("annotations", Map.of(Rollout.PAUSED_BY, mark)),
            "spec", Map.of("paused", true)));
    return Text.of("restart.paused", input.name(), input.namespace());
  }

  private RunbookException stopped(Text failure, Text left) {
    Text why = fresh.explained(failure, ledger::old);
    List<String> deleted = ledger.deleted();
    if (!deleted.isEmpty()) {
      Text names = Text.literal(String.join(", ", deleted)).cut(200);
      why = Text.join("; ", why, Text.of("restart.deleted", names));
    }
    return new RunbookException(
        RunbookError.ROLLOUT_STOPPED,
        Text.of("restart.stopped", input.kind() + "/" + input.name(), why, left));
  }

  private boolean stamped(WorkloadPods pods) {
    return stamp(Workloads.template(pods.workload())).equals(attempt.call().token());
  }

  private static Map<String, Object> stamping(@Nullable String stamp) {
    return RolloutTrial.with(
        Map.of(), stamp, "spec", "template", "metadata", "annotations", Rollout.RESTARTED_BY);
  }

  private Instant now() {
    return fresh.clock().instant();
  }
}
