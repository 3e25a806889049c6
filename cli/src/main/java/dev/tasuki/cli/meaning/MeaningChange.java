package dev.tasuki.cli.meaning;

import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * One entry of a report.
 *
 * @param runbook its id; empty for what is about tasuki.yml or the whole base
 * @param step its path through child runbooks, guards and blocks; empty for the whole runbook
 * @param targets those to which settings confine the change; empty for all
 * @param details lines that quote the files, and so are outside data
 */
record MeaningChange(
    ChangeKind kind,
    String runbook,
    String step,
    List<String> targets,
    Text message,
    List<String> details) {
  MeaningChange {
    targets = List.copyOf(targets);
    details = List.copyOf(details);
  }

  /** One that is about no single runbook. */
  static MeaningChange general(ChangeKind kind, Text message, List<String> details) {
    return new MeaningChange(kind, "", "", List.of(), message, details);
  }

  MeaningChange on(List<String> some) {
    return new MeaningChange(kind, runbook, step, some, message, details);
  }
}
