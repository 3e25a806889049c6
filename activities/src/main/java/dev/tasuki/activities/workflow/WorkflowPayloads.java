package dev.tasuki.activities.workflow;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.google.protobuf.ByteString;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Arguments and results as the default data converter of every Temporal SDK has them. */
final class WorkflowPayloads {
  private static final String ENCODING = "encoding";
  private static final int MOST_BYTES = 2 * 1024 * 1024;

  private WorkflowPayloads() {}

  static Payload json(Object value) {
    return encoded("json/plain").setData(ByteString.copyFromUtf8(Json.write(value))).build();
  }

  private static Payload.Builder encoded(String encoding) {
    return Payload.newBuilder().putMetadata(ENCODING, ByteString.copyFromUtf8(encoding));
  }

  static Payloads arguments(DeclaredWorkflow workflow, DeclaredInput input) {
    Payloads.Builder all = Payloads.newBuilder();
    if (workflow.route().arguments().isEmpty() && !workflow.action().inputs().isEmpty()) {
      all.addPayloads(json(input.values()));
    }
    for (String name : workflow.route().arguments()) {
      Object value = input.values().get(name);
      all.addPayloads(value == null ? encoded("binary/null").build() : json(value));
    }
    return all.build();
  }

  /**
   * Takes the declared outputs from a result, and drops the rest.
   *
   * @throws RunbookException if they cannot be read, or are not as declared
   */
  static SortedMap<String, Object> outputs(DeclaredWorkflow workflow, Payloads result) {
    DeclaredAction action = workflow.action();
    Object whole =
        action.outputs().isEmpty() || result.getPayloadsCount() == 0
            ? null
            : decode(result.getPayloads(0));
    if (whole != null && workflow.wholeResult()) {
      return action.checkedOutput(Map.of(DeclaredWorkflow.RESULT, whole));
    }
    if (whole != null && !(whole instanceof Map)) {
      throw unusable(Text.of("workflow.result.no-object"));
    }
    return action.checkedOutput(whole);
  }

  static @Nullable Object decode(Payload payload) {
    String encoding = payload.getMetadataOrDefault(ENCODING, ByteString.EMPTY).toStringUtf8();
    if (encoding.equals("binary/null")) {
      return null;
    }
    if (!encoding.equals("json/plain") && !encoding.equals("json/protobuf")) {
      throw unusable(Text.of("workflow.result.encoded", OutsideText.line(encoding, 60)));
    }
    if (payload.getData().size() > MOST_BYTES) {
      throw unusable(Text.of("workflow.result.too-large", payload.getData().size(), MOST_BYTES));
    }
    try {
      return Json.mapper()
          .readerFor(Object.class)
          .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .readValue(payload.getData().toByteArray());
    } catch (IOException e) {
      // The parser's own words would quote the result.
      throw unusable(Text.of("workflow.result.no-json"));
    }
  }

  private static RunbookException unusable(Text why) {
    return new RunbookException(RunbookError.TARGET_INVALID, why);
  }
}
