package dev.tasuki.runbook.draft.pasted;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.runbook.draft.command.ShellSettings;
import dev.tasuki.runbook.draft.command.SingleCommand;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The typed actions of pasted lines, with what the checker requires of them inside a gate. */
record TypedLines(Draft draft, Target target) {
  /** The responder's shell is unknown, so a line works on the run's target or is refused. */
  private record OnTarget(PastedLine line, Target target) implements ShellSettings {
    @Override
    public boolean exact() {
      return true;
    }

    @Override
    public String currentNamespace() {
      throw new RefusedLineException(line, Text.of("draft.pasted.namespace"));
    }

    @Override
    public void direct(DraftStep step, String type, String name) {
      boolean cluster = type.equals("cluster");
      if (!name.equals(cluster ? target.name() : target.account())) {
        throw new RefusedLineException(
            line,
            Text.of("draft.pasted.elsewhere", cluster ? "--context" : "--profile", target.name()));
      }
    }
  }

  /**
   * The steps of a line, in their order.
   *
   * @throws NotUnderstoodException if no action certainly does the same
   */
  List<DraftStep> steps(PastedLine line, String title) {
    List<DraftStep> translated =
        SingleCommand.translate(draft, new OnTarget(line, target), line.command());
    boolean reads = translated.stream().noneMatch(DraftStep::changes);
    List<DraftStep> steps = new ArrayList<>();
    for (DraftStep step : translated) {
      if (reads) {
        // A run keeps only the results that something uses.
        step.set("title", title).set("evidence", title);
      } else if (step.changes()) {
        protect(step.set("title", title), title, steps);
      } else {
        step.set(
            "title", draft.text(step.id().isEmpty() ? "draft.pasted.gone" : "draft.pasted.before"));
      }
      steps.add(step);
    }
    requireAccepted(steps);
    return steps;
  }

  /** Adds a read to the earlier steps if the change needs evidence, and they have none. */
  private void protect(DraftStep change, String title, List<DraftStep> earlier) {
    ContractFacts facts = change.facts().orElseThrow();
    if (facts.inverse() instanceof Inverse.Unknown) {
      change.set(
          "undo",
          RestoringSteps.of(draft, change, title)
              .<Object>map(List::of)
              .orElseGet(() -> map("none", draft.text("draft.pasted.undo"))));
    }
    if (facts.risk().atLeast(Risk.DISRUPTIVE)) {
      change.set("verify", map("none", draft.text("draft.pasted.verify")));
    }
    if (facts.risk().atLeast(Risk.IRREVERSIBLE) && earlier.isEmpty()) {
      earlier.add(draft.caller(change).set("title", draft.text("draft.evidence.caller")));
    }
  }

  private void requireAccepted(List<DraftStep> steps) {
    String runbook =
        "runbook: line\ntarget: %s\nsteps:\n  - id: all\n    gate: Run it?\n%s"
            .formatted(target.kind(), DraftStep.yaml(steps).indent(4));
    Optional<Problem> error =
        RunbookChecker.check(new SourceText("line.yaml", runbook), StandardCatalogue.get())
            .problems()
            .stream()
            .filter(problem -> problem.severity() == Severity.ERROR)
            .findFirst();
    if (error.isPresent()) {
      throw new NotUnderstoodException(
          "draft.why.checker", draft.text(error.get().text()).replaceFirst("[.。]$", ""));
    }
  }
}
