package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Fields of an object as a runbook gives them: only such as may be set that way. */
final class GivenFields {
  private static final Set<String> METADATA = Set.of("labels", "annotations", "ownerReferences");
  private static final Set<String> BY_INPUTS = Set.of("kind", "apiVersion");

  /** Kubernetes itself writes null here in a template, so it comes back with what was read. */
  private static final String UNSET_TIME = ".metadata.creationTimestamp";

  private GivenFields() {}

  /**
   * Rejects fields that would select a different object than the inputs, strip finalizers or remove
   * a field.
   *
   * @throws RunbookException {@code INPUT_INVALID}
   */
  static void check(String action, String input, Map<String, Object> fields) {
    for (String key : fields.keySet()) {
      if (BY_INPUTS.contains(key)) {
        throw invalid(action, input, Text.of("fields.key", key), Text.of("fields.own-input"));
      }
    }
    if (fields.get("metadata") instanceof Map<?, ?> metadata) {
      for (Object key : metadata.keySet()) {
        if (!METADATA.contains(String.valueOf(key))) {
          throw invalid(
              action, input, Text.of("fields.metadata", key), Text.of("fields.metadata-allowed"));
        }
      }
    } else if (fields.containsKey("metadata")) {
      throw invalid(action, input, Text.of("fields.no-mapping"), Text.of("fields.write-mapping"));
    }
    if (fields.get("spec") instanceof Map<?, ?> spec && spec.containsKey("finalizers")) {
      throw invalid(action, input, Text.of("fields.finalizers"), Text.of("fields.keep-finalizers"));
    }
    withoutNull(action, input, "", fields);
  }

  /** The metadata among the fields, to be filled in. */
  static SortedMap<String, Object> metadata(Map<String, Object> fields) {
    SortedMap<String, Object> metadata = new TreeMap<>();
    if (fields.get("metadata") instanceof Map<?, ?> given) {
      given.forEach((key, value) -> metadata.put(String.valueOf(key), value));
    }
    return metadata;
  }

  private static void withoutNull(String action, String input, String path, Object value) {
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, inner) -> {
        String at = path.isEmpty() ? String.valueOf(key) : path + "." + key;
        if (inner != null) {
          withoutNull(action, input, at, inner);
        } else if (!at.endsWith(UNSET_TIME)) {
          throw invalid(action, input, Text.of("fields.null", at), Text.of("fields.no-removal"));
        }
      });
    } else if (value instanceof Collection<?> list) {
      list.forEach(inner -> {
        if (inner != null) {
          withoutNull(action, input, path + "[]", inner);
        }
      });
    }
  }

  private static RunbookException invalid(String action, String input, Text what, Text hint) {
    return new RunbookException(
        RunbookError.INPUT_INVALID, Text.of("fields.invalid", action, input, what, hint));
  }
}
