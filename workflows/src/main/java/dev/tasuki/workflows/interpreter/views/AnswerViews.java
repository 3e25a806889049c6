package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.FormMemory;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** Adds users' decisions, form answers and commands to a run's view. */
final class AnswerViews {
  /** The maximum number of answers to show. If a run asks in a loop, the newest are enough. */
  private static final int MOST = 50;

  private AnswerViews() {}

  /** The view with the newest answers, and with a note if there were more. */
  static RunView addTo(RunView view, RunMemory memory) {
    List<GivenAnswer> all = of(memory);
    int from = Math.max(0, all.size() - MOST);
    int leftOut = from + memory.responders.commandsLeftOut();
    List<Text> notes = new ArrayList<>(view.progress().noteTexts());
    if (leftOut > 0) {
      notes.add(Text.of("answers.not-listed", leftOut));
    }
    return view.withAnswers(all.subList(from, all.size())).withNotes(notes);
  }

  private static List<GivenAnswer> of(RunMemory memory) {
    List<GivenAnswer> answers = new ArrayList<>(memory.responders.commands());
    memory
        .gates()
        .forEach((path, gate) -> {
          gate.passages()
              .values()
              .forEach(passage -> decided(path, passage.decisions(), true, answers));
          if (!gate.passages().containsKey(gate.revision())) {
            decided(path, gate.decisions(), false, answers);
          }
        });
    memory
        .forms()
        .forEach((path, form) ->
            form.answered
                .filter(_ -> form.state == FormMemory.State.ANSWERED)
                .ifPresent(at ->
                    answers.add(
                        new GivenAnswer(
                            path,
                            form.revision,
                            GivenAnswer.ANSWER,
                            form.by.orElse(""),
                            at,
                            "",
                            form.answer,
                            true))));
    answers.sort(Comparator.comparing(GivenAnswer::at));
    return answers;
  }

  private static void decided(
      String path,
      List<Signed<DecisionRecord>> decisions,
      boolean passed,
      List<GivenAnswer> answers) {
    decisions.forEach(decision -> answers.add(decided(path, decision.body(), passed)));
  }

  private static GivenAnswer decided(String path, DecisionRecord decision, boolean passed) {
    String word = decision.verdict() == Verdict.DENY ? GivenAnswer.DENY : GivenAnswer.APPROVE;
    return new GivenAnswer(
        path,
        decision.revision(),
        decision.breakGlass() ? GivenAnswer.BREAK_GLASS : word,
        decision.person().name(),
        decision.at(),
        decision.reason(),
        new TreeMap<>(),
        passed || decision.verdict() == Verdict.DENY);
  }
}
