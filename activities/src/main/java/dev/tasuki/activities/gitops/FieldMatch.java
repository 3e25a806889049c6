package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.YamlValue;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Whether a value in Git is what a faulty field was made from. Tasuki renders no chart and no
 * kustomization.
 */
final class FieldMatch {
  private FieldMatch() {}

  /** It is that very field, in the manifest of the object or in a patch. */
  static boolean isField(FaultyFields fault, FaultyFields.Field field, YamlValue value) {
    return fault.describedBy(value) && value.path().equals(field.path());
  }

  /** The API server writes 1024Mi as 1Gi. */
  static boolean isSame(String one, String other) {
    return one.equals(other)
        || (ApiFields.quantity(one) > 0
            && Double.compare(ApiFields.quantity(one), ApiFields.quantity(other)) == 0);
  }

  /** Whether a changed setting, such as a tag, shows in the faulty field. */
  static boolean showsIn(FaultyFields.Field field, ChangedValues.Changed change) {
    if (!overlap(field.faulty(), change.valueAfter())) {
      return false;
    }
    if (!field.earlier().isEmpty() && change.before().isPresent()) {
      return overlap(field.earlier(), change.valueBefore());
    }
    // Many fields are 0 or true.
    return hasLikeName(field, change.place())
        || (field.faulty().length() > 2 && !field.faulty().matches("true|false"));
  }

  /**
   * Such as {@code replicaCount} for {@code replicas}, or {@code limits.memory} below another key.
   */
  static boolean hasLikeName(FaultyFields.Field field, YamlValue value) {
    if (value.path().isEmpty()) {
      return false;
    }
    if (field.path().contains("resources")) {
      return value.path().size() > 1 && last(value.path(), 2).equals(last(field.path(), 2));
    }
    // A variable has its name before the key "value".
    String name =
        plain(last(field.path(), field.path().getLast().equals("value") ? 2 : 1).getFirst());
    String key = plain(value.path().getLast());
    return key.equals(name)
        || (name.equals("replicas")
            && (key.equals("replicacount") || value.dotted().matches("replicas\\..*\\.count")));
  }

  /** Whether its keys have the name of the object, as in {@code api.image.tag}. */
  static boolean namesObject(FaultyFields fault, YamlValue value) {
    return value.path().stream()
        .anyMatch(key -> hasWord(fault.name(), key) || hasWord(key, fault.name()));
  }

  private static boolean overlap(String one, String other) {
    return isSame(one, other) ? !one.isEmpty() : hasWord(one, other) || hasWord(other, one);
  }

  private static boolean hasWord(String text, String word) {
    return !word.isEmpty()
        && Pattern.compile("(?<![\\w.])" + Pattern.quote(word) + "(?![\\w.])").matcher(text).find();
  }

  private static List<String> last(List<String> path, int count) {
    return path.subList(Math.max(0, path.size() - count), path.size());
  }

  private static String plain(String key) {
    return key.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
  }
}
