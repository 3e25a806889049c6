package dev.tasuki.checks;

import static dev.tasuki.testing.MarkdownPage.CHECKOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No test depends on how fast the machine is. */
final class WaitsInTestsTest {
  private static final Pattern LIMIT_IN_REAL_TIME =
      Pattern.compile(
          "@Timeout\\b|assertTimeout|(succeeds|fails)Within|Thread\\.sleep|\\.orTimeout\\("
              + "|\\.(get|getResult|poll|await|waitFor|tryAcquire)\\([^;]{0,60}?TimeUnit\\.");

  @Test
  void noTestHasATimeLimitThatOnlyAnIdleMachineKeeps() throws Exception {
    List<String> found = new ArrayList<>();
    List<String> tests = Checkout.files("*/src/test/*.java", ":!*/WaitsInTestsTest.java");
    for (String file : tests) {
      LIMIT_IN_REAL_TIME
          .matcher(Files.readString(CHECKOUT.resolve(file)))
          .results()
          .forEach(limit -> found.add(file + ": " + limit.group()));
    }
    assertThat(tests).isNotEmpty();
    assertThat(found)
        .as("wait for the event itself, or use Await; the watchdog ends a test that hangs")
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "@Timeout(60) | true",
        "answer.get(10, TimeUnit.SECONDS); | true",
        "assertThat(latch.await(WAIT.toMillis(), TimeUnit.MILLISECONDS)) | true",
        "answer.get(); | false",
        "Await.until(PATIENCE, answer::isDone); | false"
      })
  void suchALimitIsNoticed(String code, boolean noticed) {
    assertThat(LIMIT_IN_REAL_TIME.matcher(code).find()).isEqualTo(noticed);
  }
}
