package dev.tasuki.activities.kubernetes.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.answer.CredentialMasking;
import dev.tasuki.catalogue.answer.DifferenceMasking;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Compares pod templates, and makes one of the other. */
final class Templates {
  private static final String HASH_LABEL = "pod-template-hash";

  private Templates() {}

  /**
   * A template as it was asked for: without the hash by which a ReplicaSet tells its pods apart,
   * and without what only says how a revision is brought back.
   */
  static SortedMap<String, Object> asAskedFor(@Nullable Object template) {
    SortedMap<String, Object> clean = Tree.map(clean(template));
    clean.remove("$patch");
    SortedMap<String, Object> metadata = Tree.map(clean, "metadata");
    SortedMap<String, Object> labels = Tree.map(metadata, "labels");
    labels.remove(HASH_LABEL);
    put(metadata, "labels", labels);
    put(clean, "metadata", metadata);
    return clean;
  }

  private static void put(SortedMap<String, Object> into, String key, Map<String, Object> value) {
    if (value.isEmpty()) {
      into.remove(key);
    } else {
      into.put(key, value);
    }
  }

  /** Without fields that are null. */
  private static @Nullable Object clean(@Nullable Object tree) {
    return switch (tree) {
      case Map<?, ?> _ -> {
        SortedMap<String, Object> clean = new TreeMap<>();
        Tree.map(tree).forEach((key, value) -> clean.put(key, clean(value)));
        yield clean;
      }
      case List<?> list -> list.stream().map(Templates::clean).toList();
      case null -> null;
      case Object other -> other;
    };
  }

  /** The JSON merge patch (RFC 7386) that makes {@code to} of {@code from}. */
  static SortedMap<String, @Nullable Object> patch(
      SortedMap<String, Object> from, SortedMap<String, Object> to) {
    SortedMap<String, @Nullable Object> patch = new TreeMap<>();
    for (String key : keys(from, to)) {
      Object before = from.get(key);
      Object after = to.get(key);
      if (before instanceof Map<?, ?> && after instanceof Map<?, ?>) {
        SortedMap<String, @Nullable Object> inner = patch(Tree.map(before), Tree.map(after));
        if (!inner.isEmpty()) {
          patch.put(key, inner);
        }
      } else if (!same(before, after)) {
        patch.put(key, after);
      }
    }
    return patch;
  }

  /** What differs, for users. Of the environment only the names are told. */
  static List<Text> differences(SortedMap<String, Object> from, SortedMap<String, Object> to) {
    // Equal values get the same number, so that a change of a hidden one is still found.
    Map<JsonNode, Integer> numbers = new HashMap<>();
    DifferenceMasking masking =
        new DifferenceMasking(
            (_, value) -> "(hidden " + numbers.computeIfAbsent(value, _ -> numbers.size()) + ")");
    return Difference.between(
            masking.in(Json.mapper().valueToTree(from)), masking.in(Json.mapper().valueToTree(to)))
        .stream()
        .map(Templates::shown)
        .toList();
  }

  private static Text shown(Difference one) {
    UnaryOperator<String> mask =
        value -> CredentialMasking.MARKS.matcher(value).replaceAll(Masks.MARK);
    Difference masked =
        new Difference(one.path(), mask.apply(one.before()), mask.apply(one.after()));
    return masked.before().equals(masked.after())
        ? Text.of("template.differs", one.path())
        : masked.text().oneLine();
  }

  private static SortedSet<String> keys(Map<String, Object> one, Map<String, Object> other) {
    SortedSet<String> keys = new TreeSet<>(one.keySet());
    keys.addAll(other.keySet());
    return keys;
  }

  private static boolean same(@Nullable Object one, @Nullable Object other) {
    if (one == null || other == null) {
      return one == null && other == null;
    }
    return Json.write(one).equals(Json.write(other));
  }
}
