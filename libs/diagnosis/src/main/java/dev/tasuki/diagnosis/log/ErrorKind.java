package dev.tasuki.diagnosis.log;

import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.errors.KnownError;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a call has failed, in the words of common runtimes and proxies. The first that fits counts.
 */
public enum ErrorKind {
  NAME(
      "名前解決|ホストが見つかりません|no such host|bad address|unknownhost|unresolvedaddress|enotfound|eai_again|name or service not known|name resolution|could not resolve|can't resolve|can't find \\S+:|could not be resolved|could not translate host|host not found|nxdomain|servfail|nodename nor servname|server misbehaving|produced zero addresses|dns resolution failed|failed to resolve|unable to resolve host|name does not resolve|no address associated with|gaierror|getaddrinfo.{0,80}fail|failed to lookup address|hostname lookup fail|unknown (mysql )?server host|resolving timed out|no servers could be reached|lookup \\S+( on \\S+)?: .{0,80}(timeout|refused)"),
  REFUSED(
      "接続を?拒否|接続が拒否|接続できません|connection refused|econnrefused|connectionrefused|could(n't| not) connect|no healthy upstream|no live upstreams|upstream connect error|connect[ _]error:[ _]111|failed to connect to all addresses|no route to host|ehostunreach|network is unreachable|connection reset|econnreset"),
  TIMEOUT(
      "タイムアウト|timed out|i/o timeout|etimedout|deadline[ _]?exceeded|timeout(exception|error| exceeded| expired| after | a?waiting | while | calling | connecting )|(request|read|upstream) timeout(?! ?[=:] ?[0-9]| is | set )|connect(ion)? ?timeout"),
  CREDENTIALS(
      "認証に失敗|not authori[sz]ed(?! to )|unauthori[sz]ed|(bad|wrong|incorrect) (user ?name or )?(password|credentials)|login failed|authentication failure|unauthenticated|authentication failed|auth failed|access denied for user|wrongpass|noauth|invalid (password|credentials|api[ _]?key)|credentials (are )?invalid|authenticationerror|(status|code|error|http\\S{0,4})\\W{1,3}401\\b"),
  FORBIDDEN(
      "forbidden|permission_?denied|rbac: access denied|(status|code|error|http\\S{0,4})\\W{1,3}403\\b"),
  TLS("x509:|certificate (has expired|verify failed)|sslhandshake|cert_has_expired|pkix path"),
  ANSWER(
      "bad gateway|service unavailable|gateway time-?out|internal server error|code = (unavailable|internal|unimplemented)|(status|code|error|http\\S{0,4})\\W{1,3}5\\d\\d\\b"),
  OTHER(
      "\\b(error|fatal|panic|crit|critical|emerg|severe|traceback)\\b(?![\"']?[=:] ?(null|nil|<nil>|false|0\\b|\"\"))|\\w(exception|error):|失敗|エラー|例外|できません"
          + "|(?<!\\b(?:0|no) )\\b(?:failed|failure|cannot|can't|could not|couldn't|unable to|refused|rejected|denied|unreachable|unavailable)\\b(?!\"?[=:] ?(?:0|false)\\b)");

  private final String words;

  ErrorKind(String words) {
    this.words = words;
  }

  /**
   * Absent if the line is no error. A line of the level INFO is one only if its row names a cause.
   *
   * @param known its row in the table
   */
  public static Optional<ErrorKind> of(LogLevel level, String line, Optional<KnownError> known) {
    if (level == LogLevel.INFO && known.filter(KnownError::namesACause).isEmpty()) {
      return Optional.empty();
    }
    AtFault fault = known.map(KnownError::fault).orElse(AtFault.PROGRAM);
    if (fault == AtFault.NORMAL) {
      return Optional.empty();
    }
    if (fault == AtFault.CREDENTIALS || fault == AtFault.CERTIFICATE) {
      return Optional.of(fault == AtFault.CREDENTIALS ? CREDENTIALS : TLS);
    }
    String lowerCase = line.toLowerCase(Locale.ROOT);
    for (Map.Entry<ErrorKind, LineSearch> kind : Compiled.ALL.entrySet()) {
      if (kind.getValue().isIn(lowerCase)) {
        return Optional.of(kind.getKey());
      }
    }
    return level == LogLevel.ERROR || isOfAnExhaustedPool(line) || known.isPresent()
        ? Optional.of(OTHER)
        : Optional.empty();
  }

  /** Whether a line says that a pool of connections, threads or workers had none to give. */
  public static boolean isOfAnExhaustedPool(String line) {
    return Compiled.POOL.isIn(line);
  }

  /** The request did not reach a program that could answer it. */
  public boolean unanswered() {
    return this == NAME || this == REFUSED || this == TIMEOUT;
  }

  private static final class Compiled {
    static final LineSearch POOL =
        new LineSearch(
            "(?i)pool.{0,40}(?<!nearly |almost |not )(?:exhaust|starv|depleted)|exhausted.{0,30}pool|pool (?:is empty|limit.{0,40}reached)|pooltimeout|no (?:free|available|idle) (?:connection|worker|thread)s?\\b.{0,40}pool|(?:timeout|timed out|could not|cannot|unable to|failed to).{0,40}(?:acquir|obtain|get|wait|fetch|borrow).{0,40}(?:from|in) (?:the )?(?:\\w{1,20} )?pool|プール.{0,20}枯渇");

    static final SortedMap<ErrorKind, LineSearch> ALL =
        new TreeMap<>(
            Stream.of(values())
                .collect(Collectors.toMap(kind -> kind, kind -> new LineSearch(kind.words))));
  }
}
