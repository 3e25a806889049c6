package dev.tasuki.diagnosis.log;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads JSON and logfmt by the field names of common logging libraries and proxies. The first name
 * that a line has counts.
 */
final class StructuredLines {
  private static final List<String> LEVEL =
      List.of(
          "level",
          "severity",
          "lvl",
          "levelname",
          "log.level",
          "level_name",
          "loglevel",
          "severity_text",
          "error_severity",
          "@l",
          "@level",
          "s",
          "レベル");
  private static final List<String> MESSAGE =
      List.of("msg", "message", "event", "@m", "@mt", "@message", "log", "body", "メッセージ");
  private static final List<String> ERROR_TYPE =
      List.of(
          "err.type",
          "error.type",
          "error.kind",
          "error.name",
          "exception.type",
          "exception.class",
          "exception.exception_class",
          "thrown.name");
  private static final List<String> ERROR =
      List.of(
          "err.message",
          "error.message",
          "exception.message",
          "exception.exception_message",
          "thrown.message",
          "context.exception.message",
          "err",
          "error",
          "error_message",
          "attr.error.errmsg",
          "attr.error",
          "cause",
          "エラー");
  private static final List<String> TRACE =
      List.of(
          "stack_trace",
          "stacktrace",
          "error.stack_trace",
          "exception.stacktrace",
          "exc_info",
          "exception",
          "traceback",
          "@x",
          "err.stack",
          "error.stack",
          "stack");

  /** These say where a call went, or by which code it failed. */
  private static final List<String> DETAILS =
      List.of(
          "code",
          "err.code",
          "error.code",
          "err.detail",
          "error.detail",
          "error.details",
          "errno",
          "sqlstate",
          "state_code",
          "reason",
          "addr",
          "address",
          "endpoint",
          "url",
          "target",
          "upstream",
          "upstream_addr",
          "upstream_cluster",
          "response_flags");

  private static final List<String> METHOD =
      List.of(
          "method",
          "req.method",
          "request.method",
          "request_method",
          "requestmethod",
          "http.method",
          "http_method",
          "http.req.method",
          "http.request.method",
          "httprequest.requestmethod");
  private static final List<String> PATH =
      List.of(
          "path",
          "uri",
          "route",
          "req.url",
          "req.path",
          "request.uri",
          "request.path",
          "request_uri",
          "request_path",
          "requestpath",
          "http.path",
          "http.target",
          "http.req.path",
          "url.path",
          "httprequest.requesturl",
          "url");
  private static final List<String> STATUS =
      List.of(
          "status",
          "status_code",
          "statuscode",
          "res.statuscode",
          "response.status",
          "response_code",
          "downstreamstatus",
          "http.status",
          "http_status",
          "http.status_code",
          "http.resp.status",
          "http.response.status_code",
          "httprequest.status",
          "code");
  private static final List<String> AGENT =
      List.of(
          "user_agent",
          "http_user_agent",
          "useragent",
          "req.headers.user-agent",
          "request.headers.user-agent",
          "request_user-agent",
          "user-agent",
          "user_agent.original");
  private static final List<String> CLIENT =
      List.of(
          "client_ip",
          "clientip",
          "request.client_ip",
          "request.remote_ip",
          "clienthost",
          "remote_addr",
          "remote_ip",
          "req.remoteaddress",
          "client.ip",
          "downstream_remote_address",
          "httprequest.remoteip",
          "client",
          "ip");

  /** A message of only these words says no more than that a request was answered. */
  private static final Pattern ONLY_A_REQUEST =
      Pattern.compile(
          "(?i)(?:[\\p{Punct}\\s0-9]|(?:https?|log|access|requests?|response|incoming|handled|completed?|finished|served|processed|sent|done|errored|failed|with|status|code|internal|server|error|err|warn|wrn)(?![a-z]))*+");

  private static final Pattern HTTP_STATUS = Pattern.compile("[1-5][0-9]{2}");

  private StructuredLines() {}

