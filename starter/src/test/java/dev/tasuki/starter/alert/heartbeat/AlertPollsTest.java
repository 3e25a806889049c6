package dev.tasuki.starter.alert.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.ListedAlerts;
import dev.tasuki.protocol.doctor.PollReport;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AlertPollsTest {
  private static final String SETTINGS =
      """
      clusters: { prod-a: { in-cluster: true, environment: production } }
      alerts:
        main: { source: alertmanager, tokens: [env:TOKEN], targets: [prod-a], poll: { cluster: prod-a } }
        posted: { source: alertmanager, tokens: [env:TOKEN], targets: [prod-a] }
      """;

  private Instant now = Instant.parse("2026-11-22T03:00:00Z");
  private SharedStore store;
  private AlertPolls polls;

  @BeforeEach
  void expect(@TempDir Path folder) throws IOException {
    TasukiConfiguration configuration =
        ConfigurationReader.read(
                Files.writeString(folder.resolve("tasuki.yml"), SETTINGS), new TreeMap<>())
            .configuration()
            .orElseThrow();
    store = new PayloadFolder(folder);
    polls = new AlertPolls(configuration::alerts, Optional.of(store), () -> now);
    polls.look();
  }

  private List<String> after(Duration time) {
    now = now.plus(time);
    polls.look();
    return polls.unread().stream().map(Text::english).toList();
  }

  @Test
  void whatAWorkerCannotReadIsSaidUntilItCan() throws IOException {
    new PollReport(now, Optional.of(Text.of("poll.none", "prod-a"))).write(store, "main");
    assertThat(after(Duration.ZERO))
        .singleElement()
        .asString()
        .startsWith("no Alertmanager was found in the cluster prod-a");
    assertThat(polls.unread().getFirst().in(Locale.JAPANESE)).contains("見つかりません");
    assertThat(polls.problems()).extracting(Diagnosis::part).containsExactly("alerts.main.poll");

    new PollReport(now, Optional.empty()).write(store, "main");
    assertThat(after(Duration.ofMinutes(2))).isEmpty();
  }

  @Test
  void aWorkerThatNeverReportsOrStopsIsMissed() throws IOException {
    assertThat(after(Duration.ofMinutes(2))).isEmpty();
    assertThat(after(Duration.ofMinutes(1)))
        .singleElement()
        .asString()
        .startsWith("no worker has read");

    new PollReport(now, Optional.empty()).write(store, "main");
    assertThat(after(Duration.ZERO)).isEmpty();
    assertThat(after(Duration.ofMinutes(3)))
        .singleElement()
        .asString()
        .startsWith("no worker has read");
  }

  @Test
  void theAlertsThatAWorkerSawEndAreKnown() throws IOException {
    new ListedAlerts("monitoring/alertmanager:9093", List.of("firing"), List.of("over"))
        .write(store, "main");
    polls.look();
    assertThat(polls.ended()).containsExactly("over");
  }
}
