package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.systems.monitoring.PolledAlertmanager;
import dev.tasuki.configuration.alert.AlertSettings.Poll;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.process.MonitoringServers;
import dev.tasuki.sandbox.tools.NeededTool;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the time intervals that a real Alertmanager publishes, and compares with what it sends. */
final class MutedAlertsIT {
  private static final String SETTINGS =
      """
      route:
        receiver: people
        group_by: ['...']
        group_wait: 0s
        routes:
          - { match: { alertname: old-match }, mute_time_intervals: [always] }
          - { match_re: { alertname: 'old-re.*|x' }, mute_time_intervals: [always] }
          - { matchers: ['{alertname =~ "re\\\\d", alertname != re2, alertname !~ ".*3", absent=""}'], mute_time_intervals: [always] }
          - { matchers: ['alertname="a \\"b\\" $1 夜"'], mute_time_intervals: [past, always] }
          - { matchers: [alertname=over], mute_time_intervals: [past] }
          - { matchers: [alertname=inactive], active_time_intervals: [past] }
          - { matchers: [alertname=active], active_time_intervals: [past, always] }
          - matchers: ['alertname=~"parent|child"']
            mute_time_intervals: [always]
            routes: [{ matchers: [alertname=child] }]
          - { matchers: ['alertname=~"one-route|two-routes"'], mute_time_intervals: [always], continue: true }
          - { matchers: ['alertname=~"two-routes|old-match"'] }
          - { matchers: [alertname=night], mute_time_intervals: [night] }
          - { matchers: [alertname=closing], mute_time_intervals: [closing] }
      mute_time_intervals:
        - { name: past, time_intervals: [{ years: ['2001:2002'] }] }
      time_intervals:
        - { name: always, time_intervals: [{ weekdays: ['Sunday:Saturday'] }] }
        - name: night
          time_intervals:
            - { years: ['2024'], weekdays: ['monday:friday'], location: Asia/Tokyo, times: [{ start_time: '22:00', end_time: '24:00' }, { start_time: '00:00', end_time: '06:00' }] }
        - { name: closing, time_intervals: [{ years: ['2024'], months: ['january:march'], days_of_month: ['-2:-1', '15'] }] }
      receivers: [{ name: people, webhook_configs: [{ url: 'WEBHOOK' }] }]
      """;
  private static final List<String> MUTED =
      List.of("old-match", "old-regex", "re1", "a \"b\" $1 夜", "inactive", "parent", "one-route");
  private static final List<String> SENT =
      List.of(
          "other",
          "xx",
          "re2",
          "re3",
          "re11",
          "over",
          "active",
          "child",
          "two-routes",
          "night",
          "closing");
  private static final int PORT = Ports.free();
  private static final String ADDRESS = "http://127.0.0.1:" + PORT;
  private static final Set<String> RECEIVED = ConcurrentHashMap.newKeySet();

  @AutoClose
  private static final LoopbackHttp PEOPLE =
      LoopbackHttp.start(
          0,
          post -> {
            RECEIVED.add(
                Json.read(post.body().text(), JsonNode.class)
                    .at("/commonLabels/alertname")
                    .asText());
            return Optional.of(LoopbackHttp.Response.text(200, ""));
          });

  @TempDir static Path folder;
  @AutoClose static @Nullable ChildProcess server;

  @BeforeAll
  static void fire() throws IOException, InterruptedException {
    Path program = NeededTool.fetch("Alertmanager", ToolsCache::fetchAlertmanager).get();
    server =
        MonitoringServers.alertmanager(
            program, folder, PORT, SETTINGS.replace("WEBHOOK", PEOPLE.url()));
    String alerts =
        Json.write(
            Stream.concat(MUTED.stream(), SENT.stream())
                .map(name -> Map.of("labels", Map.of("alertname", name)))
                .toList());
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest post =
          HttpRequest.newBuilder(URI.create(ADDRESS + "/api/v2/alerts"))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(alerts))
              .build();
      assertThat(http.send(post, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(200);
    }
  }

  private static List<String> mutedAt(Instant time) {
    PolledAlertmanager.Listing listing =
        new PolledAlertmanager(
                new Poll(
                    "lab",
                    Optional.empty(),
                    Optional.of(ADDRESS),
                    Duration.ofSeconds(15),
                    Optional.empty()),
                () -> {
                  throw new AssertionError("a URL needs no API server");
                },
                Outbound.UNSET)
            .read(time);
    assertThat(listing.warnings()).isEmpty();
    return listing.alerts().stream()
        .filter(alert -> listing.muted().contains(alert.path("fingerprint").asText()))
        .map(alert -> alert.at("/labels/alertname").asText())
        .toList();
  }

  @Test
  void exactlyTheAlertsThatAlertmanagerDoesNotSendAreMuted() {
    assertThat(mutedAt(Instant.now())).containsExactlyInAnyOrderElementsOf(MUTED);

    var _ = Await.until(Duration.ofMinutes(2), () -> RECEIVED.containsAll(SENT));
    assertThat(RECEIVED).containsExactlyInAnyOrderElementsOf(SENT);
  }

  @ParameterizedTest
  @CsvSource({
    "night, 2024-02-05T12:59:59Z, false",
    "night, 2024-02-05T13:00:00Z, true",
    "night, 2024-02-05T14:59:59Z, true",
    "night, 2024-02-05T21:00:00Z, false",
    "night, 2024-02-04T15:00:00Z, true",
    "night, 2024-02-09T15:00:00Z, false",
    "closing, 2024-02-27T23:59:00Z, false",
    "closing, 2024-02-28T00:00:00Z, true",
    "closing, 2024-03-15T00:00:00Z, true",
    "closing, 2024-04-30T00:00:00Z, false"
  })
  void anIntervalBeginsAndEndsInItsOwnZone(String alert, Instant time, boolean muted) {
    assertThat(mutedAt(time).contains(alert)).isEqualTo(muted);
  }
}
