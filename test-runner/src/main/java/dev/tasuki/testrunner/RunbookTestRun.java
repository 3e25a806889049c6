package dev.tasuki.testrunner;

import com.google.common.base.Throwables;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.runbook.pinned.GroupsNamed;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.PersonAct;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.runbook.testing.StepPaths;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.testrunner.result.CaseLog;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.time.LoadAwareDeadline;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOutcome;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.TaskQueues;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Runs one test case on a Temporal test server. */
final class RunbookTestRun {
  /** The timeout in real time. A test case normally takes a fraction of a second. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final PinnedRunbook runbook;
  private final RunbookTestCase test;
  private final CaseLog ledger = new CaseLog();
  private final String id;
  private final RunPaths runs;
  private final Map<String, RunView> views = new LinkedHashMap<>();
  private @Nullable SimulatedResponders people;

  RunbookTestRun(PinnedRunbook runbook, RunbookTestCase test) {
    this.runbook = runbook;
    this.test = test;
    this.id = runbook.definition().id() + ":" + test.target().name() + ":test";
    this.runs = new RunPaths(id, StepPaths.of(runbook));
  }

  /**
   * The recorded results of a run.
   *
   * @param histories of the run and its children
   */
  record Left(
      CaseLog ledger,
      Optional<RunView> view,
      Optional<RunOutcome> outcome,
      List<WorkflowExecutionHistory> histories) {}

  Left run(RunbookTestServer testServer, Catalogue catalogue) {
    TestWorkflowEnvironment server = testServer.server();
    WorkflowClient client = server.getWorkflowClient();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Runnable stop = () -> stop(client.newUntypedWorkflowStub(id));
      SimulatedHandlers handlers =
          new SimulatedHandlers(runbook, catalogue, test, runs, ledger, stop);
      RunsOfCase spokenTo = new RunsOfCase(client, RunbookTestServer.KEYS.signer(), threads);
      RunbookTestClock clock =
          new RunbookTestClock(server.getWorkflowServiceStubs().getRawChannel());
      AtomicBoolean ended = new AtomicBoolean();
      SimulatedResponders played =
          new SimulatedResponders(
              test.people().stream().map(this::afterPremise).toList(),
              new SimulatedAnswers(groups(), catalogue, spokenTo, handlers, ledger, stop),
              clock,
              runs,
              ledger,
              stop,
              id);
      people = played;
      testServer.enter(
          new RunbookTestServer.Player(
              id,
              handlers,
              view -> {
                // Time would go on being skipped until the result has arrived, and a child that was
                // not waited for would take its next steps by chance.
                if (view.id().equals(id) && view.state().ended() && !ended.getAndSet(true)) {
                  clock.stop();
                }
                seen(view);
              },
              () -> {
                ledger.standsStill();
                // Not in the thread that brings the server's answers.
                var _ = CompletableFuture.runAsync(stop);
              }));
      Optional<RunOutcome> outcome = outcome(client, threads);
      if (ended.getAndSet(true)) {
        clock.goOn();
      }
      if (ledger.stoodStill()) {
        // Who has spoken to a broken run would wait for its answer for most of a minute.
        threads.shutdownNow();
      }
      played.end();
      played
          .unasked()
          .forEach(
              act ->
                  ledger.failure(
                      Text.of("test.never-asked", act.by(), act.at(), act.place().line())));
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

  private Optional<RunOutcome> outcome(WorkflowClient client, ExecutorService threads) {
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
            new RunInput(
                RunbookTestServer.KEYS.signer().sign(start), runbook, false, Optional.of(tags)));
    try {
      return Optional.of(result(run, threads));
    } catch (WorkflowException e) {
      // Failed, refused to start, or stopped since the test has failed: its view says more.
      if (view(id).isEmpty()) {
        ledger.failure(Text.of("test.not-begun", CauseText.message(Throwables.getRootCause(e))));
      } else if (ledger.failures().isEmpty() && !view(id).orElseThrow().state().ended()) {
        ledger.failure(Text.of("test.broke-off", CauseText.message(Throwables.getRootCause(e))));
      }
      return Optional.empty();
    } catch (TimeoutException e) {
      ledger.failure(Text.of("test.timed-out", PATIENCE.toSeconds()));
      stop(run);
      return Optional.empty();
    }
  }

  private static RunOutcome result(WorkflowStub run, ExecutorService threads)
      throws TimeoutException {
    Future<RunOutcome> result = threads.submit(() -> run.getResult(RunOutcome.class));
    try {
      return LoadAwareDeadline.after(PATIENCE).await(result);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      throw new IllegalStateException("the result of the run cannot be read", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } finally {
      result.cancel(true);
    }
  }

  private static void stop(WorkflowStub run) {
    try {
      run.terminate(Text.of("test.has-failed").english());
    } catch (WorkflowNotFoundException e) {
      // It has ended by itself.
    }
  }

  private StartRecord start() {
    return new StartRecord(
        id,
        runbook.digest(),
        test.parameters(),
        test.target(),
        new Person(test.requester(), groups()),
        test.mode(),
        test.reason(),
        Optional.empty(),
        test.begins(),
        Optional.empty(),
        test.occasion());
  }

  private List<String> groups() {
    SortedSet<String> groups = new TreeSet<>(GroupsNamed.in(runbook));
    groups.add(test.target().owner());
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
