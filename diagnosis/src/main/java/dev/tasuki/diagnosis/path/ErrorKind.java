package dev.tasuki.diagnosis.path;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an error line says, in the words of common runtimes and proxies. The first that fits counts.
 */
public enum ErrorKind {
  NAME(
      "no such host|bad address|unknownhost|unresolvedaddress|enotfound|eai_again|name or service not known|name resolution|could not resolve|can't resolve|can't find \\S+:|could not be resolved|could not translate host|host not found|nxdomain|servfail|nodename nor servname|server misbehaving|produced zero addresses|dns resolution failed|failed to resolve|lookup \\S+( on \\S+)?: .{0,80}(timeout|refused)"),
  REFUSED(
      "connection refused|econnrefused|connectionrefused|could(n't| not) connect|no healthy upstream|no live upstreams|upstream connect error|connect[ _]error:[ _]111|failed to connect to all addresses|no route to host|ehostunreach|network is unreachable|connection reset|econnreset"),
  TIMEOUT(
      "timed out|i/o timeout|etimedout|deadline[ _]?exceeded|timeout(exception|error| exceeded| expired)|connect(ion)? ?timeout"),
  CREDENTIALS(
      "unauthori[sz]ed|unauthenticated|authentication failed|auth failed|access denied for user|wrongpass|noauth|invalid (password|credentials)|(status|code|error|http\\S{0,4})\\W{1,3}401\\b"),
  FORBIDDEN(
      "forbidden|permission_?denied|rbac: access denied|(status|code|error|http\\S{0,4})\\W{1,3}403\\b"),
  TLS("x509:|certificate (has expired|verify failed)|sslhandshake|cert_has_expired|pkix path"),
  ANSWER(
      "bad gateway|service unavailable|gateway time-?out|internal server error|code = (unavailable|internal|unimplemented)|(status|code|error|http\\S{0,4})\\W{1,3}5\\d\\d\\b"),
  OTHER(
      "\\b(error|fatal|panic|crit|critical|emerg|severe|traceback)\\b(?![\"']?[=:] ?(null|nil|<nil>|false|0\\b|\"\"))|\\w(exception|error):|^[ef]\\d{4} |address already in use|no space left on device|too many open files|read-only file system");

  /** A line of these levels is no error, whatever words it has. */
  private static final Pattern CALM =
      Pattern.compile(
          "^.{0,40}?\\b(INFO|DEBUG|TRACE)\\b|(?i:(level|severity)\"?[=:] ?\"?(info|debug|trace))|\\[(info|debug|notice)]");

  /** Telemetry that is lost, clients that go away, and a mesh's proxy that reconnects. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "(export|upload|send|flush)(ing)? (\\d+ )?(traces|spans|metrics|telemetry)|(traces|metrics) export:|tls handshake error from|favicon\\.ico|client (prematurely )?closed (the )?connection|clientabortexception|grpc config stream .{0,40}closed|http/[0-9.]{1,3}\" [23]\\d\\d ");

  private static final Pattern DEADLY = Pattern.compile("\\b(fatal|panic)\\b");

  private final String words;

  ErrorKind(String words) {
    this.words = words;
  }

  /** Absent if the line is no error. */
  public static Optional<ErrorKind> of(String line) {
    String lower = line.toLowerCase(Locale.ROOT);
    return CALM.matcher(line).find()
            || (HARMLESS.matcher(lower).find() && !DEADLY.matcher(lower).find())
        ? Optional.empty()
        : Compiled.ALL.entrySet().stream()
            .filter(kind -> kind.getValue().matcher(lower).find())
            .map(Map.Entry::getKey)
            .findFirst();
  }

  /** The request did not reach a program that could answer it. */
  public boolean unanswered() {
    return this == NAME || this == REFUSED || this == TIMEOUT;
  }

  private static final class Compiled {
    static final SortedMap<ErrorKind, Pattern> ALL =
        new TreeMap<>(
            Stream.of(values())
                .collect(Collectors.toMap(kind -> kind, kind -> Pattern.compile(kind.words))));
  }
}
