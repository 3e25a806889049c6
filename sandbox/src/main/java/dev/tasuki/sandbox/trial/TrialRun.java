package dev.tasuki.sandbox.trial;

import dev.tasuki.pinned.PinnedRunbook;
import dev.tasuki.record.Person;
import dev.tasuki.record.StartRecord;
import dev.tasuki.run.RunView;
import dev.tasuki.trial.PersonAct;
import dev.tasuki.trial.StepPaths;
import dev.tasuki.trial.TrialCase;
import dev.tasuki.workflow.RunInput;
import dev.tasuki.workflow.RunOutcome;
import dev.tasuki.workflow.RunTags;
import dev.tasuki.workflow.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.testing.TestWorkflowEnvironment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** One case on a server. */
final class TrialRun {
  /** Of real time; a case takes a fraction of a second. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final PinnedRunbook runbook;
  private final TrialCase trial;
  private final CaseLog ledger = new CaseLog();
  private final String id;
  private final RunPaths runs;
  private final Map<String, RunView> views = new LinkedHashMap<>();
  private @Nullable PlayedPeople people;

  TrialRun(PinnedRunbook runbook, TrialCase trial) {
    this.runbook = runbook;
    this.trial = trial;
    this.id = runbook.definition().id() + ":" + trial.target().name() + ":test";
    this.runs = new RunPaths(id, StepPaths.of(runbook));
  }

  /**
   * What a run left behind.
   *
   * @param histories of the run and its children
   */
  record Left(
      CaseLog ledger,
      Optional<RunView> view,
      Optional<RunOutcome> outcome,
      List<WorkflowExecutionHistory> histories) {}

  Left run(TrialServer trialServer) {
    TestWorkflowEnvironment server = trialServer.server();
    WorkflowClient client = server.getWorkflowClient();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Runnable stop = () -> stop(client.newUntypedWorkflowStub(id));
      PlayedHands hands = new PlayedHands(runbook, trial, runs, ledger, stop);
      RunsOfCase spokenTo = new RunsOfCase(client, TrialServer.KEYS.signer(), threads);
      PlayedPeople played =
          new PlayedPeople(
              trial.people().stream().map(this::afterPremise).toList(),
              new PlayedAnswers(groups(), spokenTo, hands, ledger, stop),
              new TrialClock(server.getWorkflowServiceStubs().getRawChannel()),
              runs,
              ledger,
              stop,
              id);
      people = played;
      trialServer.enter(
          new TrialServer.Player(
              id,
              hands,
              this::seen,
              () -> {
                ledger.standsStill();
                // Not in the thread that brings the server's answers.
                var _ = CompletableFuture.runAsync(stop);
              }));
      Optional<RunOutcome> outcome = outcome(client);
      if (ledger.stoodStill()) {
        // Who has spoken to a broken run would wait for its answer for most of a minute.
        threads.shutdownNow();
      }
      played.end();
      played
          .unasked()
          .forEach(
              act ->
                  ledger.trouble(
                      "%s at \"%s\" was never asked (line %d)"
                          .formatted(act.by(), act.at(), act.place().line())));
      return new Left(ledger, view(id), outcome, histories(client));
    }
  }

  /**
   * A run that is held reads its premise again. An order at that same moment would cancel the read
   * just as it ends, which this server cannot take ({@link RefusedCancellations}). Time is skipped
   * only once the read is over.
   */
  private PersonAct afterPremise(PersonAct act) {
    boolean premise =
        !runbook.definition().premise().isEmpty()
            || runbook.runbooks().values().stream().anyMatch(child -> !child.premise().isEmpty());
    return premise && act.after().isZero() && act.deed() instanceof PersonAct.Deed.Choose
        ? new PersonAct(act.place(), act.at(), act.by(), Duration.ofSeconds(1), act.deed())
        : act;
  }

  private Optional<RunOutcome> outcome(WorkflowClient client) {
    WorkflowStub run =
        client.newUntypedWorkflowStub(
            runbook.definition().id(),
            WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue(TaskQueues.DEFAULT)
                .build());
    StartRecord start = start();
    RunTags tags = RunTags.of(true, false, runbook.definition(), start, "");
    var _ =
        run.start(
            new RunInput(TrialServer.KEYS.signer().sign(start), runbook, false, Optional.of(tags)));
    try {
      return Optional.of(
          run.getResult(PATIENCE.toMillis(), TimeUnit.MILLISECONDS, RunOutcome.class));
    } catch (WorkflowException e) {
      // Failed, refused to start, or stopped since the test has failed: its view says more.
      if (view(id).isEmpty()) {
        ledger.trouble("the run could not begin: " + deepest(e));
      } else if (ledger.troubles().isEmpty() && !view(id).orElseThrow().state().ended()) {
        ledger.trouble("the run broke off: " + deepest(e));
      }
      return Optional.empty();
    } catch (TimeoutException e) {
      ledger.trouble("the run did not end within %d s".formatted(PATIENCE.toSeconds()));
      stop(run);
      return Optional.empty();
    }
  }

  private static void stop(WorkflowStub run) {
    try {
      run.terminate("the test has failed");
    } catch (WorkflowNotFoundException e) {
      // It has ended by itself.
    }
  }

  private static String deepest(Throwable thrown) {
    return thrown.getCause() == null
        ? String.valueOf(thrown.getMessage())
        : deepest(thrown.getCause());
  }

  private StartRecord start() {
    return new StartRecord(
        id,
        runbook.digest(),
        trial.parameters(),
        trial.target(),
        new Person(trial.requester(), groups()),
        trial.mode(),
        trial.reason(),
        Optional.empty(),
        trial.begins(),
        Optional.empty(),
        trial.occasion());
  }

  private List<String> groups() {
    SortedSet<String> groups = new TreeSet<>(GroupsNamed.in(runbook));
    groups.add(trial.target().owner());
    groups.remove("");
    return List.copyOf(groups);
  }

  private void seen(RunView view) {
    synchronized (views) {
      views.put(view.id(), view);
    }
    if (people != null) {
      people.see(view);
    }
  }

  private Optional<RunView> view(String run) {
    synchronized (views) {
      return Optional.ofNullable(views.get(run));
    }
  }

  private List<WorkflowExecutionHistory> histories(WorkflowClient client) {
    List<String> runs;
    synchronized (views) {
      runs = new ArrayList<>(views.keySet());
    }
    return runs.stream().map(client::fetchHistory).toList();
  }
}
