package dev.tasuki.diagnosis.rule;

import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The moment at which a workload began to fail, and what was changed on its way just before.
 *
 * @param seen a log shows the time before that. Otherwise its pods have failed since they started
 * @param text how that shows
 */
public record Onset(Situation situation, Workload workload, Instant at, boolean seen, Text text) {
  /** A pod has done its first work within this time. */
  public static final Duration TOGETHER = Duration.ofSeconds(30);

  /** The kubelet's update of a mounted file shows within this time. */
  private static final Duration SHOWS = Duration.ofMinutes(3);

  private static final Duration ROLLOUT = Duration.ofMinutes(10);

  /** The workload and all that it calls, the farthest first. */
  public List<Workload> way() {
    List<Workload> way = new ArrayList<>(List.of(workload));
    if (situation.calls(workload).isEmpty() && situation.services().of(workload).isEmpty()) {
      // Its addresses may be in its image or a Secret. A server that fails at the same moment shows
      // them.
      situation.path().stream()
          .filter(one -> !situation.services().of(one).isEmpty() && errorOf(one).isPresent())
          .forEach(way::add);
    }
    return Situation.reached(way, situation::callees).reversed();
  }

  /** The other clients of these, which share their capacity and their data. */
  public List<Workload> otherClients() {
    List<Workload> way = way();
    return way.stream()
        .flatMap(one -> situation.callers(one).stream())
        .filter(one -> !way.contains(one))
        .distinct()
        .toList();
  }

  /** Edits come first, because a release is often only the occasion on which pods read one. */
  public List<RecentChange> changesOf(List<Workload> workloads) {
    Set<ApiObject> seen = new HashSet<>();
    return workloads.stream()
        .flatMap(one -> RecentChange.of(situation, one))
        .filter(change -> tookEffectThen(change) && seen.add(change.object()))
        .sorted(
            Comparator.comparing((RecentChange change) -> change instanceof RecentChange.Released)
                .thenComparing(RecentChange::at, Comparator.reverseOrder()))
        .toList();
  }

  /** Blames the change of one of these workloads. Among several, it proposes to undo none. */
  public Optional<Suspect> blameAmong(List<Workload> workloads) {
    List<RecentChange> changes = changesOf(workloads);
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    RecentChange blamed = changes.getFirst();
    Suspect suspect =
        blamed
            .suspect(
                blamed instanceof RecentChange.Released
                    ? Text.of("diagnosis.began-with-release", workload, blamed.object())
                    : Text.of(
                        "diagnosis.began-with-edit", workload, blamed.object(), blamed.workload()))
            .since(this)
            .because(text);
    errorOf(blamed.workload())
        .map(error -> Phrases.logs(blamed.workload(), error))
        .filter(line -> !line.equals(text))
        .ifPresent(suspect::because);
    changes.stream()
        .skip(1)
        .forEach(
            other -> suspect.because(other.text()).rivalled(Text.of("diagnosis.several-changes")));
    return Optional.of(suspect);
  }

  /** The error that another workload began to log at the same moment. */
  public Optional<ErrorLine> errorOf(Workload other) {
    return among(situation.otherErrors(other));
  }

  /** The same of these errors, if it is new and not passed on. */
  public Optional<ErrorLine> complaint(List<ErrorLine> errors) {
    return among(errors).filter(error -> error.isNewAndItsOwn(situation.cluster()));
  }

  private Optional<ErrorLine> among(List<ErrorLine> errors) {
    return ErrorLine.mostTelling(
        errors.stream()
            .filter(error ->
                error.event().count() >= ErrorLine.TELLING
                    && Duration.between(error.since(), at).abs().compareTo(TOGETHER) <= 0)
            .toList());
  }

  /** Says which other clients were changed, scaled up or started at that moment. */
  public Stream<Text> newLoad() {
    return otherClients().stream()
        .flatMap(client ->
            changesOf(List.of(client)).stream()
                .map(RecentChange::text)
                .findFirst()
                .or(() -> newPods(client))
                .stream());
  }

  private Optional<Text> newPods(Workload client) {
    long started = client.live().stream().filter(this::startedThen).count();
    if (started == 0) {
      return Optional.empty();
    }
    boolean scaled =
        started < client.desired()
            && Writes.scaling(situation.cluster(), client.resource())
                .filter(change -> change.at().plus(SHOWS).isAfter(at))
                .isPresent();
    return Optional.of(
        scaled
            ? Text.of("diagnosis.client-scaled", client, client.desired())
            : Text.of("diagnosis.client-started", client));
  }

  /** A release whose own pods worked at first has not brought what fails later. */
  private boolean tookEffectThen(RecentChange change) {
    if (change.at().isAfter(at.plusSeconds(1))) {
      return false;
    }
    boolean podStarted =
        change.workload().live().stream()
            .anyMatch(pod -> !pod.resource().created().isBefore(change.at()) && startedThen(pod));
    return change instanceof RecentChange.Released
        ? podStarted && at.isBefore(change.at().plus(ROLLOUT))
        : podStarted || at.isBefore(change.at().plus(SHOWS));
  }

  /** Whether the failure began while this pod was starting. */
  public boolean startedThen(Pod pod) {
    return !at.isBefore(pod.resource().created().minus(TOGETHER))
        && at.isBefore(pod.readySince().plus(TOGETHER));
  }
}
