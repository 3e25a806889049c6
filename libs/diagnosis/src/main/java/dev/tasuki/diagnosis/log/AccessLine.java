package dev.tasuki.diagnosis.log;

import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A request, as an access log has it.
 *
 * @param route its method and path, with {@code *} for what looks like an id
 * @param probe the kubelet or a load balancer has sent it
 * @param client its sender's address; empty if the line has none
 */
record AccessLine(String route, int status, boolean probe, String client) {
  private static final LineSearch CLIENT =
      new LineSearch(
          "(?<![\\w.])[0-9]{1,3}(?:\\.[0-9]{1,3}){3}|^[0-9a-f]{0,4}(?::[0-9a-f]{0,4}){3,7}(?= |$)");

  private static final String REQUEST =
      "(?<method>GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS) {1,9}\"?(?:https?://[^/ ]{1,300})?(?<path>/[^ \"]{0,2000})";
  private static final String STATUS = "(?<status>[1-5][0-9]{2}|0)(?![\\w.])";
  private static final LineSearch METHOD =
      new LineSearch("(?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS) {1,9}\"?(?:/|http)");

  /** Formats in which the status follows the request. Matching starts at the HTTP method. */
  private static final List<Pattern> STATUS_BEHIND =
      Stream.of(
              // nginx, Apache, gunicorn, uvicorn, Envoy, Traefik, PHP-FPM, morgan
              REQUEST + "(?: HTTP/[0-9.]{1,3})?\"? (?:- )?" + STATUS,
              // chi, Gitea, and lines that programs write themselves
              REQUEST
                  + "(?: HTTP/[0-9.]{1,3})?\"? (?:from \\S{1,60} -|for \\S{1,60},|[-=]>|(?:- )?[Ss]tatus[=:]) ?"
                  + STATUS,
              // uWSGI
              REQUEST + " => generated .{1,80}?\\(HTTP/[0-9.]{1,3} " + STATUS)
          .map(Pattern::compile)
          .toList();

  private static final Pattern ONLY_REQUEST = Pattern.compile(REQUEST);

  /** After the timers of HAProxy or the result of Squid, or between the bars of Gin. */
  private static final Pattern STATUS_BEFORE =
      Pattern.compile(
          "(?:/\\+?-?[0-9]{1,9} (?=[0-9]{3} \\+?[0-9]{1,12} )| TCP_[A-Z_]{1,40}/|\\| )" + STATUS);

  private static final Pattern HEALTH =
      Pattern.compile(
          "/(?:[-\\w/]{0,60}/)?_?(?:healthz?|health[-_]?check|readyz?|readiness|livez?|liveness|ping|metrics)(?:/[a-z]{1,20})?/?");
  private static final int SEGMENTS = 5;
  private static final int LONGEST_WORD = 24;

  /** Absent if the line is of no access log. */
  static Optional<AccessLine> in(String line) {
    int start = METHOD.first(line).map(MatchResult::start).orElse(-1);
    if (start < 0 || !(line.contains(" /") || line.contains("\"/") || line.contains(" http"))) {
      return Optional.empty();
    }
    for (Pattern form : STATUS_BEHIND) {
      Matcher found = form.matcher(line).region(start, line.length());
      if (found.lookingAt()) {
        return Optional.of(of(found, found.group("status"), line));
      }
    }
    Matcher request = ONLY_REQUEST.matcher(line).region(start, line.length());
    Matcher status = STATUS_BEFORE.matcher(line).region(0, start);
    if (request.lookingAt() && status.find()) {
      return Optional.of(of(request, status.group("status"), line));
    }
    return Optional.empty();
  }

  private static AccessLine of(MatchResult request, String status, String line) {
    String sender = line.substring(0, request.start());
    return of(
        request.group("method"), request.group("path"), Integer.parseInt(status), line, sender);
  }

  /**
   * Of a request.
   *
   * @param agent text that has its user agent
   * @param sender text that has its client's address
   */
  static AccessLine of(String method, String target, int status, String agent, String sender) {
    int query = target.indexOf('?');
    String path = query < 0 ? target : target.substring(0, query);
    boolean probe =
        agent.contains("kube-probe/")
            || agent.contains("ELB-HealthChecker")
            || HEALTH.matcher(path).matches();

    return new AccessLine(
        (method + " " + withoutIds(path)).strip(),
        status,
        probe,
        CLIENT.first(sender).map(MatchResult::group).orElse(""));
  }

  private static String withoutIds(String path) {
    StringJoiner route = new StringJoiner("/");
    String[] segments = path.split("/", SEGMENTS + 2);
    for (int i = 0; i < segments.length; i++) {
      route.add(i > SEGMENTS || isId(segments[i]) ? "*" : segments[i]);
    }
    return route.toString();
  }

  /** A version such as v2 is not an id. */
  private static boolean isId(String segment) {
    if (segment.length() == 2 && segment.charAt(0) == 'v') {
      return false;
    }
    for (int at = 0; at < segment.length(); at++) {
      char letter = segment.charAt(at);
      if (Character.isDigit(letter) || letter == '@' || letter == '%') {
        return true;
      }
    }
    return segment.length() > LONGEST_WORD;
  }
}
