package dev.tasuki.activities.systems.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.ByteStreams;
import com.google.common.io.CountingInputStream;
import dev.tasuki.activities.kubernetes.access.KubernetesFailures;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/** Applies the same limits and the same error messages to every route. */
public final class ServiceAnswers {
  static final Duration TIMEOUT = Duration.ofSeconds(15);
  static final int MOST_BYTES = 8 << 20;
  private static final int ERROR_BYTES = 4_096;

  private ServiceAnswers() {}

  /** Returns at the end of the JSON value, without waiting for the connection to close. */
  static JsonNode read(int status, InputStream body) throws IOException {
    if (status != 200) {
      String said = new String(body.readNBytes(ERROR_BYTES), UTF_8);
      throw new RunbookException(
          isDenial(status) ? RunbookError.TARGET_DENIED : RunbookError.TARGET_TRANSIENT,
          Text.of("service-route.status", status, bounded(said)));
    }
    CountingInputStream counted = new CountingInputStream(ByteStreams.limit(body, MOST_BYTES));
    try {
      return Json.mapper()
          .readerFor(JsonNode.class)
          .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .readValue(counted);
    } catch (JsonProcessingException quotesTheAnswer) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          counted.getCount() >= MOST_BYTES
              ? Text.of("service-route.too-large", MOST_BYTES >> 20)
              : Text.of("service-route.not-json"));
    }
  }

  /** Says in a few words why a request failed. */
  public static Text reason(Throwable failure) {
    return switch (failure) {
      case RunbookException known -> known.text();
      case KubernetesClientException refused when refused.getCode() > 0 ->
          Text.of(
              "service-route.status", refused.getCode(), bounded(KubernetesFailures.text(refused)));
      case KubernetesClientException wrapped
          when wrapped.getCause() instanceof RunbookException known ->
          known.text();
      default -> CauseText.of(failure);
    };
  }

  /** Also true if the API server reports that its own connection to the pod timed out. */
  static boolean timedOut(Throwable failure) {
    return CauseText.isTimeout(failure)
        || (failure instanceof KubernetesClientException e
            && (e.getCode() == 504
                || KubernetesFailures.text(e)
                    .matches("(?s).*(i/o timeout|timed out|deadline exceeded).*")));
  }

  static boolean denied(Throwable failure) {
    return (failure instanceof KubernetesClientException e && isDenial(e.getCode()))
        || (failure instanceof RunbookException known
            && known.error() == RunbookError.TARGET_DENIED);
  }

  static boolean isDenial(int status) {
    return status == 401 || status == 403;
  }

  static String bounded(String outside) {
    return OutsideText.line(Masks.over(outside.strip()), 200);
  }
}
