package dev.tasuki.starter.client;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.background.StarterTasks;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.RunTimeline;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.temporal.client.WorkflowClient;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Starts runs through the API, with the additional checks and callbacks for machine clients. */
@Singleton
public final class ClientStarts {
  private final Supplier<ApiSettings> api;
  private final Runbooks runbooks;
  private final ConfiguredTargets targets;
  private final Runs runs;
  private final RunTimeline timeline;
  private final Allowances allowances;
  private final WorkflowClient temporal;
  private final Audit audit;

  ClientStarts(
      TasukiConfiguration configuration,
      Runbooks runbooks,
      Runs runs,
      RunTimeline timeline,
      Allowances allowances,
      WorkflowClient temporal,
      Audit audit) {
    this.api = configuration::api;
    this.runbooks = runbooks;
    this.targets = new ConfiguredTargets(configuration);
    this.runs = runs;
    this.timeline = timeline;
    this.allowances = allowances;
    this.temporal = temporal;
    this.audit = audit;
  }

  /**
   * As {@link Runs#start(Person, StartRequest, Optional)}. Call-backs are in Temporal when it
   * returns.
   */
  public StartAnswer start(Person caller, StartRequest request, Optional<String> key) {
    Optional<ApiSettings.Client> client = api.get().client(caller.name());
    if (client.isEmpty() || !client.get().runbooks().contains(request.runbook())) {
      return runs.start(caller, request, key);
    }
    audited(caller, request, () -> checkNamedTargets(caller, request));
    StartAnswer answer = runs.start(caller, request, key);
    if (answer.joined()) {
      audited(caller, request, () -> checkSame(request, answer.id()));
    }
    callBack(caller, answer.id());
    return answer;
  }

  /** Has the states of a run sent to the caller, if that is a client with a callback. */
  public void callBack(Person caller, String run) {
    if (api.get().client(caller.name()).flatMap(ApiSettings.Client::callback).isPresent()) {
      RunTimeline.Position first = timeline.beginning(run);
      StarterTasks.startOnce(
          temporal,
          CallbackWorkflow.TYPE,
          CallbackWorkflow.TYPE + ":" + first.execution(),
          new CallbackProgress(run, first, 0, Optional.empty(), false));
    }
  }

  /** A parameter must not lead a step to a place that the client may not name. */
  public void checkNamedTargets(Person caller, StartRequest request) {
    StartableRunbook named = runbooks.get(request.runbook());
    StartableRunbook runbook =
        named.variants().size() == 1 || targets.isRing(request.target())
            ? named
            : named.on(targets.choose(named.definition(), request.target()));
    SortedMap<String, Object> values = runbook.parameters(request.parameters());
    runbook.definition().parameters().stream()
        .filter(one ->
            Set.of(ParameterType.CLUSTER, ParameterType.ACCOUNT)
                .contains(one.of().orElse(one.type())))
        .flatMap(one -> Stream.ofNullable(values.get(one.name())))
        .flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value))
        .forEach(name -> allowances.checkTarget(caller, name.toString()));
  }

  /**
   * Checks that the request matches the existing run. Otherwise, a client could mistake an earlier
   * dry run for the change that it now requests.
   */
  private void checkSame(StartRequest request, String run) {
    StartRecord first = timeline.start(run);
    StartableRunbook runbook = runbooks.get(request.runbook()).on(first.target());
    SortedMap<String, Object> values = runbook.parameters(request.parameters());
    if (!first.mode().word().equals(request.mode().orElse(Mode.DRY_RUN.word()))
        || !Json.write(runbook.renamed(first.parameters())).equals(Json.write(values))) {
      throw new RunbookException(RunbookError.PARAMETER_INVALID, Text.of("client.key", run));
    }
  }

  private void audited(Person caller, StartRequest request, Runnable check) {
    try {
      check.run();
    } catch (RunbookException e) {
      audit.refused("start", caller.name(), request.runbook(), e);
      throw e;
    }
  }
}
