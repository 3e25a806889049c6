package dev.tasuki.catalogue.answer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.message.ShortText;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/** A Kubernetes object that is read whole, as a runbook sees it. */
public final class WholeObjects {
  /** The API server's field of the metadata, which is often larger than the object. */
  public static final String MANAGED_FIELDS = "managedFields";

  /** What stands in its place: {@code time} and {@code manager}. */
  public static final String LAST_EDIT = "lastEdit";

  private static final int ANNOTATION = 1024;
  private static final int MANAGER = 128;
  private static final Pattern CUT = Pattern.compile("… \\(cut: it has \\d{1,9} characters\\)");

  private WholeObjects() {}

  /** Returns a copy without possible credentials and overly long fields. */
  public static ObjectNode shown(String apiVersion, String kind, ObjectNode object) {
    // Items of a list do not say what they are, and by that Secrets are known.
    ObjectNode typed = object.objectNode().setAll(object);
    typed.put("apiVersion", apiVersion).put("kind", kind);
    ObjectNode shown = (ObjectNode) CredentialMasking.in(typed);
    if (shown.get("metadata") instanceof ObjectNode metadata) {
      lastEdit(metadata).ifPresent(edit -> metadata.putIfAbsent(LAST_EDIT, edit));
      metadata.remove(MANAGED_FIELDS);
      if (metadata.get("annotations") instanceof ObjectNode annotations) {
        annotations
            .properties()
            .forEach(note -> note.setValue(TextNode.valueOf(cut(note.getValue().asText()))));
      }
    }
    return shown;
  }

  /**
   * Returns the latest write that changed more than the status, or the creation if no such write is
   * recorded.
   */
  private static Optional<ObjectNode> lastEdit(ObjectNode metadata) {
    return metadata
        .path(MANAGED_FIELDS)
        .valueStream()
        .filter(entry -> entry.hasNonNull("time") && !onlyOfStatus(entry))
        // The API server writes every time in UTC and in whole seconds.
        .max(Comparator.comparing(entry -> entry.path("time").asText()))
        .map(entry -> edit(metadata, entry.path("time"), entry.path("manager").asText()))
        .or(() ->
            Optional.ofNullable(metadata.get("creationTimestamp"))
                .map(created -> edit(metadata, created, "")));
  }

  private static boolean onlyOfStatus(JsonNode entry) {
    JsonNode fields = entry.path("fieldsV1");
    return entry.path("subresource").asText().equals("status")
        || (fields.size() == 1 && fields.has("f:status"));
  }

  private static ObjectNode edit(ObjectNode metadata, JsonNode time, String manager) {
    return metadata
        .objectNode()
        .put("time", time.asText())
        .put("manager", ShortText.of(manager, MANAGER));
  }

  private static String cut(String text) {
    return text.length() <= ANNOTATION || CUT.matcher(text.substring(ANNOTATION)).matches()
        ? text
        : AlterationLog.shortened(
            text.substring(0, ANNOTATION)
                + "… (cut: it has %d characters)".formatted(text.length()));
  }
}
