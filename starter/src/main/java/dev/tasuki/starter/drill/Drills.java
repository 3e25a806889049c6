package dev.tasuki.starter.drill;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.incidents.drill.DrillFile;
import dev.tasuki.incidents.drill.DrillProgress;
import dev.tasuki.incidents.drill.DrillRecord;
import dev.tasuki.incidents.drill.DrillScenario;
import dev.tasuki.incidents.drill.Inject;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.api.DrillRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.workflows.run.TaskQueues;
import io.grpc.StatusRuntimeException;
import io.temporal.api.filter.v1.WorkflowTypeFilter;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.api.workflowservice.v1.ListOpenWorkflowExecutionsRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowOptions;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Starts, shows and aborts drills. */
@Singleton
public final class Drills {
  private final TasukiConfiguration configuration;
  private final WorkflowClient client;
  private final Incidents incidents;
  private final DrillRuns runs;
  private final Runbooks runbooks;
  private final Signer signer;
  private final Audit audit;
  private final Clock clock;

  Drills(
      TasukiConfiguration configuration,
      WorkflowClient client,
      Incidents incidents,
      DrillRuns runs,
      Runbooks runbooks,
      Signer signer,
      Audit audit,
      Clock clock) {
    this.configuration = configuration;
    this.client = client;
    this.incidents = incidents;
    this.runs = runs;
    this.runbooks = runbooks;
    this.signer = signer;
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * Starts a drill, if all of it could be run and put back.
   *
   * @throws RunbookException {@code NOT_ALLOWED}, {@code USAGE_WRONG}; what a start of one of its
   *     runbooks throws
   */
  public DrillProgress start(Person person, DrillRequest request) {
    try {
      String organisers = organisers(person);
      DrillScenario scenario = read(request.scenario());
      scenario.targets().forEach(configuration.incidents()::checkForDrills);
      String id =
          "drill-"
              + Json.digest(List.of(person.name(), request.clickId()))
                  .substring("sha256:".length())
                  .substring(0, 16);
      Optional<DrillProgress> repeated = find(scenario.target(), id);
      if (repeated.isPresent()) {
        return repeated.get();
      }
      check(person, scenario);
      play(
          signer.sign(
              new DrillRecord(
                  id,
                  scenario,
                  person,
                  organisers,
                  clock.instant().truncatedTo(ChronoUnit.MILLIS))));
      return find(scenario.target(), id)
          .orElseThrow(() ->
              new RunbookException(
                  RunbookError.NOT_ALLOWED, Text.of("drill.already-running", scenario.target())));
    } catch (RunbookException e) {
      audit.refused("drill", person.name(), "", e);
      throw e;
    }
  }

  /** The drills of all targets, the newest first; for organisers only. */
  public List<DrillProgress> list(Person person) {
    var _ = organisers(person);
    return Stream.concat(configuration.incidents().drillTargets().stream(), unmarked().stream())
        .flatMap(target -> of(target).stream())
        .sorted(Comparator.comparing(DrillProgress::started).reversed())
        .toList();
  }

  /**
   * Ends the drills that have this abort word; anybody may. Another word does not tell whether a
   * drill is on.
   */
  public void abort(Person person, String word) {
    List<String> marked = abortedBy(word, configuration.incidents().drillTargets());
    List<String> targets = marked.isEmpty() ? abortedBy(word, unmarked()) : marked;
    if (targets.isEmpty()) {
      RunbookException none =
          new RunbookException(RunbookError.NOT_ALLOWED, Text.of("drill.unknown-abort-word"));
      audit.refused("drill", person.name(), "", none);
      throw none;
    }
    for (String target : targets) {
      var _ =
          ask(
              target,
              workflow -> {
                workflow.abort(word, person.name());
                return true;
              });
    }
  }

  private List<String> abortedBy(String word, Collection<String> targets) {
    return targets.stream()
        .filter(target -> ask(target, workflow -> workflow.abortedBy(word)).orElse(false))
        .toList();
  }

  /** Targets that have had drills and are no longer marked for them; one may still be on. */
  private List<String> unmarked() {
    List<String> marked =
        configuration.incidents().drillTargets().stream().map(DrillWorkflow::idOf).toList();
    return open().stream()
        .filter(one -> one.getType().getName().equals(DrillWorkflow.TYPE))
        .map(one -> one.getExecution().getWorkflowId())
        .filter(id -> !marked.contains(id))
        .map(id -> id.substring(id.indexOf(':') + 1))
        .distinct()
        .toList();
  }

  private List<WorkflowExecutionInfo> open() {
    var request =
        ListOpenWorkflowExecutionsRequest.newBuilder()
            .setNamespace(client.getOptions().getNamespace())
            .setTypeFilter(WorkflowTypeFilter.newBuilder().setName(DrillWorkflow.TYPE));
    List<WorkflowExecutionInfo> all = new ArrayList<>();
    try {
      do {
        var page =
            client
                .getWorkflowServiceStubs()
                .blockingStub()
                .listOpenWorkflowExecutions(request.build());
        all.addAll(page.getExecutionsList());
        request.setNextPageToken(page.getNextPageToken());
      } while (!request.getNextPageToken().isEmpty());
    } catch (StatusRuntimeException e) {
      throw TemporalFailures.ofServer(e, "");
    }
    return all;
  }

  private String organisers(Person person) {
    return configuration
        .incidents()
        .drillOrganisers()
        .filter(person.groups()::contains)
        .orElseThrow(
            () -> new RunbookException(RunbookError.NOT_ALLOWED, Text.of("drill.not-organiser")));
  }

  private static DrillScenario read(String text) {
    Problems problems = new Problems();
    return DrillFile.read(new SourceText("scenario", text), problems)
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.USAGE_WRONG,
                Text.of("drill.invalid-scenario", problems.sorted().getFirst().place().line())));
  }

  private void check(Person person, DrillScenario scenario) {
    scenario.expected().runbooks().forEach(runbooks::get);
    Allowances allowances = Allowances.of(configuration);
    for (Inject inject : scenario.injects()) {
      if (inject instanceof Inject.Fault fault) {
        fault.starts().forEach(start -> runs.check(person, start));
        // Reverting the fault requires permission to abort its run.
        allowances.check(person, Verb.COMMAND, fault.start().runbook(), runs.target(fault.start()));
      }
      if (inject instanceof Inject.Absence away
          && !configuration.people().members().containsKey(away.person())) {
        throw new RunbookException(
            RunbookError.USAGE_WRONG,
            Text.of("drill.unknown-member", Bounded.line(away.person(), 60)));
      }
    }
    Optional<IncidentView> real = DrillControl.realIncident(incidents, person);
    if (real.isPresent()) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          Text.of("drill.real-incident", real.get().id(), real.get().severity()));
    }
  }

  private void play(Signed<DrillRecord> drill) {
    String id = DrillWorkflow.idOf(drill.body().scenario().target());
    WorkflowOptions options =
        WorkflowOptions.newBuilder().setWorkflowId(id).setTaskQueue(TaskQueues.STARTER).build();
    try {
      var _ =
          client
              .newUntypedWorkflowStub(DrillWorkflow.TYPE, options)
              .signalWithStart(
                  "play", new Object[] {drill}, new Object[] {new DrillWorkflow.Played(List.of())});
    } catch (WorkflowException e) {
      throw TemporalFailures.ofServer(e, id);
    }
  }

  private Optional<DrillProgress> find(String target, String id) {
    return of(target).stream().filter(drill -> drill.id().equals(id)).findFirst();
  }

  private List<DrillProgress> of(String target) {
    return ask(target, workflow -> workflow.drills().drills()).orElse(List.of());
  }

  /** Empty where no drill was ever run. */
  private <T> Optional<T> ask(String target, Function<DrillWorkflow, T> call) {
    String id = DrillWorkflow.idOf(target);
    try {
      return Optional.of(call.apply(client.newWorkflowStub(DrillWorkflow.class, id)));
    } catch (WorkflowException e) {
      RunbookException failure = TemporalFailures.ofServer(e, id);
      if (failure.error() == RunbookError.RUN_UNKNOWN) {
        return Optional.empty();
      }
      throw failure;
    }
  }
}
