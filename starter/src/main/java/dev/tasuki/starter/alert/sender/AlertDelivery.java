package dev.tasuki.starter.alert.sender;

import com.google.protobuf.ByteString;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.Integration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;

/**
 * A raw incoming alert request.
 *
 * @param headers keyed by lowercase name
 */
public record AlertDelivery(
    Integration integration, Map<String, String> headers, ByteString body, Instant received) {
  /** Empty if there is none. */
  public String header(String name) {
    return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
  }

  public AlertSettings settings() {
    return integration.settings();
  }

  /** The message that this post carries. The headers are not that message's. */
  public AlertDelivery carrying(String message) {
    return new AlertDelivery(integration, Map.of(), ByteString.copyFromUtf8(message), received);
  }

  /** The body, which has to be one JSON object or list. */
  public PostedJson json() {
    return PostedJson.read(body);
  }

  /** Without the headers, which hold secrets. */
  @Override
  public String toString() {
    return "/alerts/" + integration.name();
  }
}
