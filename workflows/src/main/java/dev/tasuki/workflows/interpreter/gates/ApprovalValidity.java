package dev.tasuki.workflows.interpreter.gates;

import com.google.common.collect.Comparators;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.parts.ApprovalWindow;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Computes how long an approval stays valid. */
final class ApprovalValidity {
  /** Workers refuse an approval after a day, so the run asks again before then. */
  private static final Duration LONGEST = Duration.ofHours(23);

  private final Run run;

  ApprovalValidity(Run run) {
    this.run = run;
  }

  /** Returns a message if the approval is too old for a first attempt. */
  Optional<Text> tooOld(Node node) {
    Instant until = run.gate(node).lapses(() -> validFor(node));
    return run.now.isAfter(until)
        ? Optional.of(Text.of("approval.lapsed", until))
        : Optional.empty();
  }

  /** The policy's time, or the timeout of the gate's group if that is longer. */
  private Duration validFor(Node node) {
    Duration valid = run.gate(node).policy().orElseThrow().validFor();
    if (node.step instanceof Step.Composite group && group.timeout().isPresent()) {
      valid = Comparators.max(valid, run.templates.duration(node, group.timeout().get()));
    }
    return run.memory.follows(RuleChange.ROLLOUT_KEEPS_ITS_APPROVAL)
        ? Comparators.min(valid, longest(node))
        : valid;
  }

  private Duration longest(Node node) {
    GatePolicy policy = run.gate(node).policy().orElseThrow();
    return Comparators.min(
        LONGEST, Comparators.max(policy.validFor(), policy.rolloutLimit().orElse(LONGEST)));
  }

  /** Present if the request covers a long loop or waves, and the policy allows those more time. */
  Optional<ApprovalWindow> window(Node node) {
    boolean rollout =
        run.memory.follows(RuleChange.ROLLOUT_KEEPS_ITS_APPROVAL)
            && run.gate(node).contents.parts().stream()
                .flatMap(part -> run.tree.node(part.path()).items().stream())
                .map(item -> item.around().orElseThrow())
                .anyMatch(loop ->
                    loop.inside(node)
                        && (LoopItems.areMany(loop) || !((Step.Loop) loop.step).waves().isEmpty()));
    try {
      return Optional.of(node)
          .filter(_ -> rollout)
          .map(it -> new ApprovalWindow(longest(it), validFor(it)))
          .filter(it -> it.longest().compareTo(it.standstill()) > 0);
    } catch (RunbookException e) {
      // The group reports the error in its timeout when it begins.
      return Optional.empty();
    }
  }
}
