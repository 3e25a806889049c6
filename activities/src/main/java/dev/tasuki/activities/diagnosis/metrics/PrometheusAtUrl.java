package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The Prometheus that a user names with {@code --prometheus URL}. */
final class PrometheusAtUrl {
  private static final String TOKEN = "TASUKI_PROMETHEUS_TOKEN";
  private static final String USER = "TASUKI_PROMETHEUS_USER";

  private PrometheusAtUrl() {}

  static PrometheusApi of(String url, Map<String, String> labels, Map<String, String> environment) {
    PrometheusApi api = PrometheusApi.of(MonitoringApis.NONE, client(url, labels, environment));
    return new PrometheusApi(
        (path, fields) -> {
          try {
            return api.requests().apply(path, fields);
          } catch (SystemFailure failure) {
            throw new SystemFailure(reworded(failure.how()));
          }
        },
        api.labels());
  }

  private static SystemClient client(
      String url, Map<String, String> labels, Map<String, String> environment) {
    SortedMap<String, String> settings = new TreeMap<>(Map.of("url", url));
    labels.forEach((name, value) -> settings.put("labels." + name, value));
    Optional.ofNullable(environment.get(USER)).ifPresent(user -> settings.put("user", user));
    SortedMap<String, SecretReference> secrets = new TreeMap<>();
    if (environment.containsKey(TOKEN)) {
      secrets.put("token", new SecretReference("env:" + TOKEN));
    }
    // A user's own machine is where a forwarded port is.
    Systems systems =
        new Systems(
            new NamedSystems(new TreeMap<>(), true),
            Secrets.of(environment)::find,
            Outbound.of(environment));
    return systems.client(
        new NamedSystem(
            "prometheus", SystemKind.PROMETHEUS, List.of(), settings, secrets, List.of()));
  }

  private static TargetFailure reworded(TargetFailure failure) {
    Text text = reworded(failure.text());
    return switch (failure) {
      case TargetFailure.Refused refused ->
          new TargetFailure.Refused(refused.code(), text, refused.retryAfter());
      case TargetFailure.Unsent _ -> new TargetFailure.Unsent(text);
      case TargetFailure.Unanswered _ -> new TargetFailure.Unanswered(text);
    };
  }

  /** The failures of a system point to tasuki.yml, which this user may not even have. */
  private static Text reworded(Text said) {
    return said.argumentOf("http.away", 1)
        .map(cause -> Text.of("prometheus-url.away", cause))
        .or(() -> said.argumentOf("http.tls", 0).map(_ -> Text.of("prometheus-url.tls")))
        .or(() ->
            said.argumentOf("http.denied", 1)
                .map(answer -> Text.of("prometheus-url.denied", TOKEN, answer)))
        .or(() ->
            Stream.of("http.missing", "http.redirect", "http.unexpected")
                .flatMap(key -> said.argumentOf(key, 1).stream())
                .findFirst()
                .map(answer -> Text.of("prometheus-url.other", answer)))
        .orElse(said);
  }
}
