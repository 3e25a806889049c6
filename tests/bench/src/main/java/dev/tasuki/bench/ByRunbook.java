package dev.tasuki.bench;

import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOperations;
import io.temporal.client.WorkflowStub;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;

/** A runbook of ours. */
final class ByRunbook implements ComparedWorkflow {
  private final String name;
  private final PinnedRunbook runbook;
  private final Target target;

  ByRunbook(String name, PinnedRunbook runbook) {
    this(name, runbook, Starts.TARGET);
  }

  ByRunbook(String name, PinnedRunbook runbook, Target target) {
    this.target = target;
    this.name = name;
    this.runbook = runbook;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String type() {
    return runbook.definition().id();
  }

  @Override
  public Runnable prepared(Stage stage, WorkflowStub run, String id) {
    StartRecord start =
        new StartRecord(
            id,
            runbook.digest(),
            new TreeMap<>(),
            target,
            Starts.REQUESTER,
            Mode.EXECUTE,
            Starts.REASON,
            Optional.empty(),
            Instant.now());
    RunInput input =
        new RunInput(Stage.KEYS.signer().sign(start), runbook, false, Optional.of(Starts.TAGS));
    return () -> run.start(input);
  }

  @Override
  public Runnable approval(WorkflowStub run, String id) {
    RunView view = run.query(RunOperations.VIEW, RunView.class);
    OpenApproval request = view.open().approvals().getFirst();
    Signed<DecisionRecord> decision =
        Stage.KEYS
            .signer()
            .sign(
                new DecisionRecord(
                    id,
                    view.start().firstRunId(),
                    request.gate(),
                    request.revision(),
                    request.digest(),
                    Starts.APPROVER,
                    Verdict.APPROVE,
                    "",
                    "click-" + id,
                    Instant.now()));
    return () -> run.update(RunOperations.DECIDE, Answer.class, decision);
  }
}