  /** Absent if the line is not structured, or has no field that is known. */
  static Optional<ParsedLine> parse(String line) {
    Map<String, String> fields = LineFields.of(line);
    if (fields.isEmpty()) {
      return Optional.empty();
    }
    LogLevel level = LogLevel.of(first(fields, LEVEL));
    String message = first(fields, MESSAGE);
    String error = errorOf(fields);
    Optional<AccessLine> access = accessOf(fields).or(() -> AccessLine.in(message));
    if (message.isEmpty() && error.isEmpty() && access.isEmpty()) {
      return level == LogLevel.NONE
          ? Optional.empty()
          : Optional.of(new ParsedLine(level, true, line));
    }
    boolean onlyARequest =
        access.isPresent()
            && first(fields, TRACE).isEmpty()
            && saysNoMore(error)
            && (saysNoMore(message) || AccessLine.in(message).isPresent());
    String request =
        access
            .filter(_ -> saysNoMore(message))
            .map(one -> one.route() + " " + one.status())
            .orElse(message);
    OptionalDouble seconds = LoggedDurations.inFields(fields);
    if (seconds.isEmpty()) {
      seconds = LoggedDurations.inMessage(message);
    }
    StringBuilder said = new StringBuilder(joined(request, request.contains(error) ? "" : error));
    if (level != LogLevel.INFO || access.isPresent()) {
      for (String key : DETAILS) {
        if (fields.containsKey(key)) {
          String name = key.substring(key.indexOf('.') + 1);
          said.append(' ').append(name).append('=').append(fields.get(key));
        }
      }
    }
    if (seconds.isPresent() && access.isEmpty() && level != LogLevel.ERROR) {
      said.append(operationOf(fields));
    }
    return Optional.of(
        new ParsedLine(
            onlyARequest ? LogLevel.INFO : level,
            true,
            said.toString(),
            first(fields, TRACE),
            access,
            seconds));
  }

  /**
   * Absent unless fields behind a plain message describe a request that the program has answered.
   */
  static Optional<ParsedLine> requestBehindText(LogLevel level, String line) {
    if (!line.contains("method") || !line.contains("status")) {
      return Optional.empty();
    }
    Map<String, String> fields = LineFields.behindText(line);
    String words = line.split("\\{\"| [\\w.]{1,40}=", 2)[0];
    boolean onlyARequest =
        level == LogLevel.INFO || (saysNoMore(words) && saysNoMore(errorOf(fields)));
    return accessOf(fields)
        .filter(one -> onlyARequest || one.status() < 400 || one.status() >= 500)
        .map(one ->
            new ParsedLine(
                onlyARequest ? LogLevel.INFO : level,
                true,
                onlyARequest
                    ? one.route() + " " + one.status()
                    : joined(words.strip(), errorOf(fields)),
                "",
                Optional.of(one),
                LoggedDurations.inFields(fields)));
  }

  private static boolean saysNoMore(String message) {
    return message.length() < 100 && ONLY_A_REQUEST.matcher(message).matches();
  }

  /** What a line with a duration has timed, since its message is often the same for all. */
  private static String operationOf(Map<String, String> fields) {
    String name = first(fields, List.of("operation", "path", "route", "endpoint", "grpc.method"));
    return name.isEmpty() ? "" : " (" + name.split("\\?", 2)[0] + ")";
  }

  private static String errorOf(Map<String, String> fields) {
    String error = first(fields, ERROR);
    return Set.of("", "false", "nil", "<nil>", "null", "none").contains(error)
        ? ""
        : joined(first(fields, ERROR_TYPE), error);
  }

  private static Optional<AccessLine> accessOf(Map<String, String> fields) {
    String status = first(fields, STATUS);
    // Caddy and Envoy log 0 if the client left before the answer.
    boolean unanswered = status.equals("0") && !first(fields, METHOD).isEmpty();
    if (!unanswered && !HTTP_STATUS.matcher(status).matches()) {
      return Optional.empty();
    }
    // nginx's own variable has method, path and protocol together.
    String[] request = fields.getOrDefault("request", "").split(" ", -1);
    boolean together = request.length == 3;
    String path = together ? request[1] : first(fields, PATH);
    if (path.isEmpty()) {
      path = fields.getOrDefault("endpoint", "");
    }
    return path.startsWith("/")
        ? Optional.of(
            AccessLine.of(
                together ? request[0] : first(fields, METHOD),
                path,
                Integer.parseInt(status),
                first(fields, AGENT),
                first(fields, CLIENT)))
        : Optional.empty();
  }

  private static String first(Map<String, String> fields, List<String> keys) {
    for (String key : keys) {
      String value = fields.get(key);
      if (value != null) {
        return value;
      }
    }
    return "";
  }

  private static String joined(String one, String other) {
    return one.isEmpty() || other.isEmpty() ? one + other : one + ": " + other;
  }
}
