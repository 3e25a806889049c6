package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ServiceCall;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.Purpose;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The timers of an open approval request. Approvers are reminded at half time. At the deadline, the
 * escalation groups are paged and get the same time again. Then the request expires.
 */
final class GateTimers {
  private final Run run;

  GateTimers(Run run) {
    this.run = run;
  }

  void begin(Node node) {
    GateMemory gate = run.gate(node);
    Duration time = time(node);
    gate.expireAt(run.now.plus(time));
    start(node, Purpose.GATE_REMINDER, time.dividedBy(2), "a reminder");
  }

  /** Only one timer runs at a time, because each adds two events to the history. */
  private void start(Node node, Purpose purpose, Duration time, String until) {
    GateMemory gate = run.gate(node);
    // The Web UI draws the timer as the open bar of the run.
    String summary =
        "waits for approval by %s: %s (until %s)"
            .formatted(
                ValueText.approvers(gate.policy().orElseThrow().approvals()).english(),
                run.templates.label(node),
                until);
    gate.waitOn(Optional.of(run.timer(node.path, purpose, time, summary)));
  }

  /** The time to decide: the policy's limit, or the gate's own if that is shorter. */
  private Duration time(Node node) {
    Duration most = run.gate(node).policy().orElseThrow().expires();
    return node.gate()
        .flatMap(gate -> gate.expires())
        .filter(own -> own.compareTo(most) < 0)
        .orElse(most);
  }

  void remind(Node node) {
    GateMemory gate = run.gate(node);
    gate.remind();
    Duration left = Duration.between(run.now, gate.expires().orElseThrow());
    start(node, Purpose.GATE_EXPIRES, left, "it expires");
  }

  /** Escalates an expired request, or returns true if there is no group left to escalate to. */
  boolean exhausted(Node node) {
    GateMemory gate = run.gate(node);
    end(gate);
    if (!gate.canEscalate()) {
      return true;
    }
    List<String> next = gate.policy().orElseThrow().escalation();
    gate.escalate();
    page(node, "escalate", next, Text.of("page.unanswered"));
    begin(node);
    return false;
  }

  /** Pages the groups, once per approval request and reason. */
  void page(Node node, String why, List<String> wanted, Text words) {
    // The page reveals the run and its request, so a restricted run pages only its own group.
    List<String> groups =
        run.start.body().occasion().flatMap(Occasion::restrictedTo).map(List::of).orElse(wanted);
    GateMemory gate = run.gate(node);
    run.call(
        node.path,
        ServiceCall.PAGE,
        "",
        new PageRequest(
            run.reference,
            run.reference.firstRunId() + ":" + node.path + ":" + gate.revision() + ":" + why,
            groups,
            Run.cut(
                Text.of(
                    "page.summary",
                    words,
                    run.start.body().occasion().filter(Occasion::drill).isPresent()
                        ? "TRAINING " + gate.contents.ask()
                        : gate.contents.ask(),
                    run.runbook.definition().title(),
                    run.target(node).name(),
                    run.reference.workflowId()),
                1000)),
        "pages " + String.join(", ", groups));
  }

  /** Adds a note to the run about the recipients that could not be paged. */
  void paged(Paged paged) {
    if (!paged.without().isEmpty()) {
      run.note(Text.of("run.pager", String.join(", ", paged.without())));
    }
    paged.failed().forEach(failed -> run.note(failed.sentence()));
  }

  void end(GateMemory gate) {
    gate.timer().ifPresent(run::dropTimer);
    gate.waitOn(Optional.empty());
  }
}
