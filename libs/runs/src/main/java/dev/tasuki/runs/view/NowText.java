package dev.tasuki.runs.view;

import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a run does now, in one line of the reader's language. Steps are called by their titles. The
 * line is not escaped.
 */
public final class NowText {
  private NowText() {}

  /**
   * For lists. Its English is the stored sentence, which programs read; {@link #listed} shows it
   * with titles.
   */
  public static Text forLists(RunView view) {
    return StepTitles.of(view).in(view.progress().nowText()).withEnglish(view.progress().now());
  }

  /** What {@link #forLists} has made, as users read it. */
  public static String listed(Text now, Locale language) {
    return now.in(language, UnaryOperator.identity());
  }

  /** With its times in UTC. */
  public static String of(RunView view, Locale language) {
    return of(view, language, UnaryOperator.identity());
  }

  /**
   * The same, with other times.
   *
   * @param times rewrites the times in a sentence for the reader
   */
  public static String of(RunView view, Locale language, UnaryOperator<String> times) {
    StepTitles titles = StepTitles.of(view);
    Function<Text, String> shown = text -> titles.in(text).in(language, times);
    Text now = view.progress().nowText();
    if (view.unverified()) {
      return shown.apply(view.result());
    }
    if (view.state().ended()) {
      return isJapanese(language) || view.results().caveat().isPresent()
          ? Text.of("view.run." + view.shownState()).in(language)
              + ": "
              + shown.apply(view.result())
          : shown.apply(now);
    }
    boolean works =
        Stream.of("now.runs", "now.undoes").anyMatch(key -> now.argumentOf(key, 0).isPresent());
    return works ? working(view, language, shown) : shown.apply(now);
  }

  private static String working(RunView view, Locale language, Function<Text, String> shown) {
    List<StepView> under = view.steps().stream().filter(NowText::underWay).toList();
    if (under.isEmpty()) {
      // The steps of a premise or a guard are not in the tree.
      return Text.of("view.now.checks").in(language);
    }
    boolean undoes =
        view.state() == RunState.UNDOING
            || view.progress().nowText().argumentOf("now.undoes", 0).isPresent();
    Text detail = under.getLast().detailInWords();
    return Text.of(
            undoes ? "view.now.undoes" : "view.now.runs",
            StepHeading.text(
                StepHeading.undoneBy(view, under.getLast()).orElse(under.getLast()), language),
            detail.isEmpty() ? "" : " · " + shown.apply(detail))
        .in(language);
  }

  private static boolean isJapanese(Locale language) {
    return language.getLanguage().equals("ja");
  }

  private static boolean underWay(StepView step) {
    return switch (step.state()) {
      case RUNNING, WAITING -> true;
      case UNKNOWN -> step.ended().isEmpty();
      case PENDING, DONE, SKIPPED, FAILED, TIMED_OUT, DENIED, HELD, NOT_RUN -> false;
    };
  }
}
