package dev.tasuki.activities.kubernetes.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogReadsTest {
  @ParameterizedTest
  @CsvSource({
    "'', '', false",
    "short, short, false",
    "12345678, 12345678, false",
    "the last word, ast word, true",
    // Three bytes each: the first that fits in half is left out.
    "起動に失敗, 失敗, true",
  })
  void theEndOfALogIsKept(String written, String kept, boolean cut) throws IOException {
    assertThat(LogReads.end(new ByteArrayInputStream(written.getBytes(UTF_8)), 8))
        .isEqualTo(new LogReads.End(kept, cut));
  }

  @ParameterizedTest
  @CsvSource({"15", "16", "17", "31", "32", "33", "1000"})
  void howeverLongItIs(int length) throws IOException {
    String written = "x".repeat(length - 8) + "the end.";
    assertThat(LogReads.end(new ByteArrayInputStream(written.getBytes(UTF_8)), 8).text())
        .isEqualTo("the end.");
  }
}
