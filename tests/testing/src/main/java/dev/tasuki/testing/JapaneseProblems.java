package dev.tasuki.testing;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Finds English in what a Japanese reader is told of a file. */
public final class JapaneseProblems {
  /** What Japanese sentences quote, or pass on as it was written. */
  private static final Pattern QUOTED =
      Pattern.compile("「[^」]*」|（[^）]*）|\"[^\"]*\"|'[^']*'|: [^。]*$");

  private static final Pattern ENGLISH = Pattern.compile("(?:[a-z]+ ){2}[a-z]+");

  private JapaneseProblems() {}

  /** Fails if a message or a hint has no Japanese, or is half English. */
  public static void assertTranslated(List<Problem> problems) {
    for (Problem problem : problems) {
      assertTranslated(problem.text());
      problem.hintText().ifPresent(JapaneseProblems::assertTranslated);
    }
  }

  private static void assertTranslated(Text text) {
    String japanese = text.in(Locale.JAPANESE);
    assertNotEquals(text.english(), japanese, "give it a key in dev/tasuki/texts/problem");
    assertFalse(ENGLISH.matcher(QUOTED.matcher(japanese).replaceAll("")).find(), japanese);
  }
}
