package dev.tasuki.protocol.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommandGapTest {
  private static final Path PAGE = Path.of("../..", "docs", "reference", "commands.md");
  private static final Map<FrontEnd, String> NAMES =
      Map.of(
          FrontEnd.TERMINAL,
          "terminal",
          FrontEnd.SLACK,
          "Slack",
          FrontEnd.CONSOLE,
          "console",
          FrontEnd.MCP,
          "MCP");

  @Test
  void theManualStatesEveryGapAndNoOther() throws IOException {
    String rows =
        Stream.of(CommandGap.values()).map(CommandGapTest::row).collect(Collectors.joining());
    String page =
        Files.readString(PAGE)
            .replaceFirst("(?m)(?<=--- \\|\\n)(^\\|.*\\n)*", Matcher.quoteReplacement(rows));
    if (Boolean.getBoolean("tasuki.write-docs")) {
      Files.writeString(PAGE, page);
    }

    assertThat(Files.readString(PAGE))
        .as("write it anew with -Dtasuki.write-docs=true")
        .contains(rows)
        .isEqualTo(page);
  }

  /** Slack cuts the arguments of a refusal after 200 characters. */
  @ParameterizedTest
  @CsvSource({"en, .", "ja, 。"})
  void everyReasonIsAShortText(Locale language, String fullStop) {
    assertThat(CommandGap.values())
        .extracting(gap -> gap.why(language))
        .allSatisfy(why -> assertThat(why).endsWith(fullStop).hasSizeLessThan(200));
  }

  private static String row(CommandGap gap) {
    return "| %s | %s | %s |\n"
        .formatted(
            gap.frontEnds().stream().map(NAMES::get).collect(Collectors.joining(", ")),
            gap.commands().stream()
                .map(it -> "`" + it.words() + "`")
                .collect(Collectors.joining(", ")),
            gap.why(Locale.ENGLISH));
  }
}
