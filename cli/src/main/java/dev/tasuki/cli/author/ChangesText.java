package dev.tasuki.cli.author;

import static dev.tasuki.runs.terminal.TerminalText.line;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.cli.IndentedText;
import dev.tasuki.protocol.api.PlanAnswer.Change;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.values.message.Messages;
import java.util.List;
import java.util.stream.Stream;

/** The short plan: what a runbook may change, what it asks before, and what takes it back. */
public final class ChangesText {
  private final Messages texts;
  private final IndentedText text;

  public ChangesText(Messages texts, IndentedText text) {
    this.texts = texts;
    this.text = text;
  }

  /** In the reader's language, if this release knows the word. */
  public static String risk(String word, Messages texts) {
    return Stream.of(Risk.values()).map(Risk::word).anyMatch(word::equals)
        ? Messages.of(RunText.class, texts.language()).text("risk." + word)
        : line(word);
  }

  /** Writes the changes, and names the runbooks among the steps that may make more. */
  public void write(List<Change> changes, List<PlannedStep> steps) {
    List<String> children =
        steps.stream()
            .filter(step -> step.kind() == PlannedStep.Kind.RUN)
            .map(PlannedStep::words)
            .filter(words -> words.size() == 1 || words.getLast().equals("execute"))
            .map(
                words ->
                    words.getFirst().matches("[\\w-]+")
                        ? words.getFirst()
                        : texts.text("outline.run.chosen"))
            .distinct()
            .toList();
    text.head(
        texts.text(changes.isEmpty() && children.isEmpty() ? "plan.nothing" : "plan.changes"));
    changes.forEach(this::change);
    children.forEach(child -> text.line(1, texts.text("outline.run", line(child))));
  }

  private void change(Change change) {
    String title = change.title().isEmpty() ? "" : ": " + line(change.title());
    text.line(
        1,
        "%s%s [%s, %s]"
            .formatted(
                line(change.step()), title, line(change.action()), risk(change.risk(), texts)));
    if (!change.when().isEmpty()) {
      text.line(2, texts.text("plan.when", line(String.join(" · ", change.when()))));
    }
    text.line(
        2,
        change
            .gate()
            .map(gate -> texts.text("describe.gate", line(gate)))
            .orElseGet(() -> texts.text("plan.unasked")));
    text.line(2, texts.text("describe.undo", line(change.undoText().in(texts.language()))));
  }
}
