package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What the author of a draft has to decide about the job as a whole. */
final class JobNotes {
  private final Draft draft;
  private final Set<String> decisions = new LinkedHashSet<>();
  private final Set<String> gaps = new LinkedHashSet<>();

  JobNotes(Draft draft) {
    this.draft = draft;
  }

  void decide(String decision) {
    decisions.add(DraftText.masked(decision));
  }

  /** For a gap with which the draft would make other changes than the job. It then cannot run. */
  void block(String gap) {
    gaps.add(DraftText.masked(gap));
  }

  List<String> decisions() {
    return List.copyOf(decisions);
  }

  /** The step that refuses to execute until the author has deleted it, if there are gaps. */
  List<DraftStep> refusal() {
    if (gaps.isEmpty()) {
      return List.of();
    }
    DraftStep step =
        new DraftStep()
            .set("id", draft.id("unfinished"))
            .set("assert", new DraftStep.Condition("run.mode != 'execute'"))
            .set("message", draft.text("rundeck.unfinished"));
    gaps.forEach(gap -> step.decide(draft.text("rundeck.todo.gap", gap)));
    return List.of(step);
  }
}
