package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.Recordings.editing;
import static dev.tasuki.diagnosis.Recordings.setting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobRerunTest {
  private static final String END = "/status/containerStatuses/0/state/terminated";
  private static final Snapshot ONCE =
      editing(
          Recordings.of("job-out-of-memory.broken"),
          "Pod/sort",
          pod -> pod.withObject(END).put("reason", "Error").put("exitCode", 3));
  private static final Snapshot TWICE =
      editing(
          setting(ONCE, "Job/", "/spec/backoffLimit", "1"),
          "Pod/sort",
          pod ->
              pod.withObject("/metadata")
                  .put("name", "sort-retry")
                  .put("creationTimestamp", "2026-12-26T18:32:14Z"));

  @Test
  void aJobIsOfferedAgainAfterOneFailureButNotAfterTwoAlike() {
    assertThat(fix(ONCE).action()).isEqualTo(Fix.Action.RERUN);
    assertThat(advice(TWICE)).contains("2 of its attempts failed in the same way");
  }

  @Test
  void attemptsThatEndedDifferentlyOrWereDisruptedProveNothing() {
    assertThat(fix(setting(TWICE, "Pod/sort-retry", END + "/exitCode", "4")).action())
        .isEqualTo(Fix.Action.RERUN);
    assertThat(
            fix(setting(
                    TWICE,
                    "Pod/sort-retry",
                    "/status/conditions",
                    "[{'type':'DisruptionTarget','status':'True'}]"))
                .action())
        .isEqualTo(Fix.Action.RERUN);
  }

  @Test
  void failedRetriesCountWithoutTheirPods() {
    assertThat(advice(Recordings.denying(TWICE, "Pod"))).contains("retries failed");
  }

  @Test
  void aFailureThatItsAuthorCallsFinalIsNotRepeated() {
    assertThat(advice(setting(ONCE, "Job/", "/status/conditions/1/reason", "'PodFailurePolicy'")))
        .contains("podFailurePolicy");
  }

  @ParameterizedTest
  @CsvSource({"18:32:20,RERUN", "18:32:10,MANUAL"})
  void anEditOfItsSettingsAfterTheFailureMakesAnotherRunWorthwhile(
      String edited, Fix.Action action) {
    Snapshot reading =
        setting(
            TWICE,
            "Job/",
            "/spec/template/spec/containers/0/envFrom",
            "[{'configMapRef':{'name':'settings'}}]");
    String edit =
        "[{'manager':'kubectl-edit','time':'2026-12-26T%sZ','fieldsV1':{'f:data':{'f:POOL':{}}}}]"
            .formatted(edited);

    assertThat(
            fix(setting(reading, "ConfigMap/settings", "/metadata/managedFields", edit)).action())
        .isEqualTo(action);
  }

  private static Fix fix(Snapshot snapshot) {
    return Diagnoser.of(snapshot).causes().getFirst().fix();
  }

  private static String advice(Snapshot snapshot) {
    assertThat(fix(snapshot).action()).isEqualTo(Fix.Action.MANUAL);
    return fix(snapshot).text().english();
  }
}
