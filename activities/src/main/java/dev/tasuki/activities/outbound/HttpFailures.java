package dev.tasuki.activities.outbound;

import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.ProxyRefusal;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import okhttp3.Headers;

/** Maps failed HTTP requests to errors with advice. */
final class HttpFailures {
  private static final long LONGEST_WAIT_SECONDS = 3_600;
  private static final int QUOTED = 300;

  private HttpFailures() {}

  static SystemFailure of(String system, IOException thrown) {
    if (!(thrown instanceof OutboundHttp.NotSentException)) {
      return unanswered(
          thrown instanceof InterruptedIOException
              ? Text.of("http.late", system)
              : Text.of("http.cut", system));
    }
    Optional<ProxyRefusal> refusal = ProxyRefusal.in(thrown);
    if (refusal.isPresent()) {
      return new SystemFailure(
          new TargetFailure.Unsent(
              Text.of("http.proxy", system, refusal.get().text(), refusal.get().advice())));
    }
    Throwable cause = Objects.requireNonNull(thrown.getCause());
    return new SystemFailure(
        new TargetFailure.Unsent(
            cause instanceof SSLException
                ? Text.of("http.tls", system)
                : Text.of("http.away", system, CauseText.of(cause))));
  }

  /** Of an answer other than 2xx, whose body is without secrets. */
  static SystemFailure of(String system, int status, Headers headers, String body) {
    String said = OutsideText.line(status + " " + Masks.over(body), QUOTED);
    Optional<Duration> wait = waitAskedFor(headers, Instant.now());
    // GitHub also limits with 403.
    if (status == 429 || (status == 403 && (wait.isPresent() || body.contains("rate limit")))) {
      return new SystemFailure(
          new TargetFailure.Refused(
              RunbookError.TARGET_THROTTLED, Text.of("http.throttled", system, said), wait));
    }
    if (status >= 500 || status < 400) {
      // A redirect may follow a change that was made.
      return unanswered(
          status >= 500
              ? Text.of("http.trouble", system, said)
              : Text.of("http.redirect", system, status));
    }
    return switch (status) {
      case 401, 403 ->
          forbidden(RunbookError.TARGET_DENIED, Text.of("http.denied", system, said), status, body);
      case 404, 410 ->
          refused(RunbookError.TARGET_NOT_FOUND, Text.of("http.missing", system, said));
      case 408 -> refused(RunbookError.TARGET_TRANSIENT, Text.of("http.trouble", system, said));
      default ->
          forbidden(
              status == 409 ? RunbookError.TARGET_CONFLICT : RunbookError.TARGET_INVALID,
              Text.of("http.invalid", system, said),
              status,
              body);
    };
  }

  private static SystemFailure forbidden(RunbookError code, Text message, int status, String body) {
    String said =
        SystemRequest.parsed(body)
            .map(json -> json.path("message").asText())
            .filter(text -> !text.isBlank())
            .orElse(status + " " + body);
    return new SystemFailure(
        new TargetFailure.Refused(code, message, Optional.empty()),
        OutsideText.line(Masks.over(said), QUOTED));
  }

  static SystemFailure unexpected(String system, String where) {
    return unanswered(Text.of("http.unexpected", system, where));
  }

  static SystemFailure unanswered(Text message) {
    return new SystemFailure(new TargetFailure.Unanswered(message));
  }

  static SystemFailure refused(RunbookError code, Text message) {
    return new SystemFailure(new TargetFailure.Refused(code, message, Optional.empty()));
  }

  /** Systems give seconds, a date, or seconds since the epoch. */
  static Optional<Duration> waitAskedFor(Headers headers, Instant now) {
    Stream<String> resets =
        Stream.of("X-RateLimit-", "RateLimit-")
            .filter(prefix -> "0".equals(headers.get(prefix + "Remaining")))
            .map(prefix -> prefix + "Reset");
    return Stream.concat(Stream.of("Retry-After"), resets)
        .flatMap(name -> headers.values(name).stream())
        .filter(value -> value.matches("\\d{1,18}"))
        .map(Long::valueOf)
        .findFirst()
        .or(() ->
            Optional.ofNullable(headers.getInstant("Retry-After")).map(Instant::getEpochSecond))
        .map(number -> number > 1_000_000_000 ? number - now.getEpochSecond() : number)
        .map(seconds -> Duration.ofSeconds(Math.clamp(seconds, 1, LONGEST_WAIT_SECONDS)));
  }
}
