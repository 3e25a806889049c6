package dev.tasuki.activities.gitops.compare;

import dev.tasuki.catalogue.gitops.FaultyValue;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tells a fault again without holding its values. In a text or a list, the fault is the lines or
 * items that came or went, wherever they stand by now.
 */
public final class FaultDigests {
  private static final String ADDED = "+";
  private static final String REMOVED = "-";
  private static final int MOST_DIGESTS = 20;

  private FaultDigests() {}

  /**
   * What is wrong with a field.
   *
   * @param wanted the good values, of this field and of others; none if they are not known
   * @param earlier the renderings since the field was good
   * @param namespace that of the object, if its manifest has none
   */
  public static List<FaultyValue> of(
      ObjectField field,
      Map<ObjectField, String> wanted,
      RenderedObjects faulty,
      List<RenderedObjects> earlier,
      String namespace) {
    String good = wanted.getOrDefault(field, "");
    boolean byItem =
        wanted.containsKey(field)
            && (FieldItems.isItem(field) || FieldItems.isText(good, faulty.value(field)));
    ObjectField first = FieldItems.isItem(field) ? FieldItems.item(field, 0) : field;
    List<FaultyValue> items =
        byItem ? ofItems(first, wanted, faulty, earlier, namespace) : List.of();
    if (!items.isEmpty()) {
      return items;
    }
    Stream<String> values =
        Stream.concat(
            Stream.of(faulty.value(field)),
            earlier.stream().map(one -> one.value(field)).filter(value -> !value.equals(good)));
    return List.of(fault(field, namespace, values.map(field::digest)));
  }

  /** Whether these objects have the fault. */
  public static boolean isIn(FaultyValue fault, RenderedObjects objects) {
    ObjectField field = ObjectField.of(fault);
    List<String> items =
        meaningful(FieldItems.of(objects, field)).stream().map(field::digest).toList();
    return fault.digests().stream()
        .anyMatch(digest ->
            digest.startsWith(ADDED)
                ? items.contains(digest.substring(1))
                : digest.startsWith(REMOVED)
                    ? !items.contains(digest.substring(1))
                    : digest.equals(field.digest(objects.value(field))));
  }

  /** None if the items have only changed their order or their indentation. */
  private static List<FaultyValue> ofItems(
      ObjectField field,
      Map<ObjectField, String> wanted,
      RenderedObjects faulty,
      List<RenderedObjects> earlier,
      String namespace) {
    List<String> good = meaningful(FieldItems.with(wanted, faulty, field));
    List<String> bad = meaningful(FieldItems.of(faulty, field));
    List<String> added = bad.stream().filter(item -> !good.contains(item)).toList();
    if (added.isEmpty()) {
      return good.stream()
          .filter(item -> !bad.contains(item))
          .map(item -> fault(field, namespace, Stream.of(REMOVED + field.digest(item))))
          .toList();
    }
    // What an earlier attempt had in its place is no better.
    List<String> attempts =
        earlier.stream()
            .flatMap(one -> meaningful(FieldItems.of(one, field)).stream())
            .filter(item -> !good.contains(item) && !bad.contains(item))
            .toList();
    return added.stream()
        .map(item -> Stream.concat(Stream.of(item), attempts.stream()))
        .map(items -> fault(field, namespace, items.map(item -> ADDED + field.digest(item))))
        .toList();
  }

  private static List<String> meaningful(List<String> items) {
    return items.stream()
        .map(String::strip)
        .filter(item -> !item.isEmpty() && !item.startsWith("#"))
        .distinct()
        .toList();
  }

  private static FaultyValue fault(ObjectField field, String namespace, Stream<String> digests) {
    return new FaultyValue(
        field.namespace().isEmpty() ? namespace : field.namespace(),
        field.object(),
        field.path(),
        digests.distinct().limit(MOST_DIGESTS).toList());
  }
}
