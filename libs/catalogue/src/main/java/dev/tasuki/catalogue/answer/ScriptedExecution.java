package dev.tasuki.catalogue.answer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.script.DeclaredOutput;
import dev.tasuki.catalogue.script.Preview;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A test's answer for a script, as the worker would give it. */
final class ScriptedExecution {
  private ScriptedExecution() {}

  /**
   * Gives each secret output a reference, since a run never sees a secret's value. A file's bare
   * name stands for an empty file.
   */
  static void adapt(ObjectNode answer, JsonNode call) {
    call.path("outputs")
        .forEachEntry((name, type) -> {
          ObjectNode outputs = answer.withObject("/outputs");
          if (type.asText().equals(DeclaredOutput.Type.SECRET.word())
              && !outputs.path(name).asText().startsWith("secret:")) {
            outputs.put(name, "secret:run/" + name);
          }
          if (type.asText().endsWith(DeclaredOutput.Type.FILE.word())) {
            refer(outputs, name, type.asText().endsWith(DeclaredOutput.Type.SECRET_FILE.word()));
          }
        });
  }

  /** The text stands for the whole, and a bare name for an empty file. */
  static Preview preview(ObjectNode answer) {
    if (FileReference.parse(answer.path("whole").asText()).isEmpty()) {
      byte[] text = answer.path("text").asText().getBytes(StandardCharsets.UTF_8);
      answer.put("whole", FileReference.of(Preview.WHOLE_NAME, text).written());
    }
    refer(answer, "file", false);
    return Json.convert(answer, Preview.class);
  }

  private static void refer(ObjectNode fields, String name, boolean secret) {
    JsonNode given = fields.path(name);
    if (given.isTextual()) {
      FileReference file =
          FileReference.parse(given.asText())
              .orElseGet(() -> FileReference.of(given.asText(), new byte[0]));
      fields.put(name, (secret ? file.secretInTests() : file).written());
    }
  }

  static Optional<Text> failure(JsonNode answer, JsonNode call) {
    long code = answer.path("exitCode").asLong();
    boolean listed =
        call.has("exitCodes")
            ? call.path("exitCodes").valueStream().anyMatch(one -> one.asLong() == code)
            : code == 0;
    return listed ? Optional.empty() : Optional.of(Text.of("script-step.test.exit-code", code));
  }
}
