package dev.tasuki.diagnosis.rule;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The three tests that every suspect takes, whichever rule has found it. One that fails a test is
 * no cause. One that passes all three is confirmed.
 *
 * <ul>
 *   <li>Time: its evidence began with the harm or before it, and still holds.
 *   <li>Control: neither a healthy sibling nor the same workload before the harm has it too.
 *   <li>Harm: something really fails.
 * </ul>
 */
public final class Verdict {
  /** Pods that have worked for so long with a change would have shown most of its faults. */
  private static final Duration SHOWS = Duration.ofSeconds(90);

  /** A crash may need rarer input, and a mounted file reaches its pods late. */
  private static final Duration SHOWS_LATE = Duration.ofMinutes(10);

  private enum Outcome {
    PASSED,
    UNTESTED,
    FAILED
  }

  private record Result(Outcome outcome, Text why) {}

  private final Situation situation;
  private final Suspect suspect;
  private final Signs signs;
  private final List<Result> results;

  /**
   * Tests a suspect.
   *
   * @param explainsHarm it lies on the way of harm that logs or metrics show
   */
  public Verdict(Situation situation, Suspect suspect, boolean explainsHarm) {
    this.situation = situation;
    this.suspect = suspect;
    this.signs = Signs.of(situation, suspect);
    this.results = List.of(time(), control(), harm(explainsHarm));
  }

  /** Whether a suspect fails no test. */
  public static boolean stands(Situation situation, Suspect suspect) {
    return new Verdict(situation, suspect, false).objection().isEmpty();
  }

  /** Why it is no cause; absent if it fails no test. */
  public Optional<Text> objection() {
    return reasons(Outcome.FAILED).stream().findFirst();
  }

  public boolean isConfirmed() {
    return reasons(Outcome.PASSED).size() == results.size();
  }

  /** Says why it is believed, and which test could not be made. */
  public Text basis() {
    Text passed = Text.join("; ", reasons(Outcome.PASSED));
    if (isConfirmed()) {
      return Text.of("diagnosis.verdict.confirmed", passed);
    }
    return Phrases.sentences(
        Text.of("diagnosis.verdict.unconfirmed", Text.join("; ", reasons(Outcome.UNTESTED))),
        reasons(Outcome.PASSED).isEmpty()
            ? Text.EMPTY
            : Text.of("diagnosis.verdict.in-favour", passed));
  }

  private Result time() {
    Optional<Instant> changed = suspect.change().map(RecentChange::at);
    if (changed.filter(signs::precede).isPresent()) {
      return againstTheChange(Text.of("diagnosis.verdict.change-came-later"));
    }
    if (suspect.isOver()) {
      return untested(Text.of("diagnosis.verdict.over"));
    }
    if (signs.mayBeOver()) {
      return untested(Text.of("diagnosis.verdict.may-be-over"));
    }
    if (changed.isPresent()) {
      return passed(Text.of("diagnosis.verdict.change-came-first", Phrases.moment(changed.get())));
    }
    if (!suspect.breaksACall() && signs.errorsFollowRequestsBy(SHOWS)) {
      return new Result(Outcome.FAILED, Text.of("diagnosis.verdict.errors-came-later"));
    }
    return passed(
        signs
            .first(Instant.EPOCH)
            .map(start -> Text.of("diagnosis.verdict.holds-since", Phrases.moment(start.at())))
            .orElse(Text.of("diagnosis.verdict.holds")));
  }

  private Result control() {
    if (suspect.hasRivals()) {
      return untested(Text.of("diagnosis.verdict.rivals"));
    }
    if (suspect.change().isPresent()) {
      return control(suspect.change().get());
    }
    if (suspect.isASymptom()) {
      return untested(Text.of("diagnosis.verdict.symptom"));
    }
    Optional<Signs.Start> start = signs.first(Instant.EPOCH).filter(Signs.Start::seen);
    Fix fix = suspect.proposal().typed(Text.EMPTY);
    Optional<Instant> written =
        situation
            .cluster()
            .find(fix.namespace(), fix.object())
            .filter(_ -> signs.pods().isEmpty() && suspect.series().isEmpty())
            .filter(_ -> fix.action() == Fix.Action.SET_FIELD || fix.action() == Fix.Action.DELETE)
            .map(ApiObject::written);
    if (written.isPresent()
        && start.filter(one -> one.at().isAfter(written.get().plus(SHOWS_LATE))).isPresent()
        && fix.thenRestart().isEmpty()) {
      return untested(worked(fix.object(), Duration.between(written.get(), start.get().at())));
    }
    return start.isPresent() || signs.errors().isEmpty() || written.isPresent()
        ? passed(Text.of("diagnosis.verdict.no-control-has-it"))
        : untested(Text.of("diagnosis.verdict.no-time-before"));
  }

