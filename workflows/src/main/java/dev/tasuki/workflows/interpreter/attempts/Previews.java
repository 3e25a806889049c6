package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.outline.PreviewLinks;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Keeps a script to its preview. A preview serves one execution. Once that may have begun, the next
 * one needs a new preview and a new approval, whoever or whatever asks for it.
 */
public final class Previews {
  private static final int LONGEST_REASON = 600;

  private final Run run;
  private final Gatekeeper gates;

  Previews(Run run, Gatekeeper gates) {
    this.run = run;
    this.gates = gates;
  }

  /** Opens a gate for a preview that a worker has refused for lack of one, if that can help. */
  boolean askForApproval(Node preview, Text why) {
    if (!PreviewLinks.isPreview(preview.step)
        || preview.aside()
        || preview.gatekeeper().isPresent()) {
      return false;
    }
    StepMemory step = run.step(preview);
    step.calls.turnAway();
    step.calls.forgetFailure();
    gates.requireAnew(preview, why);
    rewind(step);
    return true;
  }

  /** Notes that an execution may have begun. */
  void use(Node node) {
    if (node.preview().isPresent()) {
      run.step(node).detached.usePreview();
    }
  }

  /** A failure that would hold the step leads to a request for what remains instead. */
  boolean renewAfterFailure(Node node, Text why) {
    if (run.ends.afterFailure(node) != OnFailure.HOLD
        || !renew(node, Text.of("preview.after-failure", why))) {
      return false;
    }
    run.step(node).say(why.cut(LONGEST_REASON));
    return true;
  }

  /** Goes back to the preview unless it is still unused, and returns whether it has done so. */
  boolean renewIfUsed(Node node) {
    boolean due =
        node.preview()
            .filter(it -> run.step(node).detached.hasUsedPreview() || !run.step(it).over())
            .isPresent();
    return due && renew(node, Text.of("preview.after-try"));
  }

  /** An approval that has lapsed is asked for again with a preview of the present state. */
  boolean renewIfLapsed(Node node) {
    return node.preview()
        .flatMap(_ -> gates.lapseOf(node))
        .filter(why -> renew(node, why))
        .isPresent();
  }

  /**
   * Lets the preview run again, and drops the script's approval. An unknown outcome stays so until
   * the preview has ended.
   *
   * @param why is shown with the next approval request
   * @return false if the step has no preview, or has to stop
   */
  public boolean renew(Node node, Text why) {
    Optional<Node> preview = node.preview();
    if (preview.isEmpty() || run.ends.stopping(node)) {
      return false;
    }
    StepMemory step = run.step(node);
    if (step.detached.hasUsedPreview() && !step.tries.unknown()) {
      run.undoValues.beforeAnotherChange(node);
    }
    step.detached.renewPreview();
    gates.requireAnew(node, why.cut(LONGEST_REASON));
    rewind(step);
    step.say(why.cut(LONGEST_REASON));
    step.holds.runFirst(Optional.of(preview.get().path));
    run.step(preview.get()).result.forget();
    rewind(run.step(preview.get()));
    return true;
  }

  private void rewind(StepMemory step) {
    step.clearError();
    step.newGroup();
    step.backToStart();
    run.again = true;
  }

  /**
   * Returns whether a script cannot begin yet, because it needs a new preview or its last outcome
   * is still unknown. A preview that has ended well settles that: it shows what remains.
   */
  public boolean interrupts(Node node) {
    StepMemory step = run.step(node);
    if (renewIfUsed(node)) {
      return true;
    }
    if (node.preview().isEmpty() || !step.tries.unknown()) {
      return false;
    }
    if (resultFor(node).isEmpty()) {
      use(node);
      run.ends.askWhatHappened(node, Text.of("preview.missing"));
      return true;
    }
    step.tries.stopDoubting();
    run.undoValues.beforeAnotherChange(node);
    return false;
  }

  private Optional<SortedMap<String, Object>> resultFor(Node node) {
    return node.preview()
        .map(run::step)
        .filter(it -> it.state() == StepState.DONE)
        .flatMap(it -> it.result.output());
  }

  /** Ends or holds a script whose preview gives it nothing to do, and returns whether it has. */
  public boolean makesNeedless(Node node) {
    if (node.preview().isEmpty()) {
      return false;
    }
    Optional<SortedMap<String, Object>> result = resultFor(node);
    if (result.isEmpty()) {
      leaveOut(node, Text.of("preview.missing"));
      return true;
    }
    StepMemory step = run.step(node);
    if (!Boolean.TRUE.equals(result.get().get("nothing"))) {
      step.calls.forgetFailure();
      return false;
    }
    if (!step.mayHaveChanged()) {
      run.over(node, StepState.SKIPPED, Text.of("preview.nothing"));
    } else if (step.calls.failure().equals(Optional.of(RunbookError.SCRIPT_FAILED))) {
      // The script may do more than its preview shows, so a responder has to see the failure.
      step.calls.forgetFailure();
      use(node);
      Text why = Text.of("preview.failed-but-complete", step.detail());
      run.ends.fail(node, RunbookError.SCRIPT_FAILED, why, StepState.FAILED);
    } else {
      step.tries.succeed(true);
      run.over(node, StepState.DONE, Text.of("preview.nothing-left"));
    }
    return true;
  }

  /** Skips a step, unless that would pass over what an earlier execution has left unfinished. */
  public void leaveOut(Node node, Text why) {
    if (node.preview().isEmpty() || !run.step(node).mayHaveChanged()) {
      run.over(node, StepState.SKIPPED, why);
      return;
    }
    use(node);
    run.ends.fail(
        node, RunbookError.SCRIPT_FAILED, Text.of("preview.unfinished", why), StepState.FAILED);
  }
}
