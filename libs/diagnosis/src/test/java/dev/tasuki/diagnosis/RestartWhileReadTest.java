package dev.tasuki.diagnosis;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The pod's status says CrashLoopBackOff, and the kubelet restarts it before its log is read. */
final class RestartWhileReadTest {
  private static final Snapshot RECORDED = Recordings.of("release-crashes.broken");
  private static final Read PRESENT = log(false);
  private static final Read PREVIOUS = log(true);
  private static final List<LogEvent> FATAL = requireNonNull(RECORDED.logs().get(PREVIOUS.key()));
  private static final List<LogEvent> STARTING =
      List.of(Recordings.unparsed(RECORDED.at(), "starting v1"));

  static List<List<LogEvent>> logsOfTheNewRun() {
    return List.of(STARTING, List.of());
  }

  @ParameterizedTest
  @MethodSource("logsOfTheNewRun")
  void theLogOfTheRunThatEndedIsReadAndQuoted(List<LogEvent> present) {
    assertThat(Reads.next(with(Map.of(PRESENT.key(), present), List.of()))).contains(PREVIOUS);
    assertThat(finding(with(Map.of(PRESENT.key(), present, PREVIOUS.key(), FATAL), List.of())))
        .contains("FATAL the pool has no connections")
        .doesNotContain("starting v1");
  }

  @ParameterizedTest
  @MethodSource("logsOfTheNewRun")
  void theNewRunIsNotQuotedInPlaceOfALogThatIsGone(List<LogEvent> present) {
    Unread gone =
        new Unread(PREVIOUS.key(), Unread.Why.FAILED, "unable to retrieve container logs");
    assertThat(finding(with(Map.of(PRESENT.key(), present), List.of(gone))))
        .contains("Its log could not be read")
        .doesNotContain("starting v1");
  }

  @Test
  void withoutARestartOneLogIsEnough() {
    Snapshot snapshot = with(Map.of(PRESENT.key(), FATAL), List.of());
    assertThat(Reads.next(snapshot)).doesNotContain(PREVIOUS);
    assertThat(finding(snapshot)).contains("FATAL the pool has no connections");
  }

  private static Read log(boolean previous) {
    return new Read.LogEnd("rules-release-crashes", "db-5cbcbcdb8c-qflg4", "db", previous, true);
  }

  private static Snapshot with(Map<String, List<LogEvent>> logs, List<Unread> unread) {
    List<String> answered =
        RECORDED.answered().stream()
            .filter(key -> !key.endsWith("log") || logs.containsKey(key))
            .toList();
    return new Snapshot(
        RECORDED.at(), RECORDED.asked(), RECORDED.objects(), logs, answered, unread);
  }

  private static String finding(Snapshot snapshot) {
    return Json.write(Diagnoser.of(snapshot).causes().getFirst());
  }
}
