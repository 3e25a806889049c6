package dev.tasuki.activities.gitops;

import dev.tasuki.activities.gitops.compare.FieldHistory;
import dev.tasuki.activities.gitops.compare.FieldItems;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedDifference;
import dev.tasuki.activities.gitops.compare.RenderedObjects;
import dev.tasuki.activities.gitops.compare.RenderedState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * The commits at which the faulty fields took their bad values.
 *
 * @param changes all that changed those fields since they were good, the latest first
 * @param wanted the value that each field has to get back; none if no good one was found
 * @param kept the other fields that the release changed
 */
record Blame(
    List<FieldHistory.Change> changes,
    FieldHistory.Change named,
    Optional<RevCommit> merged,
    Map<ObjectField, String> wanted,
    List<ObjectField> kept) {
  /** Unless a release is blamed, what has been deployed for longer has worked, and stays. */
  static final Duration RECENT = Duration.ofDays(1);

  private static final int MOST_CHANGES = 12;
  private static final int MOST_RECENT = 4;

  Blame {
    changes = List.copyOf(changes);
    wanted = Collections.unmodifiableMap(new LinkedHashMap<>(wanted));
    kept = List.copyOf(kept);
  }

  /** Goes back until each field has the value of the last good release. */
  static Optional<Blame> ofRelease(
      FieldHistory history, List<FaultyFields.Field> fields, List<ObjectField> kept)
      throws IOException {
    List<FieldHistory.Change> changes = new ArrayList<>();
    List<FaultyFields.Field> open = new ArrayList<>(fields);
    Map<ObjectField, String> wanted = new LinkedHashMap<>();
    Map<FaultyFields.Field, RenderedState> released = new HashMap<>();
    Optional<FieldHistory.Change> named = Optional.empty();
    for (int seen = 0; !open.isEmpty() && seen < MOST_CHANGES; seen++) {
      Optional<FieldHistory.Change> next = history.next();
      if (next.isEmpty()) {
        break;
      }
      FieldHistory.Change change = next.get();
      List<FaultyFields.Field> changed =
          open.stream().filter(field -> change.changes(field.field())).toList();
      if (!changed.isEmpty()) {
        changes.add(change);
      }
      for (FaultyFields.Field field : changed) {
        if (field.is(change.after(), field.faulty())) {
          named = next;
          released.put(field, change.after());
        }
        if (field.is(change.before(), field.earlier())) {
          open.remove(field);
          RenderedState bad = released.getOrDefault(field, change.after());
          wanted.putAll(restored(field.field(), change.before().manifests(), bad.manifests()));
        }
      }
    }
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    // A field that no commit changed does not come from Git.
    open.removeIf(field -> changes.stream().noneMatch(change -> change.changes(field.field())));
    FieldHistory.Change culprit = named.orElse(changes.getLast());
    return Optional.of(
        new Blame(
            changes, culprit, history.within(culprit), open.isEmpty() ? wanted : Map.of(), kept));
  }

  /**
   * Blames the last change of the fields, or the last ones if the wanted values stood before them.
   * If no values are known, it lists all recent changes, and wants nothing unless there is only
   * one.
   */
  static Optional<Blame> ofValues(
      FieldHistory history,
      RenderedState start,
      List<FaultyFields.Field> fields,
      Predicate<FieldHistory.Change> isRecent)
      throws IOException {
    List<FieldHistory.Change> recent = new ArrayList<>();
    boolean amounts = fields.stream().allMatch(field -> field.field().isAmount());
    boolean unknown = FaultyFields.areGuesses(fields);
    boolean reached = false;
    while (!reached && recent.size() < MOST_RECENT) {
      Optional<FieldHistory.Change> change = history.next().filter(isRecent);
      if (change.isEmpty()) {
        break;
      }
      recent.add(change.get());
      RenderedState before = change.get().before();
      // An amount may have been raised again, but not far enough.
      reached =
          amounts
              ? fields.stream()
                  .anyMatch(one -> one.isHelpedBy(before.manifests().value(one.field())))
              : fields.stream().allMatch(field -> field.is(before, field.wanted()));
    }
    if (recent.isEmpty()) {
      return Optional.empty();
    }
    List<FieldHistory.Change> changes = reached || unknown ? recent : recent.subList(0, 1);
    RenderedObjects good = changes.getLast().before().manifests();
    Map<ObjectField, String> wanted = new LinkedHashMap<>();
    for (FaultyFields.Field field : fields) {
      String before = good.value(field.field());
      if (!before.equals(start.manifests().value(field.field()))) {
        if (!field.isHelpedBy(before) || isInNewItem(field, good, start.manifests())) {
          return Optional.empty();
        }
        wanted.put(field.field(), before);
      }
    }
    FieldHistory.Change named = amounts ? changes.getLast() : changes.getFirst();
    boolean doubt = unknown && changes.size() > 1;
    return Optional.of(
        new Blame(changes, named, history.within(named), doubt ? Map.of() : wanted, List.of()));
  }

  /** A new container or port has no earlier value: it needs the one that the diagnosis wants. */
  private static boolean isInNewItem(
      FaultyFields.Field faulty, RenderedObjects before, RenderedObjects now) {
    ObjectField field = faulty.field();
    for (int end = 1; end < field.path().size() && !faulty.wanted().isEmpty(); end++) {
      List<String> path = new ArrayList<>(field.path().subList(0, end));
      path.add("name");
      ObjectField name = new ObjectField(field.namespace(), field.object(), path);
      if (now.value(name).equals(path.get(end - 1)) && before.value(name).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /**
   * For a checksum or a generated name, the settings behind it: later commits may change others.
   */
  private static Map<ObjectField, String> restored(
      ObjectField field, RenderedObjects before, RenderedObjects after) {
    Map<ObjectField, String> values = new LinkedHashMap<>();
    if (field.isDerived(before.value(field), after.value(field))) {
      RenderedDifference.raw(before, after).fields().stream()
          .filter(one -> one.object().matches("(ConfigMap|Secret)/.*"))
          .filter(one -> !one.path().isEmpty() && !one.path().getFirst().equals("metadata"))
          .filter(one -> after.refers(field, one))
          .forEach(one -> values.put(one, before.value(one)));
    }
    return values.isEmpty() ? Map.of(field, before.value(field)) : values;
  }

  /** The fields that the named commit changed, the wanted ones if it has any. */
  List<ObjectField> shownFields(List<ObjectField> faulty) {
    List<ObjectField> own = wanted.keySet().stream().filter(named::changes).toList();
    return own.isEmpty() ? faulty.stream().filter(named::changes).toList() : own;
  }

  /** The wanted values, with the lines and list items that later commits have changed. */
  Map<ObjectField, String> wantedIn(RenderedState later) {
    return FieldItems.rebased(wanted, named.after().manifests(), later.manifests());
  }

  /** What was rendered before the first of the commits. */
  RenderedObjects good() {
    return changes.getLast().before().manifests();
  }

  /** The values that a field has had since it was good, the oldest first. */
  List<String> badValues(ObjectField field) {
    return since().stream()
        .map(objects -> objects.value(field))
        .filter(value -> !value.equals(wanted.get(field)))
        .distinct()
        .toList();
  }

  /** What was rendered after each of the commits. */
  List<RenderedObjects> since() {
    return changes.reversed().stream().map(change -> change.after().manifests()).toList();
  }

  /**
   * Whether an edit harms a field that these commits left alone. It may change only one that has
   * since come to use the bad value too.
   */
  boolean isHarmed(ObjectField field, RenderedState head, RenderedState edited) {
    return changes.stream().allMatch(one -> areAlike(field, one.before().manifests(), one.after()))
        && (areAlike(field, good(), edited) || areAlike(field, good(), head));
  }

  private static boolean areAlike(ObjectField field, RenderedObjects one, RenderedState other) {
    return one.holds(field) == other.manifests().holds(field)
        && one.value(field).equals(other.manifests().value(field));
  }
}
