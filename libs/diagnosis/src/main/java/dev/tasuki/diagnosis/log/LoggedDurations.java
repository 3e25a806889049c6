package dev.tasuki.diagnosis.log;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads how many seconds something took. A number whose unit is not known is left out. */
final class LoggedDurations {
  private static final String NUMBER = "([0-9]{1,15}(?:\\.[0-9]{1,20})?)";
  private static final String AMOUNT =
      NUMBER + " ?(ns|[uµμ]s|ms|msecs?|milliseconds?|s|secs?|seconds?|ミリ秒|秒)(?![A-Za-z0-9/])";
  private static final Pattern ONLY_NUMBER = Pattern.compile(NUMBER);
  private static final Pattern WITH_UNIT = Pattern.compile("(?<![^ =(:|])" + AMOUNT);
  private static final Pattern TOOK =
      Pattern.compile(
          "(?i)(?:(?:\\bin|took|taken|duration|elapsed|latency|[ _]time)[:= ]{1,3}|\\(|時間[:：= ]{0,3})"
              + AMOUNT);
  private static final Pattern PLANNED =
      Pattern.compile("(?i)retry|again|\\bnext\\b|\\bwill\\b|sleep|expir|schedul|ing in ");
  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");
  private static final Pattern NGINX =
      Pattern.compile("(?: |\\brt=|request_time=)([0-9]{1,5}\\.[0-9]{3,6})(?= |$)");
  private static final Pattern HAPROXY_OR_ENVOY =
      Pattern.compile(
          "/\\+?([0-9]{1,9}) [0-9]{3} \\+?[0-9]|\"\" [0-9]{3} [-A-Z,]{1,20} (?:\\S{1,80} \\S{1,80} \"\" )?[0-9]{1,12} [0-9]{1,12} ([0-9]{1,9}) ");
  private static final Pattern FIELD =
      Pattern.compile(
          "(?:[\\w.]{0,40}[._])?(?:duration|latency|elapsed|took|(?:response|request|query|processing|execution|elapsed|total)_?time)_?(ns|us|ms|millis|milliseconds|s|secs?|seconds)?");
  private static final List<String> FIELD_WORDS =
      List.of("duration", "latency", "elapsed", "took", "_time", "etime");

  private LoggedDurations() {}

  /** The longest that the fields name, since the others are parts of it. */
  static OptionalDouble inFields(Map<String, String> fields) {
    OptionalDouble longest = OptionalDouble.empty();
    for (Map.Entry<String, String> field : fields.entrySet()) {
      if (mayBeADuration(field.getKey())) {
        OptionalDouble one = ofField(field.getKey(), field.getValue(), fields);
        longest = one.orElse(-1) > longest.orElse(-1) ? one : longest;
      }
    }
    return longest;
  }

  private static boolean mayBeADuration(String key) {
    for (String word : FIELD_WORDS) {
      if (key.contains(word)) {
        return true;
      }
    }
    return false;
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
    String own = QUOTED.matcher(line).replaceAll("\"\"");
    OptionalDouble withUnit = first(WITH_UNIT, own);
    if (withUnit.isPresent()) {
      return withUnit;
    }
    Matcher timers = HAPROXY_OR_ENVOY.matcher(own);
    if (timers.find()) {
      return seconds(timers.group(timers.start(1) < 0 ? 2 : 1), "ms");
    }
    Matcher bare = NGINX.matcher(own);
    // PHP-FPM writes milliseconds in the same form, but no protocol.
    return line.contains(" HTTP/") && bare.find()
        ? seconds(bare.group(1), "s")
        : OptionalDouble.empty();
  }

  static OptionalDouble inMessage(String message) {
    OptionalDouble took = first(TOOK, message);
    return took.isPresent() && PLANNED.matcher(message).find() ? OptionalDouble.empty() : took;
  }

  /** Spares most lines a search that would take longer than all else that is done with them. */
  private static boolean mayHaveAnAmount(String text) {
    for (int at = 1; at < text.length(); at++) {
      if (Character.isDigit(text.charAt(at - 1))) {
        int unit = text.charAt(at) == ' ' && at + 1 < text.length() ? at + 1 : at;
        if ("nuµμmsミ秒".indexOf(text.charAt(unit)) >= 0) {
          return true;
        }
      }
    }
    return false;
  }

  private static OptionalDouble first(Pattern form, String text) {
    if (!mayHaveAnAmount(text)) {
      return OptionalDouble.empty();
    }
    Matcher found = form.matcher(text);
    return found.find() ? seconds(found.group(1), found.group(2)) : OptionalDouble.empty();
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
