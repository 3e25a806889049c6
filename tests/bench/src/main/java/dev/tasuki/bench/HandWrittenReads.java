package dev.tasuki.bench;

import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityOptions;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Duration;
import java.util.List;

/** Reads nodes as somebody does who has no engine: an activity for each, one after the other. */
@WorkflowInterface
public interface HandWrittenReads {

  String TYPE = "hand-written-reads";

  @WorkflowMethod(name = TYPE)
  List<String> read(List<String> nodes);

  /** Its one activity. */
  @ActivityInterface
  interface Nodes {
    String uidOf(String node);
  }

  /** The workflow. */
  final class InTurn implements HandWrittenReads {
    @Override
    public List<String> read(List<String> nodes) {
      Nodes cluster =
          Workflow.newActivityStub(
              Nodes.class,
              ActivityOptions.newBuilder().setStartToCloseTimeout(Duration.ofSeconds(20)).build());
      return nodes.stream().map(cluster::uidOf).toList();
    }
  }
}
