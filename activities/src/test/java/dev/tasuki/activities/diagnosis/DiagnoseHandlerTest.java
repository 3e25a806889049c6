package dev.tasuki.activities.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.FaultOrigin;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** On snapshots that real kubelets gave, with one read that got no answer. */
final class DiagnoseHandlerTest {
  private static final Path RECORDED =
      Path.of("../libs/diagnosis/src/test/resources/faults/recorded");

  @Test
  void noCauseAfterATimeoutIsTriedAgainAndReportedAtTheThirdAttempt() throws IOException {
    Snapshot snapshot = lacking("cordoned.healthy", Unread.Why.SLOW);
    assertThatThrownBy(
            () -> DiagnoseHandler.judge(snapshot, List.of(), 2, (_, _) -> FaultOrigin.UNKNOWN))
        .hasFieldOrPropertyWithValue("error", RunbookError.TARGET_TRANSIENT)
        .hasMessageContaining("shop/Role")
        .hasMessageContaining("timed out");
    assertThat(
            Json.write(
                DiagnoseHandler.judge(snapshot, List.of(), 3, (_, _) -> FaultOrigin.UNKNOWN)))
        .contains("shop/Role");
  }

  @Test
  void aCauseThatWasFoundDoesNotWaitForAnotherAttempt() throws IOException {
    assertThat(
            DiagnoseHandler.judge(
                    lacking("cordoned.broken", Unread.Why.SLOW),
                    List.of(),
                    1,
                    (_, _) -> FaultOrigin.UNKNOWN)
                .causes())
        .isNotEmpty();
  }

  @Test
  void aDeniedReadIsNotTriedAgain() throws IOException {
    assertThat(
            DiagnoseHandler.judge(
                    lacking("cordoned.healthy", Unread.Why.DENIED),
                    List.of(),
                    1,
                    (_, _) -> FaultOrigin.UNKNOWN)
                .causes())
        .isEmpty();
  }

  @Test
  void onlyALongerAttemptReadsForLonger() {
    assertThat(DiagnoseHandler.extraTime(Duration.ofSeconds(19))).isZero();
    assertThat(DiagnoseHandler.extraTime(Duration.ofSeconds(60))).hasSeconds(20);
  }

  private static Snapshot lacking(String recording, Unread.Why why) throws IOException {
    try (InputStream in =
        new GZIPInputStream(Files.newInputStream(RECORDED.resolve(recording + ".json.gz")))) {
      Snapshot whole = Json.mapper().readValue(in, Snapshot.class);
      List<Unread> unread = List.of(new Unread("shop/Role", why, ""));
      return new Snapshot(
          whole.at(), whole.asked(), whole.objects(), whole.logs(), whole.answered(), unread);
    }
  }
}
