package dev.tasuki.bench;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.util.List;

/** Who asks for runs, where, and how they are started: the same for both. */
final class Starts {
  static final Target TARGET =
      new Target("prod-a", "cluster", "prod", "eu-west-1", "production", "@sre");
  static final Person REQUESTER = new Person("ichiro", List.of("@sre"));
  static final Person APPROVER = new Person("hanako", List.of("@sre"));
  static final String REASON = "it is ill";
  static final RunTags TAGS =
      new RunTags(
          true,
          false,
          List.of(
              RunTags.tag("target", TARGET.name()),
              RunTags.tag("mode", Mode.EXECUTE.word()),
              RunTags.tag("environment", TARGET.environment()),
              RunTags.tag("requester", REQUESTER.name()),
              RunTags.tag("category", "node"),
              RunTags.tag("account", TARGET.account())));

  private Starts() {}

  static WorkflowStub stub(Stage stage, String type, String id) {
    return stage
        .client()
        .newUntypedWorkflowStub(
            type,
            WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue(TaskQueues.DEFAULT)
                .setStaticSummary(BenchRunbooks.TITLE + " on " + TARGET.name())
                .setTypedSearchAttributes(TAGS.attributes(RunState.RUNNING))
                .build());
  }
}
