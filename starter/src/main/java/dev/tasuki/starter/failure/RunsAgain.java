package dev.tasuki.starter.failure;

import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.journal.chain.SignedHead;
import dev.tasuki.protocol.api.RepeatedStart;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.start.StartRules;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.incident.TemporalIncidents;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.StartChoices;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Makes the request that repeats an ended run. It starts nothing: the request takes the way of any
 * other, with the rights of whoever sends it, and no approval is carried over.
 */
@Singleton
public final class RunsAgain {
  private final Runs runs;
  private final TemporalRuns temporal;
  private final Runbooks runbooks;
  private final TemporalIncidents incidents;

  RunsAgain(Runs runs, TemporalRuns temporal, Runbooks runbooks, TemporalIncidents incidents) {
    this.runs = runs;
    this.temporal = temporal;
    this.runbooks = runbooks;
    this.incidents = incidents;
  }

  /** Whether a page of this run should have a button for it. */
  public boolean isOffered(Person person, RunView run) {
    Optional<StartableRunbook> runbook =
        runbooks.loaded() ? runbooks.find(run.runbook()) : Optional.empty();
    if (runbook.isEmpty() || obstacle(run, runbook.get()).isPresent()) {
      return false;
    }
    StartChoices choices = runs.choices(person, runbook.get().definition());
    return choices.modes().contains(run.start().mode())
        && target(run).map(choices.targets()::contains).orElse(true);
  }

  /**
   * The request, for a user who is shown its plan before anything is changed.
   *
   * @throws RunbookException {@code USAGE_WRONG}, or as {@link Runs#allowed}
   */
  public RepeatedStart of(Person person, String id) {
    return of(person, runs.page(person, runs.find(person, id)).view());
  }

  /**
   * The request, for a caller who sees no plan. It holds only for the definition of the first run.
   *
   * @throws RunbookException also {@code RUNBOOK_CHANGED}
   */
  public StartRequest identical(Person person, String id) {
    RunView first = runs.page(person, runs.find(person, id)).view();
    RepeatedStart again = of(person, first);
    if (!again.differences().isEmpty()) {
      throw new RunbookException(
          RunbookError.RUNBOOK_CHANGED,
          Text.of("again.not-identical", Text.join(" ", again.differences())));
    }
    return again.request().confirmed(target(first), first.start().definitionDigest());
  }

  private RepeatedStart of(Person person, RunView first) {
    StartableRunbook runbook = runbooks.get(first.runbook());
    Optional<Text> obstacle = obstacle(first, runbook);
    if (obstacle.isPresent()) {
      throw new RunbookException(RunbookError.USAGE_WRONG, obstacle.get());
    }
    SortedMap<String, Object> values = runbook.renamed(first.start().parameters());
    List<String> leftOut =
        values.entrySet().stream()
            .filter(it ->
                !declares(runbook, it.getKey())
                    || first.alteredParameters().contains(it.getKey())
                    || isSecretOfRun(it.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    values.keySet().removeIf(leftOut::contains);
    boolean scheduled = first.start().requester().equals(StartRules.scheduler(first.runbook()));
    StartRequest request =
        new StartRequest(
            first.runbook(),
            target(first),
            values,
            Optional.of(first.start().mode().word()),
            Optional.of(first.reasonForExecution()).filter(it -> !it.isEmpty() && !scheduled),
            Optional.empty(),
            incident(first),
            Optional.of(true).filter(_ -> first.start().drill()));
    String digest = runs.allowed(person, request, Optional.empty()).runbook().pin().digest();
    boolean changed = !digest.equals(first.start().definitionDigest());
    return new RepeatedStart(first.id(), request, changed, leftOut);
  }

  private static Optional<Text> obstacle(RunView run, StartableRunbook runbook) {
    if (!run.state().ended()) {
      return Optional.of(Text.of("again.still-open", run.id()));
    }
    if (!SignedHead.rootOf(run.id()).equals(run.id())) {
      return Optional.of(Text.of("rerun.of-child", run.id()));
    }
    return run.target().kind().equals("ring") && !runbook.definition().parameters().isEmpty()
        ? Optional.of(Text.of("again.of-ring", run.id()))
        : Optional.empty();
  }

  /** An open incident gets the new run too, and what was restricted stays so. */
  private Optional<String> incident(RunView run) {
    Optional<Occasion> occasion = temporal.input(run.id()).start().body().occasion();
    if (occasion.flatMap(Occasion::rerun).isPresent()) {
      // The same parameters would take all items, and not only those that had failed.
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("again.of-items", run.id()));
    }
    Optional<String> incident =
        occasion.filter(it -> it.severity().isPresent()).map(Occasion::incident);
    if (occasion.flatMap(Occasion::restrictedTo).isEmpty()) {
      return incident.filter(this::isOpen);
    }
    return Optional.of(
        incident.orElseThrow(() ->
            new RunbookException(RunbookError.USAGE_WRONG, Text.of("again.of-drill", run.id()))));
  }

  private boolean isOpen(String incident) {
    return temporal.presence(IncidentWorkflow.idOf(incident)) == RunPresence.OPEN
        && incidents.view(incident).closed().isEmpty();
  }

  private static Optional<String> target(RunView run) {
    return Optional.of(run.target().name()).filter(name -> !name.equals(Target.none().name()));
  }

  private static boolean declares(StartableRunbook runbook, String parameter) {
    return runbook.definition().parameters().stream().anyMatch(it -> it.name().equals(parameter));
  }

  /** Only the run that has made such a secret can use it. */
  private static boolean isSecretOfRun(Object value) {
    return value instanceof List<?> items
        ? items.stream().anyMatch(RunsAgain::isSecretOfRun)
        : value.toString().startsWith(RunnerSecret.OUTPUT_PREFIX);
  }
}
