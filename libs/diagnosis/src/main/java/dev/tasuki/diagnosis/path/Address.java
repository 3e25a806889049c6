package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.log.LineSearch;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A host with a port.
 *
 * @param port 0 if none is given
 */
public record Address(String host, int port) {
  private static final String HOST = "(?<host>[a-z0-9][-a-z0-9.]{0,252})";
  private static final String PORT = "(?<port>[0-9]{2,5})\\b(?!\\.[0-9])";
  private static final String MAYBE_PORT = "(?::" + PORT + ")?";

  /** What stands between a name and its value, in a log, a file or a command line. */
  private static final String IS = "[\"']?(?: {0,20}(?:=>|[=:]) {0,20}| {1,20})[\"']?";

  private static final Pattern IP = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
  private static final Pattern CLUSTER_DOMAIN = Pattern.compile("\\.svc(\\..*)?$");
  private static final Pattern NO_HOST =
      Pattern.compile(
          "[-0-9.t]*|.*\\.(go|java|py|js|ts|rb|rs|cs|cc|c|php|kt|scala|lua|conf|ya?ml)");
  private static final List<LineSearch> FORMS =
      Stream.of(
              "://(?:[^/@\\s]{0,200}@|/)?" + HOST + MAYBE_PORT,
              "(?:host(?:name)?|server|addr(?:ess)?|(?<!\\S)-h)"
                  + IS
                  + HOST
                  + "[\"']?[\\s,;]{1,40}[\"']?(?:[-\\w.]{0,40}(?<![a-z])port|-p)"
                  + IS
                  + PORT,
              "outbound\\|" + PORT + "\\|[^|]{0,63}\\|" + HOST,
              "(?:connect to|server at) \"?" + HOST + "\"?(?: \\([0-9.]+\\),)? port " + PORT,
              "(?:lookup(?: -\\S+)?|enotfound|eai_again|unknownhostexception:|resolve host:|resolve|can't find|bad address|host name|in upstream|resolution failed for)(?: (?:host ?name|host|name|address|fail(?:ure|ed)|for|of):?)* [\"']?"
                  + HOST
                  + MAYBE_PORT,
              "(?<![-\\w.$])" + HOST + "(?:/[0-9.]{7,15}|/<unresolved>)?:" + PORT,
              "\\((?<host>[0-9.]{7,15})" + MAYBE_PORT + "\\)",
              "(?<![-\\w.])(?<host>[-a-z0-9]{1,63}\\.[-a-z0-9]{1,63}\\.svc)\\b" + MAYBE_PORT)
          .map(LineSearch::new)
          .toList();

  /** Those that a text names in a form that leaves no doubt, the most explicit first. */
  public static List<Address> in(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    return FORMS.stream()
        .flatMap(form -> form.all(lower).stream())
        .map(match ->
            new Address(
                match.group("host").replaceAll("\\.$", ""),
                match.group("port") == null ? 0 : Integer.parseInt(match.group("port"))))
        .filter(one -> one.isIp() || !NO_HOST.matcher(one.host()).matches())
        .distinct()
        .toList();
  }

  public boolean isIp() {
    return host.contains(".") && IP.matcher(host).matches();
  }

  public boolean isLocal() {
    return host.equals("localhost") || host.startsWith("127.");
  }

  /** The name of the Service that it would be. */
  public String service() {
    List<String> labels = labels();
    return labels.get(Math.max(0, labels.size() - 2));
  }

  /** The namespace of that Service, for a caller in this one. */
  public String namespace(String callers) {
    return labels().size() > 1 ? labels().getLast() : callers;
  }

  /** Only the cluster's DNS could know it. {@code api.shop} may be a public name too. */
  public boolean surelyInCluster() {
    return !isIp() && !isLocal() && (!host.contains(".") || host.matches(".*\\.svc(\\..*)?"));
  }

  public boolean maybeInCluster() {
    return surelyInCluster()
        || (!isIp()
            && labels().size() == 2
            && !host.matches(".*\\.(com|net|org|io|jp|dev|local|internal)"));
  }

  private List<String> labels() {
    if (!host.contains(".")) {
      return List.of(host);
    }
    return List.of(CLUSTER_DOMAIN.matcher(host).replaceFirst("").split("\\.", -1));
  }

  @Override
  public String toString() {
    return port == 0 ? host : host + ":" + port;
  }
}
