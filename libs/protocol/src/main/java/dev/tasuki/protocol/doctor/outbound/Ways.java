package dev.tasuki.protocol.doctor.outbound;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Authorities;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.outbound.OutboundSettings;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.ProxyRefusal;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Creates connectivity checks, which report whether a client uses a proxy and whether it reaches
 * its server.
 */
public final class Ways {
  private static final String PROXY = "outbound.proxy";
  private static final String AUTHORITY = "outbound.certificate-authority";
  private static final Duration ANSWER = Duration.ofSeconds(10);

  private final TasukiConfiguration configuration;
  private final Outbound outbound;
  private final Locale language;

  /** Sends a request that changes nothing, with the client that the product uses. */
  @FunctionalInterface
  public interface Knock {
    /** The status of the answer. */
    int send() throws IOException;
  }

  private record Named(String part, Supplier<List<Diagnosis>> finding) implements Checkup {
    @Override
    public List<Diagnosis> look() {
      return finding.get();
    }
  }

  public Ways(TasukiConfiguration configuration, Outbound outbound, Locale language) {
    this.configuration = configuration;
    this.outbound = outbound;
    this.language = language;
  }

  /** Of the settings themselves; none where nothing is set. */
  public List<Checkup> settings() {
    List<Checkup> all = new ArrayList<>();
    if (outbound.choosesProxy()) {
      all.add(new Named(PROXY, () -> List.of(askProxy())));
    }
    outbound
        .settings()
        .certificateAuthority()
        .ifPresent(file -> all.add(new Named(AUTHORITY, () -> List.of(authorities(file)))));
    return all;
  }

  private Diagnosis askProxy() {
    String settings = proxy();
    return refusal()
        .map(refusal ->
            Diagnosis.degraded(
                PROXY,
                Text.of("checkup.outbound.with-way", refusal.text().in(language), settings)
                    .in(language),
                refusal.advice().in(language)))
        .orElseGet(() -> Diagnosis.good(PROXY, settings));
  }

  private Optional<ProxyRefusal> refusal() {
    return ProxiedServers.first(configuration, outbound).flatMap(outbound::askProxy);
  }

  private Diagnosis authorities(Path file) {
    var _ = Authorities.read(file);
    return Diagnosis.good(AUTHORITY, Text.of("checkup.outbound.authority", file).in(language));
  }

  private String proxy() {
    return switch (outbound.settings().proxy()) {
      case OutboundSettings.Unset _, OutboundSettings.Direct _ ->
          Text.of("checkup.outbound.proxy.none").in(language);
      case OutboundSettings.Through through ->
          Text.of(
                  outbound.proxyLogin().isPresent()
                      ? "checkup.outbound.proxy.login"
                      : "checkup.outbound.proxy.open",
                  through.proxy(),
                  through.written() ? "tasuki.yml" : "HTTPS_PROXY")
              .in(language);
      case OutboundSettings.Unusable(String variable) ->
          throw new RunbookException(
              RunbookError.CONFIGURATION_INVALID, Text.of("proxy.unusable", variable));
    };
  }

  /**
   * Wraps a check so that, if a proxy is configured, its first finding and its problems name the
   * route.
   */
  public Checkup shown(Checkup checkup, Supplier<Text> way) {
    return outbound.choosesProxy()
        ? new Named(checkup.part(), () -> withWay(checkup.look(), way))
        : checkup;
  }

  public Checkup shown(Checkup checkup, String url) {
    return shown(checkup, () -> outbound.way(URI.create(url)));
  }

  private List<Diagnosis> withWay(List<Diagnosis> found, Supplier<Text> way) {
    Text route;
    try {
      route = way.get();
    } catch (RunbookException noClient) {
      // The check has met the same, and says so.
      return found;
    }
    // While the proxy lets nothing through, advice about the server behind it would mislead.
    Optional<String> fixOfProxy =
        route.argumentOf("way.proxy", 0).isPresent() && found.stream().anyMatch(Diagnosis::wrong)
            ? refusal().map(refusal -> refusal.advice().in(language))
            : Optional.empty();
    return found.stream()
        .map(one ->
            one.wrong() || one.equals(found.getFirst())
                ? new Diagnosis(
                    one.part(),
                    one.condition(),
                    Text.of("checkup.outbound.with-way", one.text(), route.in(language))
                        .in(language),
                    fixOfProxy.filter(_ -> one.wrong()).or(one::fix),
                    one.timedOut())
                : one)
        .toList();
  }

  /** Asks the server of a URL for its root. The path is left out: it may start something. */
  public Checkup reach(String part, String url) {
    return reach(part, url, () -> head(URI.create(url).resolve("/")));
  }

  /** Only the host of the URL is shown: the rest may hold a secret. */
  public Checkup reach(String part, String url, Knock knock) {
    return new Named(part, () -> List.of(reached(part, URI.create(url), knock)));
  }

  private Diagnosis reached(String part, URI url, Knock knock) {
    String way = outbound.way(url).in(language);
    String cause;
    try {
      int status = knock.send();
      // Outside a tunnel, a proxy's refusal looks like an answer of the server.
      boolean ofProxy =
          status == 403 && url.getScheme().equals("http") && outbound.proxyFor(url).isPresent();
      if (!ofProxy && (status < 500 || status == 501)) {
        return Diagnosis.good(
            part, Text.of("checkup.outbound.reached", url.getAuthority(), way).in(language));
      }
      cause = "HTTP " + status;
    } catch (IOException e) {
      cause = CauseText.of(e).in(language);
    }
    return Diagnosis.degraded(
        part,
        Text.of("checkup.outbound.unreached", url.getAuthority(), way, cause).in(language),
        Text.of(
                outbound.proxyFor(url).isPresent()
                    ? "checkup.outbound.fix.proxy"
                    : "checkup.outbound.fix.direct")
            .in(language));
  }

  private int head(URI url) throws IOException {
    try (HttpClient http = outbound.http(ANSWER)) {
      return http.send(
              HttpRequest.newBuilder(url).timeout(ANSWER).HEAD().build(),
              HttpResponse.BodyHandlers.discarding())
          .statusCode();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }
}
