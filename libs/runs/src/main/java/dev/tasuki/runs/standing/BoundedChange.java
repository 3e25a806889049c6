package dev.tasuki.runs.standing;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.argocd.RollBackApplication;
import dev.tasuki.catalogue.script.PreviewFacts;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.catalogue.systems.Notifications;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.values.json.LeavesOutEmpty;
import dev.tasuki.values.message.Text;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A step under a gate, as it is compared with the bounds of a standing approval.
 *
 * @param cleanup whether it is an undo or {@code finally} step
 * @param unknown the inputs that are not known yet, which the worker checks before the change
 * @param targetFields the inputs that name what is changed
 */
@LeavesOutEmpty
public record BoundedChange(
    String path,
    String action,
    Risk risk,
    String target,
    boolean cleanup,
    SortedMap<String, Object> input,
    List<String> unknown,
    SortedMap<String, Object> facts,
    List<String> targetFields) {
  /** The most objects that any standing approval allows. */
  public static final int MOST_OBJECTS = 1_000;

  /** The facts in which a preview lists or counts what a selector has matched. */
  private static final List<String> SELECTED = List.of("pods", "instances", "objects");

  Optional<String> runner() {
    return Optional.ofNullable(input.get("runner"))
        .filter(_ -> ScriptRules.applyTo(action))
        .map(Object::toString);
  }

  /**
   * An undo restores whatever value was there, so only its place is bounded. A missing place, such
   * as no namespace, is a place too, except for a script, which has other fields for each runner.
   */
  boolean isBoundBy(String name) {
    if (unknown.contains(name)) {
      return false;
    }
    boolean place = targetFields.contains(name);
    return input.containsKey(name) ? place || !cleanup : place && !ScriptRules.applyTo(action);
  }

  /** The preview of a rollback says that it prunes, but cannot list the objects. */
  boolean loses(Loss loss) {
    return loss.isIn(facts)
        || (loss == Loss.PRUNED_OBJECTS
            && action.equals(RollBackApplication.CONTRACT.name())
            && !cleanup
            && Boolean.TRUE.equals(input.get("prune")));
  }

  /** Why its script's preview needs a person, if it has one that does. */
  Optional<Text> whyPreviewAsks() {
    if (!PreviewFacts.isGiven(action, input)) {
      return Optional.empty();
    }
    Optional<PreviewFacts> change = PreviewFacts.of(action, input);
    if (change.filter(PreviewFacts::destroys).isPresent()) {
      return Optional.of(Text.of("standing.outside.destroys", path));
    }
    if (change.filter(it -> it.preview().forecast()).isPresent()) {
      return Optional.of(Text.of("standing.outside.forecast", path));
    }
    return change.filter(PreviewFacts::hasAllCounts).isPresent()
        ? Optional.empty()
        : Optional.of(Text.of("standing.outside.uncounted", path));
  }

  /**
   * A key for each object that it changes, as far as those are known. A key names the place, the
   * step as it is written, and this call of that step.
   *
   * @param run the id of the run or child that has the step
   */
  public List<String> objects(String run) {
    boolean unplaced =
        targetFields.isEmpty() ? !unknown.isEmpty() : !Collections.disjoint(unknown, targetFields);
    if (cleanup || unplaced || !risk.changes() || Notifications.include(action)) {
      return List.of();
    }
    SortedMap<String, Object> place = new TreeMap<>(input);
    place.keySet().removeIf(name -> !targetFields.isEmpty() && !targetFields.contains(name));
    Optional<PreviewFacts> previewed = PreviewFacts.of(action, input);
    // Two plans on one runner change different things, so their counts add up.
    if (previewed.isPresent()) {
      place.put(RunScript.PREVIEW, run + " " + path);
    }
    long count =
        Stream.concat(
                place.values().stream().filter(List.class::isInstance),
                SELECTED.stream().flatMap(name -> Stream.ofNullable(facts.get(name))))
            .mapToLong(BoundedChange::size)
            .reduce(Math.max(1, previewed.map(PreviewFacts::addedOrChanged).orElse(0L)), Math::max);
    String step = Rerun.key(place) + " " + shortKey(action, path.replaceAll("\\.\\d+", ""));
    return LongStream.range(0, Math.min(count, MOST_OBJECTS + 1))
        .mapToObj(number -> step + " " + shortKey(run, path, number))
        .toList();
  }

  private static String shortKey(Object... parts) {
    return Rerun.key(List.of(parts)).substring(0, 8);
  }

  /**
   * How many objects these distinct keys stand for. Several steps at one place change the same
   * object. A step that comes there again changes another, such as the next order on one host.
   */
  static int count(List<String> keys) {
    Map<String, Integer> callsOfStep = new HashMap<>();
    Map<String, Integer> atPlace = new HashMap<>();
    for (String key : keys) {
      int calls = callsOfStep.merge(key.replaceFirst(" \\S*$", ""), 1, Integer::sum);
      atPlace.merge(key.replaceFirst(" .*", ""), calls, Math::max);
    }
    return atPlace.values().stream().mapToInt(Integer::intValue).sum();
  }

  private static long size(Object selected) {
    return switch (selected) {
      case Collection<?> items -> items.size();
      case Map<?, ?> entries -> entries.size();
      case Number count -> count.longValue();
      default -> 1;
    };
  }
}
