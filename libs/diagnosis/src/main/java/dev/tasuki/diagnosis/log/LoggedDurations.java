package dev.tasuki.diagnosis.log;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads how many seconds something took. A number whose unit is not known is left out. */
final class LoggedDurations {
  private static final String NUMBER = "([0-9]{1,15}(?:\\.[0-9]{1,20})?)";
  private static final String AMOUNT =
      NUMBER + " ?(ns|[uµμ]s|ms|msecs?|milliseconds?|s|secs?|seconds?|ミリ秒|秒)(?![A-Za-z0-9/])";
  private static final Pattern ONLY_NUMBER = Pattern.compile(NUMBER);
  private static final LineSearch WITH_UNIT = new LineSearch("(?<![^ =(:|])" + AMOUNT);
  private static final LineSearch DIGIT_AND_UNIT = new LineSearch("[0-9] ?[nuµμmsミ秒]");
  private static final LineSearch TOOK =
      new LineSearch(
          "(?i)(?:(?:\\bin|took|taken|duration|elapsed|latency|[ _]time)[:= ]{1,3}|\\(|時間[:：= ]{0,3})"
              + AMOUNT);
  private static final LineSearch PLANNED =
      new LineSearch("(?i)retry|again|\\bnext\\b|\\bwill\\b|sleep|expir|schedul|ing in ");

  private static final LineSearch NGINX =
      new LineSearch("(?: |\\brt=|request_time=)([0-9]{1,5}\\.[0-9]{3,6})(?= |$)");
  private static final LineSearch HAPROXY_OR_ENVOY =
      new LineSearch(
          "/\\+?([0-9]{1,9}) [0-9]{3} \\+?[0-9]|\"\" [0-9]{3} [-A-Z,]{1,20} (?:\\S{1,80} \\S{1,80} \"\" )?[0-9]{1,12} [0-9]{1,12} ([0-9]{1,9}) ");
  private static final Pattern FIELD =
      Pattern.compile(
          "(?:[\\w.]{0,40}[._])?(?:duration|latency|elapsed|took|(?:response|request|query|processing|execution|elapsed|total)_?time)_?(ns|us|ms|millis|milliseconds|s|secs?|seconds)?");
  private static final LineSearch FIELD_WORDS =
      new LineSearch("duration|latency|elapsed|took|[_e]time");

  private LoggedDurations() {}

  /** The longest that the fields name, since the others are parts of it. */
  static OptionalDouble inFields(Map<String, String> fields) {
    OptionalDouble longest = OptionalDouble.empty();
    for (Map.Entry<String, String> field : fields.entrySet()) {
      if (FIELD_WORDS.isIn(field.getKey())) {
        OptionalDouble one = ofField(field.getKey(), field.getValue(), fields);
        longest = one.orElse(-1) > longest.orElse(-1) ? one : longest;
      }
    }
    return longest;
  }

  private static OptionalDouble ofField(String key, String value, Map<String, String> fields) {
    Matcher name = FIELD.matcher(key);
    if (!name.matches()) {
      return OptionalDouble.empty();
    }
    if (!ONLY_NUMBER.matcher(value).matches()) {
      return first(WITH_UNIT, value);
    }
    String unit = Objects.requireNonNullElseGet(name.group(1), () -> usualUnit(key, fields));
    return unit.isEmpty() ? OptionalDouble.empty() : seconds(value, unit);
  }

  /** That of nginx, pino, the Elastic Common Schema, Traefik, Caddy or Envoy; else empty. */
  private static String usualUnit(String key, Map<String, String> fields) {
    return switch (key) {
      case "request_time", "upstream_response_time" -> "s";
      case "responsetime" -> "ms";
      case "event.duration" -> "ns";
      case "duration" -> {
        if (fields.containsKey("downstreamstatus")) {
          yield "ns";
        }
        if (fields.containsKey("request.proto")) {
          yield "s";
        }
        yield fields.containsKey("response_flags") ? "ms" : "";
      }
      default -> "";
    };
  }

  /** Quoted parts are skipped, because the client chooses them. */
  static OptionalDouble inAccessLine(String line) {
    String own = withEmptyQuotes(line);
    OptionalDouble withUnit = first(WITH_UNIT, own);
    if (withUnit.isPresent()) {
      return withUnit;
    }
    Optional<MatchResult> timers = HAPROXY_OR_ENVOY.first(own);
    if (timers.isPresent()) {
      return seconds(timers.get().group(timers.get().start(1) < 0 ? 2 : 1), "ms");
    }
    Optional<MatchResult> bare = NGINX.first(own);
    // PHP-FPM writes milliseconds in the same form, but no protocol.
    return bare.isPresent() && line.contains(" HTTP/")
        ? seconds(bare.get().group(1), "s")
        : OptionalDouble.empty();
  }

  private static String withEmptyQuotes(String line) {
    StringBuilder kept = new StringBuilder(line.length());
    int from = 0;
    while (true) {
      int opening = line.indexOf('"', from);
      int closing = opening < 0 ? -1 : line.indexOf('"', opening + 1);
      if (closing < 0) {
        return kept.append(line, from, line.length()).toString();
      }
      kept.append(line, from, opening + 1).append('"');
      from = closing + 1;
    }
  }

  static OptionalDouble inMessage(String message) {
    if (!DIGIT_AND_UNIT.isIn(message)) {
      return OptionalDouble.empty();
    }
    OptionalDouble took = first(TOOK, message);
    return took.isPresent() && PLANNED.isIn(message) ? OptionalDouble.empty() : took;
  }

  private static OptionalDouble first(LineSearch form, String text) {
    Optional<MatchResult> found = form.first(text);
    return found.isPresent()
        ? seconds(found.get().group(1), found.get().group(2))
        : OptionalDouble.empty();
  }

  private static OptionalDouble seconds(String number, String unit) {
    double perSecond =
        switch (Character.toLowerCase(unit.charAt(0))) {
          case 'n' -> 1e9;
          case 'u', 'µ', 'μ' -> 1e6;
          case 'm', 'ミ' -> 1e3;
          default -> 1;
        };
    return OptionalDouble.of(Double.parseDouble(number) / perSecond);
  }
}
