package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The errors that callers log while old pods are replaced are not blamed on the change that ended
 * an outage.
 */
class ErrorsAfterAFixTest {
  private static final Snapshot HEALTHY = Recordings.of("dependency-crashes.healthy");

  /** Between the creation of the ConfigMap and the start of the pod that reads it. */
  private static final Instant EDIT = Instant.parse("2026-12-26T18:33:42Z");

  private static final Instant NOW = EDIT.plusSeconds(120);

  private static LogEvent error(int status, Instant since, Instant last) {
    return new LogEvent(
        last,
        "ERROR GET http://db:5432/%s returned HTTP %d"
            .formatted(status == 500 ? "orders" : "stock", status),
        "",
        LogLevel.ERROR,
        since,
        20,
        false,
        Optional.empty());
  }

  private static List<String> causes(LogEvent... ofTheCaller) {
    Snapshot edited =
        Recordings.setting(
            HEALTHY,
            "ConfigMap/settings",
            "/metadata/managedFields",
            "[{'manager':'kustomize-controller','time':'%s','fieldsV1':{'f:data':{'f:POOL':{}}}}]"
                .formatted(EDIT));
    Map<String, List<LogEvent>> logs = new HashMap<>(edited.logs());
    logs.replaceAll((key, events) -> key.contains("/Pod/web") ? List.of(ofTheCaller) : events);
    return Recordings.causes(
        new Snapshot(
            NOW, edited.asked(), edited.objects(), logs, edited.answered(), edited.unread()));
  }

  @Test
  void errorsThatHaveCeasedWithAnEarlierOutageBlameNothing() {
    assertThat(
            causes(
                error(500, EDIT.minusSeconds(300), EDIT.plusSeconds(20)),
                error(502, EDIT.plusSeconds(10), EDIT.plusSeconds(20))))
        .noneMatch(cause -> cause.startsWith("config-changed"));
  }

  @Test
  void newErrorsThatGoOnStillBlameTheEdit() {
    assertThat(
            causes(
                error(500, EDIT.minusSeconds(300), EDIT.plusSeconds(20)),
                error(502, EDIT.plusSeconds(10), NOW)))
        .containsExactly("config-changed ConfigMap/settings manual");
  }
}
