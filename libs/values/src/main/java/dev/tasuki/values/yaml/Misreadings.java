package dev.tasuki.values.yaml;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.QuotedText.Early;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Adds a hint that names the character that made YAML parse differently than the author meant: a
 * look-alike, a nested quote, or a comma that ends a string.
 */
public final class Misreadings {
  /** Errors about a name, a word or a value, which may be a part of something else. */
  private static final Set<RunbookError> ABOUT_WORDS =
      Set.of(
          RunbookError.KEY_UNKNOWN,
          RunbookError.KEY_MISSING,
          RunbookError.VALUE_WRONG_KIND,
          RunbookError.VALUE_OUT_OF_BOUNDS,
          RunbookError.NAME_INVALID,
          RunbookError.STEP_KIND,
          RunbookError.FILE_UNKNOWN,
          RunbookError.TEMPLATE_INVALID,
          RunbookError.REFERENCE_UNKNOWN,
          RunbookError.ACTION_UNKNOWN,
          RunbookError.INPUT_INVALID,
          RunbookError.CHILD_INVALID,
          RunbookError.CONFIGURATION_INVALID,
          RunbookError.TEST_NAME_UNKNOWN,
          RunbookError.PARAMETER_INVALID);

  static final Text COMMA = Text.of("comma.ends-text.hint");

  private static final Pattern TEXT_BEFORE_COMMA =
      Pattern.compile(".*[{,] *[A-Za-z0-9_.-]+: +[^\"'\\[{,][^,{}\\[\\]]*, *");

  private final String line;
  private final int from;
  private final int to;

  private Misreadings(String line, Place place) {
    this.line = line;
    int points = line.codePointCount(0, line.length());
    int first = Math.clamp(place.column() - 1, 0, points);
    this.from = line.offsetByCodePoints(0, first);
    this.to = line.offsetByCodePoints(0, Math.clamp(first + (long) place.length(), first, points));
  }

  /** The problems, each with a hint that names such a character where there is one. */
  public static List<Problem> named(List<Problem> problems, SourceTexts sources) {
    Set<Place> errors =
        problems.stream()
            .filter(problem -> problem.severity() == Severity.ERROR)
            .map(Problem::place)
            .collect(Collectors.toSet());
    return problems.stream()
        // An error in the same place says more than that the YAML is odd.
        .filter(problem ->
            problem.severity() == Severity.ERROR
                || problem.code() != RunbookError.YAML_SYNTAX
                || !errors.contains(problem.place()))
        .map(problem -> named(problem, sources))
        .toList();
  }

  private static Problem named(Problem problem, SourceTexts sources) {
    if (problem.severity() != Severity.ERROR || !ABOUT_WORDS.contains(problem.code())) {
      return problem;
    }
    return sources
        .line(problem.place().file(), problem.place().line())
        .flatMap(line -> new Misreadings(line, problem.place()).hint())
        .map(problem::withHint)
        .orElse(problem);
  }

  private Optional<Text> hint() {
    return sign().or(this::quote).or(this::comma);
  }

  private Optional<Text> sign() {
    return LookAlikes.inStructure(line)
        .filter(sign -> sign.at() >= from && sign.at() < to)
        .or(() -> LookAlikes.inWord(line.substring(from, to)))
        .map(sign -> Text.of("sign.in-value", sign.name(), sign.correction()));
  }

  private Optional<Text> quote() {
    Optional<Early> early = QuotedText.early(line);
    return early
        .filter(quote -> quote.begin() < to)
        .map(quote ->
            Text.of(
                "quote.ends-early",
                quote.quote(),
                line.codePointCount(0, quote.at()) + 1,
                quote.correction()));
  }

  private Optional<Text> comma() {
    String after = line.substring(to).strip();
    boolean alone = after.isEmpty() || after.startsWith(",") || after.startsWith("}");
    return alone && TEXT_BEFORE_COMMA.matcher(line.substring(0, from)).matches()
        ? Optional.of(COMMA)
        : Optional.empty();
  }
}
