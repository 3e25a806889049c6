package dev.tasuki.starter;

import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.protocol.lock.LockUpdate;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.runs.view.parts.RunResults;
import dev.tasuki.runs.view.parts.StartDetails;
import dev.tasuki.testing.SampleRequest;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOperations;
import dev.tasuki.workflows.run.RunOutcome;
import io.temporal.common.converter.EncodedValues;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.DynamicWorkflow;
import io.temporal.workflow.Workflow;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** A run that asks one approval request, remembers what it is told, and ends when it is aborted. */
public final class RecordingRun implements DynamicWorkflow {
  public static final String GATE = "replace";
  public static final String DIGEST = "sha256:" + "ab".repeat(32);
  public static final int REVISION = 2;

  private final Operations operations = new Operations();

  public RecordingRun() {
    Workflow.registerListener(operations);
  }

  @Override
  public Object execute(EncodedValues arguments) {
    RunInput input = arguments.get(0, RunInput.class);
    var _ = StarterFixture.KEYS.verifier().verify(input.start());
    operations.input = Optional.of(input);
    Workflow.await(() -> operations.aborted && Workflow.isEveryHandlerFinished());
    return new RunOutcome(RunState.ABORTED, Text.literal("aborted"));
  }

  private static final class Operations implements RunOperations {
    private Optional<RunInput> input = Optional.empty();
    private String now = "waits";
    private boolean aborted;

    private static void meant(String firstRunId) {
      if (!firstRunId.equals(Workflow.getInfo().getFirstExecutionRunId())) {
        throw ApplicationFailure.newFailure("TSK315: another run was meant", "refused");
      }
    }

    @Override
    public Optional<RunView> foldedView(ItemSelection selection) {
      return Optional.of(view());
    }

    @Override
    public List<String> objects() {
      return List.of();
    }

    @Override
    public Rerun failedItems() {
      return new Rerun(view().id(), new TreeMap<>(), List.of(), List.of(), 0, List.of(), List.of());
    }

    @Override
    public Answer decide(Signed<DecisionRecord> decision) {
      DecisionRecord body = decision.body();
      now = body.person().name() + " " + body.verdict() + " " + body.clickId();
      if (body.person().groups().contains("@commander")) {
        now += " as commander";
      }
      // The update's own id proves that the click became it.
      return new Answer(
          true, Text.literal(Workflow.getCurrentUpdateInfo().orElseThrow().getUpdateId()));
    }

    @Override
    public void checkDecision(Signed<DecisionRecord> decision) {
      meant(StarterFixture.KEYS.verifier().verify(decision).firstRunId());
      if (!decision.body().digest().equals(DIGEST) || decision.body().revision() != REVISION) {
        throw ApplicationFailure.newFailure(
            "TSK315: the question has changed\n- replace: instance i-1 is now i-2", "refused");
      }
      if (!decision.body().person().groups().contains("@sre")) {
        throw ApplicationFailure.newFailure("TSK312: you are in no group that decides", "refused");
      }
    }

    @Override
    public void decideLater(Signed<DecisionRecord> decision) {
      now = "later " + decision.body().clickId();
    }

    @Override
    public Answer answer(Signed<AnswerRecord> answer) {
      now = answer.body().person().name() + " answered " + answer.body().fields();
      return new Answer(true, Text.literal("noted"));
    }

    @Override
    public void checkAnswer(Signed<AnswerRecord> answer) {
      meant(StarterFixture.KEYS.verifier().verify(answer).firstRunId());
      if (!answer.body().ticked().equals(List.of(1))) {
        throw ApplicationFailure.newFailure("TSK303: item 1 is not ticked", "refused");
      }
    }

    @Override
    public void switchLifted() {}

    @Override
    public void switched(Signed<SwitchRecord> order) {}

    @Override
    public void alertResolved(Instant at) {
      now = "its alert is over";
    }

    @Override
    public void lockNews(LockUpdate update) {
      now = "has the lock " + update.key();
    }

    @Override
    public Answer giveUpLock(Signed<TakeRecord> take) {
      now = "gave up " + take.body().key();
      return new Answer(true, Text.literal("taken"));
    }

    @Override
    public void checkGiveUpLock(Signed<TakeRecord> take) {
      meant(StarterFixture.KEYS.verifier().verify(take).firstRunId());
      if (take.body().reason().isEmpty()) {
        throw ApplicationFailure.newFailure("TSK318: say why", "refused");
      }
    }

    @Override
    public Answer command(Signed<CommandRecord> command) {
      if (command.body().wayOn() == WayOn.ABORT) {
        aborted = true;
        return new Answer(true, Text.literal("aborts"));
      }
      return new Answer(true, Text.literal(command.body().fields() + " " + command.body().proof()));
    }

    @Override
    public void checkCommand(Signed<CommandRecord> command) {
      meant(StarterFixture.KEYS.verifier().verify(command).firstRunId());
      if (command.body().reason().isEmpty()) {
        throw ApplicationFailure.newFailure("TSK318: abort needs a reason", "refused");
      }
    }

    @Override
    public void liveLine(LiveLine said) {}

    @Override
    public void leave(String reason) {}

    @Override
    public void cancel() {}

    /** A run for a node whose name begins so has changed something in 1970, and goes on. */
    private static List<RunChange> changes(StartRecord start) {
      return String.valueOf(start.parameters().get("node")).startsWith("changed")
          ? List.of(
              new RunChange(
                  "drain",
                  "a.b",
                  "drained",
                  true,
                  UndoState.NONE,
                  List.of(),
                  Instant.EPOCH,
                  Optional.empty()))
          : List.of();
    }

    @Override
    public RunView view() {
      StartRecord start = input.orElseThrow().start().body();
      OpenApproval request =
          new SampleRequest(GATE, REVISION, DIGEST, "Replace the node?", "@sre", Instant.EPOCH)
              .as(OpenApproval.class, List.of());
      return new RunView(
          start.workflowId(),
          input.orElseThrow().runbook().definition().id(),
          "Replace a node",
          start.target(),
          new StartDetails(
              Workflow.getInfo().getFirstExecutionRunId(),
              start.definitionDigest(),
              start.requester(),
              start.mode(),
              start.reason(),
              new TreeMap<>(start.parameters()),
              start.alert(),
              start.at(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              false,
              Optional.empty()),
          new RunProgress(
              RunState.WAITING,
              Optional.empty(),
              Text.EMPTY,
              Text.unkeyed(now),
              List.of(),
              List.of()),
          new OpenItems(List.of(request), List.of(), List.of(), List.of()),
          changes(start),
          List.of(),
          List.of(),
          new RunResults(
              List.of(),
              List.of(),
              new TreeMap<>(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              List.of()));
    }
  }
}
