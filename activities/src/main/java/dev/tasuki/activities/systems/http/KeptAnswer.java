package dev.tasuki.activities.systems.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.outbound.KnownSecrets;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.RawAnswer;
import dev.tasuki.catalogue.answer.CredentialMasking;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.http.HttpRequest.Output;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts an HTTP response to a step output: bounded, without credentials, and usable in
 * expressions.
 */
final class KeptAnswer {
  private static final int READ_KIBIBYTES = 1024;

  /**
   * Well below the size limit of a workflow history: a completed change must not fail because its
   * response is too large.
   */
  private static final int CHANGE_KIBIBYTES = 32;

  private static final int DEEPEST = 32;

  private static final Pattern SECRET_FIELD =
      Pattern.compile("(?i).*(secret|authorization|cookie)");

  private final KnownSecrets secrets;

  private KeptAnswer(KnownSecrets secrets) {
    this.secrets = secrets;
  }

  /** Fails if it is too large, since a part would be taken for the whole. */
  static Output ofRead(String system, RawAnswer answer) {
    return new Output(
        answer.status(),
        body(answer, READ_KIBIBYTES)
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.TARGET_INVALID, Text.of("request.large", system, DEEPEST))),
        false);
  }

  static Output ofChange(RawAnswer answer) {
    Optional<Object> body = body(answer, CHANGE_KIBIBYTES);
    if (body.isEmpty()) {
      AlterationLog.field(Alteration.Kind.SHORTENED, "body");
    }
    return new Output(answer.status(), body.orElse(Map.of()), body.isEmpty());
  }

  /** Whether a text has a mark from an answer, which would overwrite the real credential. */
  static boolean isMasked(String text) {
    return text.contains(CredentialMasking.MARK) || text.contains(KnownSecrets.REMOVED);
  }

  private static Optional<Object> body(RawAnswer answer, int kibibytes) {
    if (answer.cut()
        || answer.text().length() > READ_KIBIBYTES << 10
        || answer.json().filter(json -> isDeeper(json, DEEPEST)).isPresent()) {
      return Optional.empty();
    }
    KeptAnswer kept = new KeptAnswer(answer.secrets());
    Object body =
        answer.json().map(json -> kept.value("", json)).orElseGet(() -> kept.text(answer.text()));
    return Optional.of(body)
        .filter(_ -> Json.write(body).getBytes(UTF_8).length <= kibibytes << 10);
  }

  private static boolean isDeeper(JsonNode json, int levels) {
    return json.isContainerNode()
        && (levels == 0 || json.valueStream().anyMatch(inner -> isDeeper(inner, levels - 1)));
  }

  private @Nullable Object value(String key, JsonNode json) {
    if (json.isNull()) {
      return null;
    }
    if (json.isArray()) {
      return json.valueStream().map(item -> value(key, item)).toList();
    }
    if (json.isTextual()) {
      return CredentialMasking.hides(key, json) || SECRET_FIELD.matcher(key).matches()
          ? CredentialMasking.MARK
          : text(json.textValue());
    }
    if (json.isBoolean()) {
      return json.booleanValue();
    }
    if (json.isNumber()) {
      return json.isInt() ? (Object) json.longValue() : json.numberValue();
    }
    SortedMap<String, @Nullable Object> fields = new TreeMap<>();
    json.propertyStream()
        .forEach(
            field -> fields.put(text(field.getKey()), value(field.getKey(), field.getValue())));
    return fields;
  }

  private String text(String text) {
    String plain = secrets.removedFromData(OutsideText.lines(text, Integer.MAX_VALUE));
    return Masks.over(plain, _ -> CredentialMasking.MARK);
  }
}
