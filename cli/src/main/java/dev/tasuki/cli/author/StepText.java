package dev.tasuki.cli.author;

import dev.tasuki.cli.IndentedText;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;

/** The steps of a runbook for users, one below the other. */
public final class StepText {

  private final Locale language;
  private final IndentedText text;

  public StepText(Locale language, IndentedText text) {
    this.language = language;
    this.text = text;
  }

  public void write(List<PlannedStep> steps, int depth) {
    for (PlannedStep step : steps) {
      step(step, depth + step.depth());
    }
  }

  private void step(PlannedStep step, int depth) {
    step.when().ifPresent(when -> text.line(depth, told("cli.describe.when", when)));
    boolean whole = step.kind() == PlannedStep.Kind.GROUP && step.step().isEmpty();
    text.line(depth, whole ? told("cli.outline.whole") : first(step));
    step.target().ifPresent(target -> text.line(depth + 1, told("cli.outline.target", target)));
    step.gate().ifPresent(gate -> text.line(depth + 1, told("cli.describe.gate", gate)));
    if (!step.locks().isEmpty()) {
      text.line(depth + 1, told("cli.outline.lock", String.join(", ", step.locks())));
    }
    if (!step.guards().isEmpty()) {
      text.line(depth + 1, told("cli.outline.guards", String.join(", ", step.guards())));
    }
    step.undo()
        .filter(undo -> !undo.isEmpty())
        .ifPresent(undo -> text.line(depth + 1, told("cli.describe.undo", undo)));
    step.noUndoText()
        .ifPresent(why ->
            text.line(
                depth + 1, told("cli.describe.noundo", why.isEmpty() ? "-" : why.in(language))));
  }

  private String first(PlannedStep step) {
    List<String> words = step.words();
    return switch (step.kind()) {
      case PHASE -> words.get(0);
      case ACTION ->
          named(step)
              + " ["
              + clean(words.get(0))
              + step.calls().map(calls -> " " + clean(calls)).orElse("")
              + step.risk().map(risk -> ", " + clean(risk)).orElse("")
              + "]"
              + until(words);
      case RUN ->
          named(step)
              + " "
              + (words.size() > 1
                  ? told("cli.outline.run.mode", words.get(0), words.get(1))
                  : told("cli.outline.run", words.get(0)));
      case BLOCK -> named(step) + " " + told("cli.outline.block", words.get(0));
      case GROUP -> named(step);
      case LOOP ->
          named(step) + " " + told("cli.outline.loop", words.get(0), words.get(1), words.get(2));
      case PARALLEL -> named(step) + " " + told("cli.outline.parallel");
      case CHOOSE -> named(step) + " " + told("cli.outline.choose");
      case CASE ->
          told("cli.outline.case", words.get(0))
              + (step.title().isEmpty() ? "" : " " + clean(step.title()));
      case OTHERWISE -> told("cli.outline.otherwise");
      case ASK ->
          named(step)
              + " "
              + (words.size() > 2
                  ? told("cli.outline.ask.within", words.get(0), words.get(1), words.get(2))
                  : told("cli.outline.ask", words.get(0), words.get(1)));
      case FIELD ->
          clean(words.get(0))
              + " ("
              + clean(words.get(1))
              + ")"
              + (step.title().isEmpty() ? "" : ": " + clean(step.title()));
      case CHECK -> "[ ] " + clean(words.get(0));
      case WAIT -> told("cli.outline.wait", words.get(0));
      case SET -> clean(words.get(0)) + " = " + clean(words.get(1));
      case ASSERT ->
          told("cli.describe.assert", words.get(0))
              + (words.size() > 1 ? "; " + told("cli.outline.assert.else", words.get(1)) : "");
      case FINISH ->
          words.size() > 2
              ? told("cli.outline.finish.next", words.get(0), words.get(1), words.get(2))
              : told("cli.describe.finish", words.get(0), words.get(1));
      case UNDO -> told("cli.outline.undo");
      case FINALLY -> told("cli.outline.finally");
    };
  }

  private String until(List<String> words) {
    return switch (words.size()) {
      case 1, 2 -> "";
      case 3 -> " " + told("cli.outline.until", words.get(1), words.get(2));
      default -> " " + told("cli.outline.until.stable", words.get(1), words.get(2), words.get(3));
    };
  }

  private static String named(PlannedStep step) {
    return clean(step.step()) + (step.title().isEmpty() ? "" : ": " + clean(step.title()));
  }

  private String told(String key, String... words) {
    Object[] shown = new Object[words.length];
    for (int i = 0; i < words.length; i++) {
      shown[i] = clean(words[i]);
    }
    return Text.of(key, shown).in(language);
  }

  private static String clean(String outside) {
    return TerminalText.line(outside);
  }
}
