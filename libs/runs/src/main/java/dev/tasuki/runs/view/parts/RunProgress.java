package dev.tasuki.runs.view.parts;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of a run, and what it says about itself.
 *
 * @param wrongText the alert, the failed step or the blocking budget; empty if nothing is wrong
 * @param nowText what the run is doing, or how it ended, in one line
 * @param noteTexts from the engine, such as that Slack is down; at most 20
 * @param underWay some of the changes that have begun and have no answer yet, so that {@code
 *     changes} lacks them
 */
public record RunProgress(
    RunState state,
    Optional<Instant> ended,
    @WithEnglish("wrong") Text wrongText,
    @WithEnglish("now") Text nowText,
    @WithEnglish("notes") List<Text> noteTexts,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RunChange> underWay) {
  public RunProgress {
    underWay = List.copyOf(underWay);
    noteTexts = List.copyOf(noteTexts);
  }

  public RunProgress(
      RunState state, Optional<Instant> ended, Text wrong, Text now, List<Text> notes) {
    this(state, ended, wrong, now, notes, List.of());
  }

  public RunProgress withNow(Text line) {
    return new RunProgress(state, ended, wrongText, line, noteTexts).withUnderWay(underWay);
  }

  public RunProgress withNotes(List<Text> lines) {
    return new RunProgress(state, ended, wrongText, nowText, lines).withUnderWay(underWay);
  }

  public RunProgress withUnderWay(List<RunChange> changes) {
    return new RunProgress(state, ended, wrongText, nowText, noteTexts, changes);
  }

  public String wrong() {
    return wrongText.english();
  }

  public String now() {
    return nowText.english();
  }

  public List<String> notes() {
    return Text.inEnglish(noteTexts);
  }
}
