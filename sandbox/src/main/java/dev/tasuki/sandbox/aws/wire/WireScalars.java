package dev.tasuki.sandbox.aws.wire;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;

/** Single values as text. */
final class WireScalars {
  private static final DateTimeFormatter HTTP_DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
          .withZone(ZoneOffset.UTC);

  private WireScalars() {}

  static JsonNode read(WireShape shape, String text) {
    return switch (shape.type()) {
      case "boolean" -> {
        MemberTrees.require(text.matches("(?i)true|false"), TextNode.valueOf(text), "boolean");
        yield BooleanNode.valueOf(Boolean.parseBoolean(text));
      }
      case "integer", "long" -> LongNode.valueOf(Long.parseLong(text));
      case "float", "double" -> DoubleNode.valueOf(Double.parseDouble(text));
      case "timestamp" -> TextNode.valueOf(instant(text).toString());
      case "blob" ->
          TextNode.valueOf(Base64.getEncoder().encodeToString(Base64.getDecoder().decode(text)));
      default -> TextNode.valueOf(text);
    };
  }

  static String write(WireShape shape, JsonNode value) {
    if (!shape.type().equals("timestamp")) {
      return value.asText();
    }
    return switch (shape
        .trait("timestampFormat")
        .asText(shape.location().equals("header") ? "rfc822" : "")) {
      case "rfc822" -> HTTP_DATE.format(instant(value.asText()));
      case "unixTimestamp" -> seconds(value).toPlainString();
      default -> value.asText();
    };
  }

  static BigDecimal seconds(JsonNode time) {
    return BigDecimal.valueOf(instant(time.asText()).toEpochMilli(), 3);
  }

  private static Instant instant(String text) {
    try {
      if (!text.contains(":")) {
        return Instant.ofEpochMilli(Math.round(Double.parseDouble(text) * 1000));
      }
      DateTimeFormatter format =
          text.contains(",")
              ? DateTimeFormatter.RFC_1123_DATE_TIME
              : DateTimeFormatter.ISO_DATE_TIME;
      return Instant.from(format.withZone(ZoneOffset.UTC).parse(text));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }
}
