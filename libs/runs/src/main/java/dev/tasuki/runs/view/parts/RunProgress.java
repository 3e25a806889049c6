package dev.tasuki.runs.view.parts;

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
 */
public record RunProgress(
    RunState state,
    Optional<Instant> ended,
    String wrong,
    String now,
    List<String> notes,
    @Beside Text wrongText,
    @Beside Text nowText,
    @Beside List<Text> noteTexts) {
  public RunProgress {
    notes = List.copyOf(notes);
    wrongText = EarlierViews.wrong(Text.beside(wrong, wrongText));
    nowText = EarlierViews.now(state, Text.beside(now, nowText));
    noteTexts = Text.beside(notes, noteTexts).stream().map(EarlierViews::note).toList();
  }

  public RunProgress(
      RunState state, Optional<Instant> ended, Text wrong, Text now, List<Text> notes) {
    this(state, ended, wrong.english(), now.english(), Text.inEnglish(notes), wrong, now, notes);
  }

  public RunProgress withNow(Text line) {
    return new RunProgress(state, ended, wrongText, line, noteTexts);
  }

  public RunProgress withNotes(List<Text> lines) {
    return new RunProgress(state, ended, wrongText, nowText, lines);
  }
}
