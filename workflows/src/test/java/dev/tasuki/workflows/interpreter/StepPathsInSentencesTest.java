package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new sentence that is given a step's path needs a row in {@link StepTitles}. */
class StepPathsInSentencesTest {
  private static final Pattern SENTENCE = Pattern.compile("Text\\.of\\(\\s*\"([^\"]+)\"");
  private static final Pattern PATH =
      Pattern.compile(
          "[\\w.()]*(\\.path|\\.path\\(\\))|path|(run\\.templates\\.)?label\\(.*\\)|label");
  private static final String STEP = "eachPlan.0";

  @Test
  void noSentenceThatTakesAStepsPathShowsIt() throws IOException {
    List<Text> sentences = new ArrayList<>();
    try (Stream<Path> files =
        Files.walk(Path.of("src/main/java/dev/tasuki/workflows/interpreter"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        sentences.addAll(withPaths(Files.readString(file)));
      }
    }
    StepTitles titles = StepTitles.of(Map.of(STEP, Text.translated("Roll back", "切り戻す")));

    assertThat(sentences).hasSizeGreaterThan(25);
    assertThat(
            sentences.stream()
                .map(titles::in)
                .flatMap(it -> Stream.of(it.english(), it.in(Locale.JAPANESE))))
        .filteredOn(sentence -> sentence.contains(STEP))
        .isEmpty();
  }

  /** The sentences of this source, with the step wherever the code passes a path or a label. */
  private static List<Text> withPaths(String source) {
    List<Text> sentences = new ArrayList<>();
    Matcher call = SENTENCE.matcher(source);
    while (call.find()) {
      List<String> arguments =
          arguments(source, call.end()).stream()
              .map(it -> PATH.matcher(it).matches() ? STEP : "x")
              .toList();
      if (arguments.contains(STEP)) {
        sentences.add(Text.of(call.group(1), arguments.toArray()));
      }
    }
    return sentences;
  }

  /** Those that follow the key, up to the parenthesis that ends the call. */
  private static List<String> arguments(String source, int from) {
    String rest = source.substring(from).replaceAll("\"[^\"\\n]*\"", "text");
    List<String> arguments = new ArrayList<>();
    int depth = 0;
    int begin = 0;
    for (int at = 0; depth >= 0; at++) {
      char next = rest.charAt(at);
      if (next == '(') {
        depth++;
      } else if (next == ')') {
        depth--;
      }
      if (depth < 0 || (depth == 0 && next == ',')) {
        arguments.add(rest.substring(begin, at).replaceAll("\\s", ""));
        begin = at + 1;
      }
    }
    return arguments.subList(1, arguments.size());
  }
}
