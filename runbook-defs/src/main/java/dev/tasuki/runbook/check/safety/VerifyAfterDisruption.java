package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.script.ReadScript;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.StepOrder;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Set;

/**
 * Checks that a step of risk {@code disruptive} or higher is followed by a read that waits for
 * recovery, or that the exit code or output of a command is checked, unless the author says why
 * not.
 */
public final class VerifyAfterDisruption implements Rule {
  /** These end only when AWS shows their effect. */
  private static final Set<String> WAIT_THEMSELVES =
      Set.of(
          "aws.ec2.grow-volume",
          "aws.ec2.isolate-instance",
          "aws.ec2.release-instance",
          "aws.eks.update-addon",
          "aws.eks.update-cluster",
          "aws.eks.update-nodegroup",
          "aws.rds.cut-over",
          "aws.route53.shift",
          "aws.s3.restore-versions",
          "aws.s3.revert-restore");

  @Override
  public void check(Subject subject) {
    List<PlacedStep> body = subject.body();
    List<PlacedStep> waiting = body.stream().filter(placed -> verifies(subject, placed)).toList();
    for (PlacedStep node : body) {
      boolean disruptive =
          subject.changes(node.step()) && subject.risks(node.step(), Risk.DISRUPTIVE);
      if (disruptive
          && node.step() instanceof Step.Action action
          && !WAIT_THEMSELVES.contains(action.action())
          // A script fails its step unless the author has listed its exit code.
          && !ScriptRules.applyTo(action.action())
          // The step of a workflow likewise waits for its end, and fails if it does.
          && subject.facts(action).filter(facts -> facts.repeat() == Repeat.ATTACH).isEmpty()
          && !waiting.contains(node)
          && !isWaived(subject, node)) {
        report(
            subject, action, waiting.stream().filter(it -> StepOrder.follows(it, node)).toList());
      }
    }
  }

  private static void report(Subject subject, Step.Action change, List<PlacedStep> later) {
    if (later.isEmpty()) {
      subject.error(
          RunbookError.VERIFY_MISSING,
          subject.sources().place(change, "action"),
          Text.of("verify.missing", change.name()),
          CheckedCommands.runsCommand(change)
              ? Text.of("script-step.verify.hint", CheckedCommands.example(change))
              : Text.of("verify.missing.hint"));
    } else if (later.stream().allMatch(VerifyAfterDisruption::waitsForNothing)) {
      subject.warning(
          RunbookError.VERIFY_MISSING,
          subject.sources().place(later.getFirst().step(), "until"),
          Text.of("verify.always-true", change.name()),
          Text.of("verify.missing.hint"));
    }
  }

  private static boolean isWaived(Subject subject, PlacedStep change) {
    return change.outwards().stream()
        .anyMatch(placed -> subject.sources().node(placed.step(), "verify", "none").isPresent());
  }

  private static boolean waitsForNothing(PlacedStep placed) {
    return placed.step() instanceof Step.Action read
        && !read.action().equals(ReadScript.NAME)
        && read.until().filter(it -> it.condition().text().strip().equals("true")).isPresent();
  }

  private static boolean verifies(Subject subject, PlacedStep placed) {
    boolean failsByExitCode =
        placed.step() instanceof Step.Action action
            && action.action().equals(ReadScript.NAME)
            && action.head().onFailure() != OnFailure.CONTINUE;
    return failsByExitCode || waits(subject, placed) || CheckedCommands.isChecked(subject, placed);
  }

  private static boolean waits(Subject subject, PlacedStep placed) {
    return placed.step() instanceof Step.Action action
        && action.waits()
        && !subject.changes(action);
  }
}
