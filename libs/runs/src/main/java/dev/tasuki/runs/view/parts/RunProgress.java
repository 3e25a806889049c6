package dev.tasuki.runs.view.parts;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.view.EarlierViews;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of a run, and what it says about itself.
 *
 * @param wrong the alert, the failed step or the blocking budget; empty if nothing is wrong
 * @param now what the run is doing, or how it ended, in one line
 * @param notes from the engine, such as that Slack is down; at most 20
 * @param underWay some of the changes that have begun and have no answer yet, so that {@code
 *     changes} lacks them
 */
public record RunProgress(
    RunState state,
    Optional<Instant> ended,
    String wrong,
    String now,
    List<String> notes,
    @Beside Text wrongText,
    @Beside Text nowText,
    @Beside List<Text> noteTexts,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RunChange> underWay) {
  public RunProgress {
    notes = List.copyOf(notes);
    underWay = List.copyOf(underWay);
    wrongText = EarlierViews.wrong(Text.beside(wrong, wrongText));
    nowText = EarlierViews.now(state, Text.beside(now, nowText));
    noteTexts = Text.beside(notes, noteTexts).stream().map(EarlierViews::note).toList();
  }

  public RunProgress(
      RunState state, Optional<Instant> ended, Text wrong, Text now, List<Text> notes) {
    this(
        state,
        ended,
        wrong.english(),
        now.english(),
        Text.inEnglish(notes),
        wrong,
        now,
        notes,
        List.of());
  }

  public RunProgress withNow(Text line) {
    return new RunProgress(state, ended, wrongText, line, noteTexts).withUnderWay(underWay);
  }

  public RunProgress withNotes(List<Text> lines) {
    return new RunProgress(state, ended, wrongText, nowText, lines).withUnderWay(underWay);
  }

  public RunProgress withUnderWay(List<RunChange> changes) {
    return new RunProgress(state, ended, wrong, now, notes, wrongText, nowText, noteTexts, changes);
  }
}
