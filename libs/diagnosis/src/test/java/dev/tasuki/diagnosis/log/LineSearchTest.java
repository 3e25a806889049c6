package dev.tasuki.diagnosis.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LineSearchTest {
  private static final List<String> PIECES =
      List.of("no", " ", " ", "failed", "ERROR", "e", ":", "-", "5", "ms", "失敗", "😀", "\n");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "failed|失敗|5",
        "(?i)\\berror\\b",
        "\\b:5",
        "\\Bms",
        "^[a-z]{2,7}:",
        "e$",
        "(?<!\\bno )failed(?!:)",
        "(?<![^ :])[0-9]+ ?ms",
        "e(?=ms)",
        "5(?!m\\b)",
        "\\w++-",
        "no.{0,9}?失敗"
      })
  void itFindsWhatTheJdkFinds(String expression) {
    LineSearch search = new LineSearch(expression);
    Pattern plain = Pattern.compile(expression);
    Random random = new Random(1);
    int found = 0;
    for (int i = 0; i < 1_000; i++) {
      String line =
          random.ints(i % 12, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
      List<String> expected = places(plain.matcher(line).results());
      assertThat(places(search.all(line).stream())).as(line).isEqualTo(expected);
      found += expected.size();
    }
    assertThat(found).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"(?<=status )500", "[0-9]*"})
  void anExpressionWhoseMatchesItCouldMissIsRefused(String expression) {
    assertThatIllegalArgumentException().isThrownBy(() -> new LineSearch(expression));
  }

  private static List<String> places(Stream<MatchResult> matches) {
    return matches.map(match -> match.start() + " " + match.group()).toList();
  }
}
