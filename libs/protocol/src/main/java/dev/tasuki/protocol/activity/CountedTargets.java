package dev.tasuki.protocol.activity;

import dev.tasuki.runs.start.RunReference;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The targets of one run so far, as {@link TargetClaim} names them.
 *
 * @param runs that have claimed, and their root, as long as they may be open
 * @param steps the targets of each step
 * @param aside what only undo and {@code finally} steps named. These have a count of their own, so
 *     that a run that has reached its limit can still be taken back
 */
public record CountedTargets(
    List<RunReference> runs,
    SortedMap<String, List<String>> steps,
    List<String> targets,
    List<String> aside) {
  public static final CountedTargets NONE =
      new CountedTargets(List.of(), new TreeMap<>(), List.of(), List.of());

  public CountedTargets {
    runs = List.copyOf(runs);
    steps = Collections.unmodifiableSortedMap(new TreeMap<>(steps));
    targets = List.copyOf(targets);
    aside = List.copyOf(aside);
  }

  /** What there would be with this claim. */
  public TargetClaim.Totals totals(TargetClaim claim) {
    return new TargetClaim.Totals(ofStep(claim).size(), ofRun(claim).size());
  }

  /** With the claim, if it is within its limits. The same claim twice counts once. */
  public CountedTargets after(TargetClaim claim) {
    if (!claim.allows(totals(claim))) {
      return this;
    }
    SortedMap<String, List<String>> more = new TreeMap<>(steps);
    more.put(claim.step(), ofStep(claim));
    return new CountedTargets(
        union(runs, List.of(claim.root(), claim.run())),
        more,
        claim.aside() ? targets : ofRun(claim),
        claim.aside() ? ofRun(claim) : aside);
  }

  /** After a run has ended. Its targets still count. */
  public CountedTargets without(RunReference ended) {
    return new CountedTargets(
        runs.stream().filter(run -> !run.equals(ended)).toList(), steps, targets, aside);
  }

  private List<String> ofStep(TargetClaim claim) {
    return union(steps.getOrDefault(claim.step(), List.of()), claim.targets());
  }

  private List<String> ofRun(TargetClaim claim) {
    return union(
        claim.aside() ? aside : targets,
        claim.targets().stream().filter(target -> !targets.contains(target)).toList());
  }

  private static <T> List<T> union(List<T> some, List<T> others) {
    return Stream.concat(some.stream(), others.stream()).distinct().toList();
  }
}
