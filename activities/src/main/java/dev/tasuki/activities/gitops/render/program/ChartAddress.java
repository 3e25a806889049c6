package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import okhttp3.HttpUrl;

/**
 * A chart in a Helm repository or an OCI registry.
 *
 * @param repository with neither a login nor a query
 */
record ChartAddress(HttpUrl repository, boolean inRegistry, String name) {
  private static final String SEGMENT = "[\\w~@+][-\\w.~@+]*";

  static ChartAddress of(String url, String name) throws NotRendered {
    boolean inRegistry = url.startsWith("oci://") || !url.contains("://");
    HttpUrl parsed = HttpUrl.parse(inRegistry ? "https://" + url.replaceFirst("^oci://", "") : url);
    if (parsed == null
        || url.startsWith("@")
        || name.length() > 250
        || !name.matches(SEGMENT + "(/" + SEGMENT + ")*")
        || !segments(parsed).stream().allMatch(segment -> segment.matches(SEGMENT))) {
      throw new NotRendered(Text.of("charts.address", shown(name), shown(url)));
    }
    return new ChartAddress(plain(parsed), inRegistry, name);
  }

  /** Docker Hub is named without the host of its registry. */
  static HttpUrl plain(HttpUrl url) {
    return new HttpUrl.Builder()
        .scheme(url.scheme())
        .host(url.host().equals("docker.io") ? "registry-1.docker.io" : url.host())
        .port(url.port())
        .addPathSegments(String.join("/", segments(url)))
        .build();
  }

  /** The same chart with the scheme that the system has, if it lies below the system's address. */
  Optional<ChartAddress> in(NamedSystem system) {
    HttpUrl declared = plain(HttpUrl.get(system.required("url")));
    List<String> above = segments(declared);
    List<String> own = inRegistry ? pathInRegistry() : segments(repository);
    if (!hostOf(declared).equals(hostOf(repository))
        || own.size() < above.size()
        || !own.subList(0, above.size()).equals(above)) {
      return Optional.empty();
    }
    HttpUrl asked = repository.newBuilder().scheme(declared.scheme()).port(declared.port()).build();
    return Optional.of(new ChartAddress(asked, inRegistry, name));
  }

  List<String> pathInRegistry() {
    return segments(repository.newBuilder().addPathSegments(name).build());
  }

  NotRendered undeclared() {
    return new NotRendered(Text.of("charts.undeclared", name, shown()));
  }

  /** As {@code tasuki.yml} would have the repository. */
  String shown() {
    String url = repository.toString().replaceFirst("/$", "");
    return shown(inRegistry ? url.replaceFirst("^https:", "oci:") : url);
  }

  static String shown(String outside) {
    return OutsideText.line(Masks.over(outside), 200);
  }

  /** With its port, unless that is the usual one. */
  static String hostOf(HttpUrl url) {
    return url.host() + (url.port() == HttpUrl.defaultPort(url.scheme()) ? "" : ":" + url.port());
  }

  private static List<String> segments(HttpUrl url) {
    return url.pathSegments().stream().filter(segment -> !segment.isEmpty()).toList();
  }
}
