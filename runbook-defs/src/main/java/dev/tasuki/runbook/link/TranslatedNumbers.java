package dev.tasuki.runbook.link;

import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds a translation that still has a percentage which was changed in its original. Other numbers
 * differ too often in a good translation: 50 % more is 1.5 times.
 */
final class TranslatedNumbers {
  private static final Pattern NUMBER = Pattern.compile("\\d+(?:\\.\\d+)?(?= ?[%％])");

  private TranslatedNumbers() {}

  /** Only if each has a percentage that the other lacks. */
  static Optional<Problem> warning(String key, String original, Scalar translated) {
    List<String> written = numbers(original);
    List<String> shown = numbers(translated.text());
    Optional<String> lost = written.stream().filter(one -> !shown.contains(one)).findFirst();
    Optional<String> stale = shown.stream().filter(one -> !written.contains(one)).findFirst();
    if (lost.isEmpty() || stale.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Problem.warning(
                RunbookError.TEXT_MISSING,
                translated.place(),
                Text.of("translation.other-number", key, stale.get(), lost.get()))
            .withHint(Text.of("translation.hint")));
  }

  private static List<String> numbers(String text) {
    return TemplateText.parse(text).parts().stream()
        .map(part -> part instanceof TemplateText.Literal plain ? plain.text() : "")
        .flatMap(plain -> NUMBER.matcher(plain).results())
        .map(MatchResult::group)
        .toList();
  }
}
