package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The sync that Argo CD is running on an Application. It starts no other until this one ends. */
public record RunningSync(JsonNode application) {
  private static final int DIGEST_DIGITS = 8;

  /** Absent if none is running. A sync that waits for its next retry is running. */
  public static Optional<RunningSync> of(JsonNode application) {
    JsonNode state = application.at("/status/operationState");
    return application.has("operation")
            && state.path("phase").asText().equals("Running")
            && state.has("syncResult")
        ? Optional.of(new RunningSync(application))
        : Optional.empty();
  }

  /**
   * Tells it from every other sync. Its retries keep the time of its start, but one that takes up a
   * newer revision or other settings counts as another sync.
   */
  public String id() {
    String digest =
        Json.digestOfText(
            application.at("/metadata/uid").asText()
                + revisions()
                + Json.write(Json.tree(Map.of("sources", sources(result())))));
    return String.join(
        "/",
        application.at("/metadata/namespace").asText(),
        application.at("/metadata/name").asText(),
        began().toString(),
        digest.substring(digest.length() - DIGEST_DIGITS));
  }

  public Instant began() {
    return ApiFields.time(state().path("startedAt"));
  }

  /** Whether the Application's sources or their values have changed since it began. */
  public boolean hasOldSettings() {
    return !sources(result()).equals(sources(application.path("spec")));
  }

  /** Whether it has applied this object, given as {@code Kind/name}. */
  public boolean hasApplied(String object) {
    return result()
        .path("resources")
        .valueStream()
        .anyMatch(one ->
            object.equals(one.path("kind").asText() + "/" + one.path("name").asText())
                && one.path("status").asText().equals("Synced"));
  }

  /** Its revision, its start, and what Argo CD says that it waits for. */
  public Text shown() {
    Text sync =
        Text.of(
            "sync.running",
            FlatFields.line(revisions().replaceAll("\\b([0-9a-f]{7})[0-9a-f]{33}\\b", "$1"), 100),
            began());
    String message = state().path("message").asText();
    return message.isEmpty()
        ? sync
        : Text.of("sync.saying", sync, FlatFields.line(Masks.over(message), 200));
  }

  private String revisions() {
    return result().path("revisions").isEmpty()
        ? result().path("revision").asText()
        : String.join(", ", ApiFields.texts(result().path("revisions")));
  }

  private static List<JsonNode> sources(JsonNode in) {
    return in.path("sources").isEmpty()
        ? Stream.of(in.path("source")).filter(JsonNode::isObject).toList()
        : in.path("sources").valueStream().toList();
  }

  private JsonNode state() {
    return application.at("/status/operationState");
  }

  private JsonNode result() {
    return state().path("syncResult");
  }
}
