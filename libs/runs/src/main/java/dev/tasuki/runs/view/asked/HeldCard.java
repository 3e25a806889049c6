package dev.tasuki.runs.view.asked;

import dev.tasuki.runs.view.HeldItem;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.RetryPreview;
import dev.tasuki.runs.view.run.ChangeLine;
import dev.tasuki.runs.view.run.RollbackPreview;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * The card of a held step, which waits for a responder's command.
 *
 * @param headline the title of the step
 * @param ways the options that are offered
 */
public record HeldCard(String headline, String why, List<Way> ways, List<CardRow> rows)
    implements AskedCard {
  /** For a change whose outcome is unknown, these commands also state what happened. */
  private static final List<String> ANSWERS = List.of("retry", "skip", "done");

  /**
   * One option for a held step, such as retry or skip.
   *
   * @param word the command's name
   * @param label the button's label
   * @param meaning a sentence that explains it
   * @param preview what it will do to the changes of this run
   */
  public record Way(String word, String label, String meaning, List<String> preview) {
    public static Way of(RunView run, HeldStep held, String word, Locale language) {
      String key = key(held, word);
      return new Way(
          word,
          (word.equals("undo") && RollbackPreview.leavesEveryChange(run)
                  ? Text.of("asked.button.cannot-undo")
                  : Text.of("asked.button." + key))
              .in(language),
          Text.of("asked." + key).in(language),
          switch (word) {
            case "retry" -> held.retry().map(it -> retry(run, it, language)).orElse(List.of());
            case "undo", "abort" -> RollbackPreview.inWords(run, language);
            default ->
                held.previews().stream()
                    .filter(it -> it.way().equals(word))
                    .map(it -> it.saysText().in(language))
                    .toList();
          });
    }

    private static String key(HeldStep held, String word) {
      if (held.code().equals(RunbookError.CHANGED_MEANWHILE.id()) && ANSWERS.contains(word)) {
        return "way.changed." + word;
      }
      if (word.equals("retry") && held.path().equals(HeldStep.CANCELLATION)) {
        return "way.go-on";
      }
      if (word.equals("retry") && held.retry().filter(RetryPreview::onlyReconnects).isPresent()) {
        return "way.reconnect";
      }
      return (held.unknown() && ANSWERS.contains(word) ? "way.unknown." : "way.") + word;
    }

    public String meaningWithPreview() {
      return (meaning + " " + String.join(" ", preview)).strip().replace("。 ", "。");
    }

    private static List<String> retry(RunView run, RetryPreview retry, Locale language) {
      String key = "asked.retry." + retry.kind();
      List<Text> names =
          retry.repeats().stream()
              .map(path ->
                  run.changes().stream()
                      .filter(it -> it.path().equals(path))
                      .findFirst()
                      .map(it -> ChangeLine.name(run, it, language))
                      .orElseGet(() -> StepHeading.named(run, path, language)))
              .map(Text::literal)
              .toList();
      return Text.exists(key)
          ? List.of(Text.of(key, Text.join(", ", ShortList.ofTexts(names, 3))).in(language))
          : List.of();
    }
  }

  /**
   * The card of one held step.
   *
   * @param times rewrites the times in a sentence, which are in UTC, for the reader
   */
  public static HeldCard of(
      RunView run, HeldStep held, Locale language, UnaryOperator<String> times) {
    CardRows rows = new CardRows(language, times);
    if (held.unknown()) {
      rows.add(CardRow.Place.WARNING, "unknown", Text.of("asked.unknown").in(language));
    }
    rows.add(CardRow.Place.DETAIL, "since", held.since());
    rows.add(CardRow.Place.DETAIL, "code", held.code());
    return new HeldCard(
        HeldItem.heading(run, held, language),
        StepTitles.of(run).in(held.whyText()).in(language, times),
        held.wayWords().stream().map(word -> Way.of(run, held, word, language)).toList(),
        rows.list());
  }

  /** The previews of all options, for a front end that shows them together. */
  public List<String> previews() {
    return ways.stream().flatMap(way -> way.preview().stream()).distinct().toList();
  }
}