  private Result control(RecentChange change) {
    List<Pod> failing = situation.failing(change.workload());
    Optional<WorkloadRelease> release =
        change instanceof RecentChange.Released one ? Optional.of(one.release()) : Optional.empty();
    if (release.filter(this::earlierPodsFailToo).isPresent()) {
      return againstTheChange(Text.of("diagnosis.verdict.earlier-pods-fail"));
    }
    Optional<Signs.Start> start = signs.first(change.at().minusSeconds(1));
    Instant began = start.map(Signs.Start::at).orElse(change.at());
    Duration worked = Duration.between(change.inEffect(began), began);
    boolean ofOwnPods = signs.pods().stream().anyMatch(failing::contains);
    Text hadWorked = worked(change.object().id(), worked);
    if (ofOwnPods) {
      Duration enough = failing.getFirst().worst().lastRun().multipliedBy(2).plusSeconds(10);
      Optional<Pod> sibling =
          change.pods().stream()
              .filter(pod -> pod.ready() && !failing.contains(pod))
              .filter(pod -> !situation.within(enough, pod.readySince()))
              .findFirst();
      if (sibling.isPresent()) {
        return unlessPointedAt(change, Text.of("diagnosis.verdict.sibling-has-it", sibling.get()));
      }
      Instant replaced = change.inEffect(began).plus(enough);
      if (failing.stream().allMatch(pod -> pod.resource().created().isAfter(replaced))) {
        return unlessPointedAt(change, hadWorked);
      }
    }
    boolean seen = start.map(Signs.Start::seen).orElse(true);
    if (seen && worked.compareTo(SHOWS) > 0) {
      boolean edited = release.isEmpty();
      boolean mayBeLate = ofOwnPods || (edited && change.inEffect(began).equals(change.at()));
      // A container that restarts may be the first to read an old edit.
      return (mayBeLate && worked.compareTo(SHOWS_LATE) < 0) || (edited && ofOwnPods)
          ? untested(hadWorked)
          : unlessPointedAt(change, hadWorked);
    }
    if (release.isPresent() && worked.toSeconds() >= 15 && signs.hadServed(change.workload())) {
      Onset onset = new Onset(situation, change.workload(), began, true, hadWorked);
      return situation.callees(change.workload()).stream()
              .anyMatch(server -> onset.complaint(situation.otherErrors(server)).isPresent())
          ? unlessPointedAt(change, hadWorked)
          : untested(hadWorked);
    }
    if (release.filter(WorkloadRelease::mayBeARollback).isPresent()) {
      return untested(Text.of("diagnosis.verdict.was-a-rollback"));
    }
    return seen || isPointedAt(change) || release.stream().anyMatch(WorkloadRelease::previousServes)
        ? passed(Text.of("diagnosis.verdict.worked-without"))
        : untested(Text.of("diagnosis.verdict.no-time-before"));
  }

  private Result harm(boolean explainsHarm) {
    if (!signs.pods().isEmpty()) {
      return passed(Text.of("diagnosis.verdict.pod-fails", signs.pods().getFirst()));
    }
    if (explainsHarm || !signs.requests().isEmpty()) {
      return passed(Text.of("diagnosis.verdict.work-suffers"));
    }
    if (signs.stalled().isPresent()) {
      return passed(Text.of("diagnosis.verdict.stalled", signs.stalled().get()));
    }
    if (suspect.breaksACall() && !signs.going().isEmpty()) {
      return passed(Text.of("diagnosis.verdict.call-fails"));
    }
    if (!signs.errors().isEmpty() && !signs.mayDoHarm()) {
      return new Result(Outcome.FAILED, Text.of("diagnosis.verdict.no-harm"));
    }
    return signs.errors().stream().anyMatch(error -> error.lasts(situation.now()))
        ? passed(Text.of("diagnosis.verdict.errors-last"))
        : untested(Text.of("diagnosis.verdict.no-harm"));
  }

  /** A fault may show late or in one pod only, as a leak does. The errors must then point at it. */
  private Result unlessPointedAt(RecentChange change, Text why) {
    boolean ofItsProgram =
        signs.errors().stream()
            .anyMatch(error -> error.namesACause() && error.isFaultOf(AtFault.PROGRAM));
    return isPointedAt(change) || ofItsProgram || !suspect.series().isEmpty()
        ? untested(why)
        : againstTheChange(why);
  }

  /** A flaw stays a flaw, whichever change has brought it. */
  private Result againstTheChange(Text why) {
    boolean isTheChange =
        suspect.kind() == CauseKind.RELEASE || suspect.kind() == CauseKind.CONFIG_CHANGED;
    return new Result(isTheChange ? Outcome.FAILED : Outcome.UNTESTED, why);
  }

  /** Kubernetes objects to the very field that was changed, or an error names the new value. */
  private boolean isPointedAt(RecentChange change) {
    return (change instanceof RecentChange.Released released && released.fields().areSpecific())
        || ErrorLine.name(signs.errors(), change.differences());
  }

  private boolean earlierPodsFailToo(WorkloadRelease release) {
    List<Pod> earlier = release.previous().pods();
    return signs.pods().isEmpty()
        ? signs.errors().stream().anyMatch(error -> earlier.contains(error.pod()))
        : !release.previousServes() && signs.pods().stream().anyMatch(earlier::contains);
  }

  private static Text worked(String object, Duration time) {
    return Text.of("diagnosis.verdict.had-worked", object, Situation.rounded(time));
  }

  private static Result untested(Text why) {
    return new Result(Outcome.UNTESTED, why);
  }

  private static Result passed(Text why) {
    return new Result(Outcome.PASSED, why);
  }

  private List<Text> reasons(Outcome outcome) {
    return results.stream().filter(one -> one.outcome() == outcome).map(Result::why).toList();
  }
}
