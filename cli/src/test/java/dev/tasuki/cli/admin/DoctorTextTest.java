package dev.tasuki.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.doctor.Diagnosis;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** The last line of {@code tasuki doctor}. */
final class DoctorTextTest {
  private static final Diagnosis GOOD = Diagnosis.good("temporal", "answers");
  private static final Diagnosis UNKNOWN =
      Diagnosis.unknown("accounts.prod.change", "IAM did not answer", "run this again");

  private static String write(Diagnosis... found) {
    return new DoctorText(Locale.ENGLISH).write(Path.of("tasuki.yml"), List.of(found));
  }

  @Test
  void whatTheConfigurationLeavesOutIsNoReasonForDoubt() {
    assertThat(write(GOOD, Diagnosis.leftOut("slack", "not configured")))
        .endsWith("No problems found.\n");
  }

  @Test
  void aWarningIsShownAndIsNoProblem() {
    assertThat(write(GOOD, Diagnosis.warning("clusters.a", "runs here", "move it")))
        .endsWith(
            "Warnings:\n  clusters.a: runs here\n    -> move it\n\nNo problems found. Read the warning above.\n");
  }

  @Test
  void aCheckWithoutAnAnswerIsNotCalledWell() {
    assertThat(write(GOOD, UNKNOWN))
        .endsWith("No problems were found, but 1 item could not be checked.\n");
  }

  @Test
  void whatIsWrongComesBeforeWhatIsUnknown() {
    assertThat(write(UNKNOWN, Diagnosis.degraded("clusters.a", "lacks rights", "give them")))
        .endsWith("1 problem found.\n");
  }

  @Test
  void whatOneProgramHasCheckedIsNotAlsoCalledUnchecked() {
    Diagnosis alone = Diagnosis.leftOut("processes", "none runs");
    Diagnosis agree = Diagnosis.good("processes", "agree");
    Diagnosis unread = Diagnosis.unknown("processes", "a key is unread", "run this again");

    assertThat(DoctorCommand.merged(List.of(List.of(alone, GOOD), List.of(agree, GOOD))))
        .containsExactly(GOOD, agree);
    assertThat(DoctorCommand.merged(List.of(List.of(agree, unread), List.of(alone))))
        .containsExactly(agree, unread);
    assertThat(DoctorCommand.merged(List.of(List.of(alone), List.of(alone))))
        .containsExactly(alone);
  }
}
