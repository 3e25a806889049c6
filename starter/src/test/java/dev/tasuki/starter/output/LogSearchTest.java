package dev.tasuki.starter.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.output.OutputChannel;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.runs.output.ScriptLog;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LogSearchTest {
  private static ScriptLog log(String host, int second, String... lines) {
    return new ScriptLog(
        "id",
        "restart",
        host,
        Instant.ofEpochSecond(second),
        true,
        Optional.empty(),
        0,
        0,
        IntStream.range(0, lines.length)
            .mapToObj(at -> new OutputLine(at + 1, OutputChannel.STDOUT, lines[at]))
            .toList());
  }

  private static String found(String text) {
    return LogSearch.plainText(
        Stream.of(log("web-2", 2, "ok", "ERROR (a.*)"), log("web-1", 1, "error", "ok"))
            .flatMap(log -> new LogSearch(text).in(log).stream()));
  }

  @Test
  void aSearchIgnoresCaseAndWidthAndMarksWhatItSkips() {
    assertThat(found("ｅrror"))
        .isEqualTo(
            """
            ==> restart web-1 1970-01-01T00:00:01Z <==
            error

            ==> restart web-2 1970-01-01T00:00:02Z <==
            [...]
            ERROR (a.*)
            """);
  }

  @Test
  void theTextIsNoPatternAndAHostGivesItsWholeLog() {
    assertThat(found("e.*r")).isEmpty();
    assertThat(found("(a.*")).contains("ERROR");
    assertThat(found("web-1")).endsWith("<==\nerror\nok\n").doesNotContain("web-2");
  }
}
