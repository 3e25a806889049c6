package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.approval.DigestTree;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.protocol.approval.GateStep;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import java.util.List;
import java.util.Optional;

/** What came of a run, as a test asks for it. */
abstract class Seen<W> extends ScriptedCalls<W> {
  abstract RunView view();

  /** Empty while it has not ended. */
  abstract Optional<RunOrder.Finish> finished();

  /** What a handler looks at: whether the approval request that was answered covers a step. */
  static boolean covers(GateProof proof, GateStep step) {
    return DigestTree.rootOf(step.leaf(proof.aside()), proof.inclusionProof())
        .equals(proof.question().covered());
  }

  /** Step paths of the changes that were called, one for each attempt. */
  List<String> ran() {
    return made.stream()
        .filter(c -> c.kind() == CallKind.CHANGE)
        .map(c -> ((ActionCall) c.input()).step())
        .toList();
  }

  List<String> tokens() {
    return made.stream()
        .filter(c -> c.kind() == CallKind.CHANGE)
        .map(c -> ((ActionCall) c.input()).token())
        .toList();
  }

  ActionCall lastCall(String activity) {
    return made.stream()
        .filter(c -> c.activity().equals(activity))
        .reduce((_, last) -> last)
        .map(c -> (ActionCall) c.input())
        .orElseThrow();
  }

  W hasRan(String... steps) {
    assertThat(ran()).containsExactly(steps);
    return self();
  }

  W askedAt(String gate, int revision) {
    assertThat(view().open().approvals()).hasSize(1);
    assertThat(view().open().approvals().getFirst().gate()).isEqualTo(gate);
    assertThat(view().open().approvals().getFirst().revision()).isEqualTo(revision);
    assertThat(view().state()).isEqualTo(RunState.WAITING);
    return self();
  }

  W heldAt(String step, String... ways) {
    assertThat(view().open().held()).extracting(HeldStep::path).containsExactly(step);
    assertThat(view().open().held().getFirst().wayWords()).containsExactly(ways);
    assertThat(finished()).isEmpty();
    return self();
  }

  W ended(RunState outcome) {
    assertThat(finished())
        .as("the end; the run is %s: %s", view().state(), view().progress().now())
        .isPresent();
    assertThat(finished().orElseThrow().outcome()).isEqualTo(outcome);
    assertThat(view().open().held()).isEmpty();
    assertThat(view().open().approvals()).isEmpty();
    return self();
  }

  W state(String step, StepState state) {
    assertThat(view().steps())
        .filteredOn(s -> s.path().equals(step))
        .extracting(StepView::state)
        .containsExactly(state);
    return self();
  }
}
