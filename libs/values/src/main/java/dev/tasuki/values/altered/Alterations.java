package dev.tasuki.values.altered;

import dev.tasuki.values.json.LeavesOutEmpty;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The altered parts of a value, as a tree of the value's own shape. It is stored beside the value,
 * so no expression can remove it.
 *
 * @param whole present if nothing in the value can be relied on
 * @param incomplete present if the value is a list or map that lacks its last items
 * @param parts the fields by name, and the items by their position
 */
@LeavesOutEmpty
public record Alterations(
    Optional<Alteration> whole,
    Optional<Alteration> incomplete,
    SortedMap<String, Alterations> parts) {
  public static final Alterations NONE = ofParts(Map.of());

  /** The key of what applies to every part. */
  public static final String EVERY = "*";

  private static final int MOST_STORED = 100;

  public Alterations {
    SortedMap<String, Alterations> altered = new TreeMap<>(whole.isPresent() ? Map.of() : parts);
    altered.values().removeIf(Alterations::none);
    parts = Collections.unmodifiableSortedMap(altered);
  }

  public static Alterations ofParts(Map<String, Alterations> parts) {
    return new Alterations(Optional.empty(), Optional.empty(), new TreeMap<>(parts));
  }

  public static Alterations ofItems(List<Alterations> items) {
    Map<String, Alterations> parts = new TreeMap<>();
    for (int i = 0; i < items.size(); i++) {
      parts.put(Integer.toString(i), items.get(i));
    }
    return ofParts(parts);
  }

  /** The alterations of a result in which the field at this path was altered. */
  public static Alterations at(List<String> path, Alteration.Kind kind) {
    Alterations tree = ofField(String.join(".", path), kind);
    for (String key : path.reversed()) {
      tree = tree.under(key);
    }
    return tree;
  }

  /** The alterations of that field itself. */
  public static Alterations ofField(String field, Alteration.Kind kind) {
    Optional<Alteration> one = Optional.of(new Alteration(kind, field, Optional.empty()));
    return kind == Alteration.Kind.INCOMPLETE
        ? new Alterations(Optional.empty(), one, new TreeMap<>())
        : new Alterations(one, Optional.empty(), new TreeMap<>());
  }

  /** The alterations of a value that is computed from an altered one. */
  public static Alterations of(Alteration whole) {
    return new Alterations(Optional.of(whole), Optional.empty(), new TreeMap<>());
  }

  public boolean none() {
    return whole.isEmpty() && incomplete.isEmpty() && parts.isEmpty();
  }

  /** The form for a stored field, which is left out for a real value. */
  public Optional<Alterations> ifAny() {
    return none() ? Optional.empty() : Optional.of(this);
  }

  public Optional<Alteration> first() {
    return whole
        .or(() -> incomplete)
        .or(() -> parts.isEmpty() ? Optional.empty() : parts.firstEntry().getValue().first());
  }

  /** The alterations of the field with this name, or of the item at this position. */
  public Alterations part(Object key) {
    return whole.isPresent()
        ? this
        : parts.getOrDefault(key.toString(), NONE).and(parts.getOrDefault(EVERY, NONE));
  }

  /** What a part may have whose key is not known. */
  public Alterations anyPart() {
    return whole.isPresent() ? this : parts.values().stream().reduce(NONE, Alterations::and);
  }

  /** The alterations of a map that holds the value under this key. */
  public Alterations under(String key) {
    return ofParts(Map.of(key, this));
  }

  /** The alterations of a value that is computed from all of this one. */
  public Alterations derived() {
    return new Alterations(first(), Optional.empty(), new TreeMap<>());
  }

  /** What affects the value's size and keys, without what is altered inside its parts. */
  public Alterations shape() {
    return new Alterations(whole, incomplete, new TreeMap<>());
  }

  /** The same without the missing items, for a use that does not depend on them. */
  public Alterations ofPresentItems() {
    return new Alterations(whole, Optional.empty(), parts);
  }

  /** Replaces the alterations of one part. */
  public Alterations with(String key, Alterations part) {
    SortedMap<String, Alterations> replaced = new TreeMap<>(parts);
    replaced.put(key, part);
    return new Alterations(whole, incomplete, replaced);
  }

  public Alterations and(Alterations other) {
    if (none() || other.none()) {
      return none() ? other : this;
    }
    SortedMap<String, Alterations> both = new TreeMap<>(parts);
    other.parts.forEach((key, part) -> both.merge(key, part, Alterations::and));
    return new Alterations(whole.or(other::whole), incomplete.or(other::incomplete), both);
  }

  public Alterations mapParts(UnaryOperator<Alterations> change) {
    SortedMap<String, Alterations> changed = new TreeMap<>(parts);
    changed.replaceAll((_, part) -> change.apply(part));
    return new Alterations(whole, incomplete, changed);
  }

  /** Names this step as the source of the alterations that have none yet. */
  public Alterations from(String step) {
    UnaryOperator<Alteration> named =
        one -> new Alteration(one.kind(), one.field(), one.step().or(() -> Optional.of(step)));
    return new Alterations(whole.map(named), incomplete.map(named), parts)
        .mapParts(part -> part.from(step));
  }

  /**
   * Keeps a history small. Where very many items are altered, a field that is altered in one of
   * them counts as altered in all.
   */
  public Alterations bounded() {
    if (count() <= MOST_STORED) {
      return this;
    }
    boolean items =
        parts.size() > MOST_STORED
            || parts.keySet().stream().allMatch(it -> it.matches("\\d+|\\*"));
    return (items ? shape().with(EVERY, anyPart()) : this).mapParts(Alterations::bounded);
  }

  private int count() {
    return Math.max(1, parts.values().stream().mapToInt(Alterations::count).sum());
  }
}
