package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.object.Resumed;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.catalogue.kubernetes.node.CordonNode.Input;
import dev.tasuki.catalogue.kubernetes.node.CordonNode.Output;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Cordons nothing and records the calls. */
final class RecordingHandler implements PreparingHandler<Input, Output> {
  int acted;
  int requests = 1;
  final List<String> sent = new ArrayList<>();
  String uid = "u";
  RuntimeException failure = new IllegalStateException("set by the test");
  boolean failing;
  List<Text> advice = List.of();

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return Prepared.change(
            Map.of(CordonNode.NODE_UID, uid),
            List.of("looks at " + input.node()),
            () -> send(input, attempt))
        .afterLoss(Resumed.approved(attempt.call()));
  }

  private Output send(Input input, Attempt attempt) {
    attempt.progress(Map.of("node", input.node()));
    for (int i = 0; i < requests; i++) {
      attempt.fence();
      // As a client of a cluster does when it sends the request.
      AuditIds.take().ifPresent(sent::add);
      acted++;
    }
    if (failing) {
      throw failure;
    }
    if (!advice.isEmpty()) {
      attempt.progress(Map.of(Attempt.ADVICE, advice));
    }
    return new Output(true, "u", input.node());
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    return new ProbeAnswer.DidNotHappen("nothing at " + input.node());
  }

  /** That it can be looked at and probed, and does nothing. */
  void assertLooksAndProbes(ThroughTemporal temporal) {
    Look look =
        temporal.call(
            ActionPhase.LOOK.activityOf("kubernetes.cordon"), Calls.of("node", "n1"), Look.class);
    ProbeAnswer probe =
        temporal.call(
            ActionPhase.PROBE.activityOf("kubernetes.cordon"),
            Calls.of("node", "n1"),
            ProbeAnswer.class);

    assertThat(look.effects()).containsExactly("looks at n1");
    assertThat(probe).isEqualTo(new ProbeAnswer.DidNotHappen("nothing at n1"));
    assertThat(acted).isZero();
  }
}
