package dev.tasuki.runbook.check.safety;

import dev.tasuki.runbook.check.NamedFiles;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.outline.ExecutedDrafts;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/** Warns of a runbook that cannot be executed, because it or one of its children is a draft. */
public record DraftReviewed(NamedFiles named) implements Rule {
  @Override
  public void check(Subject subject) {
    RunbookDefinition runbook = subject.definition();
    Optional<String> draft = ExecutedDrafts.first(runbook, named.runbooks());
    if (draft.isPresent()) {
      subject.warning(
          RunbookError.DRAFT_UNREVIEWED,
          subject.sources().keyPlace(runbook, "draft"),
          problem(runbook, draft.get()),
          Text.of("unreviewed.hint"));
    }
  }

  /** Says that the runbook is the draft of this id, or that it runs it. */
  public static Text problem(RunbookDefinition runbook, String draft) {
    return runbook.id().equals(draft)
        ? Text.of("unreviewed.itself", draft)
        : Text.of("unreviewed.child", runbook.id(), draft);
  }
}
