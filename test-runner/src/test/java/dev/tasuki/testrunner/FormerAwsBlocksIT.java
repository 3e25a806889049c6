package dev.tasuki.testrunner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** No test of a shipped runbook reaches these blocks. */
final class FormerAwsBlocksIT {
  private static final String FOLDER = "src/test/resources/dev/tasuki/testrunner/former-aws-blocks";

  @Test
  void aTeamsRunbookAndItsTestsStillWorkWithBlocksThatWereFoldedBack() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    int code =
        RunbookTestApplication.run(
            List.of(FOLDER), Map.of(), false, new PrintStream(out, true, UTF_8));

    assertThat(code).as("%s", out.toString(UTF_8)).isZero();
  }
}
