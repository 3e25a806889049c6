package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.check.expression.AnswersRead;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Something looks whether a change did all that it was asked for, where only its answer says so: a
 * drain that leaves pods on the node is {@code done} too.
 */
public final class CleanupItemsSeen implements Rule {
  @Override
  public void check(Subject subject) {
    if (subject.hasErrors()) {
      return;
    }
    for (PlacedStep node : subject.written()) {
      if (node.step() instanceof Step.Action action
          && subject.changes(action)
          && !node.unwinding()) {
        subject.facts(action).ifPresent(facts -> check(subject, node, action, facts));
      }
    }
  }

  private static void check(
      Subject subject, PlacedStep node, Step.Action action, ContractFacts facts) {
    for (ContractSchema.Output output : facts.schema().outputs()) {
      if (output.left().isEmpty()) {
        continue;
      }
      String left = output.left().get();
      boolean list = output.type() instanceof ValueType.Listing;
      List<String> kept = list ? kept(action, output.name()) : List.of();
      if (!kept.isEmpty()) {
        if (!keptIsRead(subject, node, kept)) {
          String read = "steps.%s.%s".formatted(action.name(), kept.getFirst());
          warn(subject, action, left, kept.getFirst(), Text.of("cleanup.read-kept.hint", read));
        }
      } else if (!seen(subject, action, facts, output)) {
        String read =
            "steps.%s.%s%s"
                .formatted(
                    action.name(),
                    output.name(),
                    node.mayNotRun() ? ".orValue(%s)".formatted(list ? "[]" : "true") : "");
        String condition = list ? "size(" + read + ") == 0" : read;
        warn(
            subject,
            action,
            left,
            output.name(),
            Text.of("cleanup.add-assert.hint", "- assert: " + condition));
      }
    }
  }

  private static void warn(
      Subject subject, Step.Action action, String left, String unread, Text hint) {
    subject.warning(
        RunbookError.UNUSED,
        subject.sources().place(action, "action"),
        Text.of("cleanup.unread", Text.ofContract(left), unread, action.name()),
        hint);
  }

  /** The names under which the runbook keeps it. */
  private static List<String> kept(Step.Action action, String output) {
    Pattern read =
        Pattern.compile("\\s*result\\s*|.*\\bresult\\." + output + "\\b.*", Pattern.DOTALL);
    return action.keep().entrySet().stream()
        .filter(entry -> read.matcher(entry.getValue().text()).matches())
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Whether an expression reads one of the kept values. Keeping a value does not count as reading
   * it.
   */
  private static boolean keptIsRead(Subject subject, PlacedStep node, List<String> kept) {
    ValueType answer = subject.scopes().outputs().of(node).orElse(new ValueType.Dyn());
    return kept.stream()
        .anyMatch(name -> subject.answersRead().has(answer, name, node.step().name()));
  }

  /**
   * Whether the runbook uses this output. For a success flag, reading any output or storing
   * evidence also counts.
   */
  private static boolean seen(
      Subject subject, Step.Action action, ContractFacts facts, ContractSchema.Output output) {
    ValueType answer = facts.schema().output();
    AnswersRead read = subject.answersRead();
    return output.type() instanceof ValueType.Bool
        ? action.evidence().isPresent() || read.hasAny(answer, action.name())
        : read.has(answer, output.name(), action.name());
  }
}
