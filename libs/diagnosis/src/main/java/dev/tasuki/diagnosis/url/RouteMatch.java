package dev.tasuki.diagnosis.url;

import java.util.Comparator;
import java.util.List;

/**
 * How closely one rule of an Ingress or HTTPRoute fits a URL. The host counts before the path.
 *
 * @param host {@link #NONE}, {@link #ANY}, or more for a closer fit
 * @param path likewise
 */
record RouteMatch(int host, int path, List<Backend> backends) {
  static final int NONE = -1;
  static final int ANY = 0;
  private static final int EXACT = Integer.MAX_VALUE;
  private static final Comparator<RouteMatch> CLOSENESS =
      Comparator.comparingInt(RouteMatch::host).thenComparingInt(RouteMatch::path);

  /** The backends of the closest rules. A rule without any, such as a redirect, does not count. */
  static List<Backend> closest(List<RouteMatch> rules) {
    List<RouteMatch> fitting =
        rules.stream()
            .filter(rule -> rule.host != NONE && rule.path != NONE && !rule.backends.isEmpty())
            .sorted(CLOSENESS.reversed())
            .toList();
    return fitting.stream()
        .takeWhile(rule -> CLOSENESS.compare(rule, fitting.getFirst()) == 0)
        .flatMap(rule -> rule.backends.stream())
        .distinct()
        .toList();
  }

  static int ofHost(String wanted, String host) {
    if (wanted.equals(host)) {
      return EXACT;
    }
    return wanted.startsWith("*.") && host.endsWith(wanted.substring(1)) ? wanted.length() : NONE;
  }

  static int ofPath(String type, String wanted, String path) {
    if (type.equals("Exact")) {
      return wanted.equals(path) ? EXACT : NONE;
    }
    boolean fits =
        type.endsWith("Prefix")
            ? (path + "/").startsWith(wanted.endsWith("/") ? wanted : wanted + "/")
            : path.startsWith(literalStart(wanted));
    return fits ? 1 + literalStart(wanted).length() : NONE;
  }

  /**
   * Each controller has its own patterns, so only the text before the first wildcard is compared.
   */
  private static String literalStart(String pattern) {
    return pattern.replaceFirst("^\\^", "").replaceFirst("(\\.[*+]|.[?]|[*+(\\[{$|\\\\]).*", "");
  }
}
