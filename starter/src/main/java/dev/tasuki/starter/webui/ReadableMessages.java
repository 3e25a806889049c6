package dev.tasuki.starter.webui;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.tasuki.values.json.Json;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.failure.v1.Failure;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Rewrites an answer of Temporal for one reader, at every depth.
 *
 * @param decoder opens the values that the reader may read
 * @param masking takes the ids of hidden runs out of a text
 */
record ReadableMessages(UnaryOperator<Payload> decoder, UnaryOperator<String> masking) {
  Message of(Message message) {
    if (message instanceof Payload value) {
      return payload(value);
    }
    Message.Builder shown = message.toBuilder();
    message.getAllFields().forEach((field, value) -> shown.setField(field, field(value)));
    return shown instanceof Failure.Builder failure ? withMessage(failure) : shown.build();
  }

  private Object field(Object value) {
    return switch (value) {
      case Message message -> of(message);
      case String text -> masking.apply(text);
      case List<?> values -> values.stream().map(this::field).toList();
      default -> value;
    };
  }

  private Payload payload(Payload value) {
    Payload open = decoder.apply(value);
    // What is left of a proof names the workflow that the value was written for.
    Payload.Builder shown = open.toBuilder();
    open.getMetadataMap().forEach((name, data) -> shown.putMetadata(name, masked(data)));
    return shown.setData(masked(open.getData())).build();
  }

  private ByteString masked(ByteString data) {
    return data.isValidUtf8() ? ByteString.copyFromUtf8(masking.apply(data.toStringUtf8())) : data;
  }

  /** An encrypted failure says only "Encoded failure", and has its message in a value. */
  private static Failure withMessage(Failure.Builder failure) {
    Payload attributes = failure.getEncodedAttributes();
    String encoding = attributes.getMetadataOrDefault("encoding", ByteString.EMPTY).toStringUtf8();
    if (!encoding.equals("json/plain")) {
      return failure.build();
    }
    JsonNode said = Json.read(attributes.getData().toStringUtf8(), JsonNode.class);
    return failure
        .setMessage(said.path("message").asText())
        .setStackTrace(said.path("stack_trace").asText())
        .clearEncodedAttributes()
        .build();
  }
}
