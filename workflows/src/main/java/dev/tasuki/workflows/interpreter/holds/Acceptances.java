package dev.tasuki.workflows.interpreter.holds;

import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runs.binding.Rebinding;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.Hold;
import java.util.List;
import java.util.Optional;

/** Handles {@code accept}, by which an approver lets cleanups go to a place that has changed. */
record Acceptances(Run run, Retries retries) {
  /** Whoever could approve the cleanup's gate may accept. Without a gate, any responder may. */
  void check(Node node, CommandRecord command) {
    Optional<GatePolicy> policy = node.gatekeeper().flatMap(gate -> run.gate(gate).lastPolicy());
    Person person = command.person();
    if (node.gatekeeper().isEmpty() || person.confirmsAlone()) {
      return;
    }
    if (person.name().equals(run.start.body().accountable().name())) {
      throw new RunbookException(
          RunbookError.REQUESTER_EXCLUDED, Text.of("bound.requester", person.name()));
    }
    if (policy.filter(it -> Quorum.mayDecide(it.escalated(), person)).isEmpty()) {
      throw new RunbookException(
          RunbookError.NOT_APPROVER, Text.of("bound.not-approver", person.name()));
    }
  }

  /** It counts for every cleanup of the run that meets the same difference. */
  Text carryOut(Node node, CommandRecord command) {
    List<Rebinding> differences = run.step(node).inputs.rebound();
    differences.forEach(run.memory.responders::accept);
    run.note(Text.of("bound.accepted", command.person().name(), Rebinding.inWords(differences)));
    for (String path : List.copyOf(run.holds().keySet())) {
      Node held = run.tree.node(path);
      if (run.step(held).holds.current().filter(it -> it.kind() == Hold.Kind.REBOUND).isPresent()) {
        retries.again(held);
      }
    }
    return Text.of("bound.goes-on");
  }
}
