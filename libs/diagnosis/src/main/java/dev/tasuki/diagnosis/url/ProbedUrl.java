package dev.tasuki.diagnosis.url;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a probe has tried. It is only compared with objects, and never resolved or requested.
 *
 * @param port 0 if neither it nor a scheme of HTTP is given
 * @param http whether an Ingress or HTTPRoute may serve it
 */
public record ProbedUrl(String host, int port, String path, boolean http) {
  private static final Pattern PARTS =
      Pattern.compile(
          "(?:(?<scheme>[a-z][a-z0-9+]*)://)?(?:[^/?#]*@)?(?<host>[a-z0-9][-a-z0-9.]*|\\[[0-9a-f:]+])"
              + "(?::(?<port>[0-9]{1,5}))?(?<path>/[^?#]*)?(?:[?#].*)?",
          Pattern.CASE_INSENSITIVE);
  private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

  /** Absent if it is neither a URL nor an address. */
  public static Optional<ProbedUrl> parse(String text) {
    Matcher parts = PARTS.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String scheme = Optional.ofNullable(parts.group("scheme")).orElse("").toLowerCase(Locale.ROOT);
    int usualPort =
        switch (scheme) {
          case "http", "ws" -> 80;
          case "https", "wss" -> 443;
          default -> 0;
        };
    int port = parts.group("port") == null ? usualPort : Integer.parseInt(parts.group("port"));
    Optional<String> path = Optional.ofNullable(parts.group("path"));
    return Optional.of(
        new ProbedUrl(
            parts.group("host").toLowerCase(Locale.ROOT).replaceAll("^\\[|[].]$", ""),
            port,
            path.orElse("/"),
            usualPort != 0
                || port == 80
                || port == 443
                || (scheme.isEmpty() && (port == 0 || path.isPresent()))));
  }

  /** The namespace that the host would be in, if it were a name of the cluster's DNS. */
  public Optional<String> namespace() {
    List<String> name = clusterName();
    return name.size() < 2 ? Optional.empty() : Optional.of(name.getLast());
  }

  /**
   * The labels of the host before {@code .svc} and the cluster's domain; empty if one is invalid.
   */
  List<String> clusterName() {
    List<String> labels = List.of(host.replaceFirst("\\.svc(\\..*)?$", "").split("\\.", -1));
    return labels.size() <= 3 && labels.stream().allMatch(LABEL.asMatchPredicate())
        ? labels
        : List.of();
  }

  boolean isSurelyInCluster() {
    return host.endsWith(".svc") || host.endsWith(".svc.cluster.local");
  }
}
