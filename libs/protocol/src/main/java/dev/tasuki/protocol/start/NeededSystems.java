package dev.tasuki.protocol.start;

import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Refuses a run that would come to a step whose system is not configured, before it changes
 * anything. What a template decides is known only at the step; here some system of the kind must
 * do.
 */
final class NeededSystems {
  private final NamedSystems systems;
  private final TasukiConfiguration configuration;
  private final PinnedRunbook runbook;
  private final Function<String, Optional<Target>> targets;

  /**
   * What an action needs.
   *
   * @param key that the system must have; empty for none
   */
  private record Need(String key, List<SystemKind> kinds) {}

  NeededSystems(
      TasukiConfiguration configuration,
      PinnedRunbook runbook,
      Function<String, Optional<Target>> targets) {
    this.systems = configuration.systems();
    this.configuration = configuration;
    this.runbook = runbook;
    this.targets = targets;
  }

  /** Throws {@code SYSTEM_MISSING}. */
  void check(Target target) {
    definition(runbook.definition(), Optional.of(target));
  }

  private void definition(RunbookDefinition definition, Optional<Target> target) {
    guards(definition.premise(), target);
    definition.body().forEach(phase -> steps(phase.steps(), target));
    cover(definition.cover(), target);
  }

  private void cover(Cover cover, Optional<Target> target) {
    guards(cover.guards(), target);
    steps(cover.lastly(), target);
  }

  private void guards(List<GuardUse> uses, Optional<Target> target) {
    uses.forEach(
        use -> steps(Objects.requireNonNull(runbook.guards().get(use.guard())).steps(), target));
  }

  private void steps(List<Step> steps, Optional<Target> around) {
    for (Step step : steps) {
      Optional<Target> target =
          step.cover().target().map(named -> targets.apply(named.text())).orElse(around);
      steps(step.children(), target);
      if (step.head().onFailure() != OnFailure.CONTINUE) {
        step(step, target);
      }
      cover(step.cover(), target);
    }
  }

  private void step(Step step, Optional<Target> target) {
    if (step instanceof Step.Action action) {
      call(step, action.action(), action.with(), target);
      action.probe().ifPresent(probe -> call(step, probe.action(), probe.with(), target));
      if (action.undo().orElse(null) instanceof Undo.BySteps undo) {
        steps(undo.steps(), target);
      }
    } else if (step instanceof Step.Run run
        && run.mode().filter(mode -> mode != ChildMode.EXECUTE).isEmpty()) {
      Optional.ofNullable(runbook.runbooks().get(run.runbook().text()))
          .ifPresent(child -> definition(child, target));
    }
  }

  private void call(Step step, String action, Map<String, Object> with, Optional<Target> target) {
    Optional<Text> elsewhere = target.flatMap(known -> whyNotOn(known, action));
    if (elsewhere.isPresent()) {
      throw new RunbookException(
          RunbookError.SYSTEM_MISSING,
          Text.of("start.refused", step.name(), action, elsewhere.get()));
    }

    Need need = need(action, with);
    SystemKind[] kinds = need.kinds().toArray(SystemKind[]::new);
    String name = String.valueOf(with.getOrDefault("system", ""));
    boolean known =
        target.isPresent()
            && !(name + need.key()).contains("${")
            && !action.matches("ticket\\.(get|update)");
    if (name.isEmpty() && readsPolledAlertmanager(action, target)) {
      return;
    }
    if (kinds.length == 0 || (!known && !systems.of(kinds).isEmpty())) {
      return;
    }
    try {
      var _ = systems.having(name, need.key(), target.orElse(Target.none()), kinds);
    } catch (RunbookException e) {
      throw new RunbookException(
          RunbookError.SYSTEM_MISSING,
          Text.of("start.refused", step.name(), action, CauseText.message(e)),
          e);
    }
  }

  private boolean readsPolledAlertmanager(String action, Optional<Target> target) {
    if (!List.of("alert.state", "alertmanager.query").contains(action)) {
      return false;
    }
    Collection<Integration> integrations = configuration.alerts().values();
    if (target.isEmpty()) {
      return integrations.stream().anyMatch(one -> one.settings().poll().isPresent());
    }
    return systems.serving(target.get(), SystemKind.ALERTMANAGER).isEmpty()
        && integrations.stream().filter(one -> one.polls(target.get().name())).count() == 1;
  }

  /** Empty unless it is a plug-in's action or a workflow, and limited to other targets. */
  private Optional<Text> whyNotOn(Target target, String action) {
    DeclaredWorkflow workflow = configuration.workflows().get(action);
    if (workflow != null) {
      return workflow.serves(target)
          ? Optional.empty()
          : Optional.of(Text.of("action.not-here", "workflows." + action, target.name()));
    }
    OwnActions own = configuration.ownActions();
    return own.all().stream()
        .filter(declared -> declared.name().equals(action))
        .map(DeclaredAction::plugin)
        .filter(plugin -> !own.settings(plugin).serves(target))
        .findFirst()
        .map(plugin -> Text.of("action.not-here", "plugins." + plugin, target.name()));
  }

  private static Need need(String action, Map<String, Object> with) {
    String project = with.containsKey("project") ? "projects." + with.get("project") : "";
    return switch (action) {
      case "alert.state", "alertmanager.query", "alertmanager.silence", "alertmanager.unsilence" ->
          new Need("", List.of(SystemKind.ALERTMANAGER));
      case "prometheus.query" -> new Need("", List.of(SystemKind.PROMETHEUS));
      case "datadog.query" -> new Need("", List.of(SystemKind.DATADOG));
      case "pager.event" ->
          new Need("services." + with.get("service"), List.of(SystemKind.PAGERDUTY));
      case "pager.get" -> new Need("api-key", List.of(SystemKind.PAGERDUTY));
      case "ticket.create", "ticket.find", "ticket.get", "ticket.update" ->
          new Need(
              project,
              List.of(SystemKind.JIRA_CLOUD, SystemKind.JIRA_DATA_CENTER, SystemKind.GITHUB));
      case "github.workflow", "github.failed-step" -> new Need(project, List.of(SystemKind.GITHUB));
      case "gitlab.pipeline" -> new Need(project, List.of(SystemKind.GITLAB));
      case "codepipeline.execution" -> new Need(project, List.of(SystemKind.CODEPIPELINE));
      case "http.request" -> new Need("", List.of(SystemKind.HTTP));
      case "mail.send" -> new Need("", List.of(SystemKind.SMTP, SystemKind.SES));
      case "phone.call" -> new Need("", List.of(SystemKind.CONNECT, SystemKind.TWILIO));
      case "service.describe" ->
          new Need("", List.of(SystemKind.SERVICE_FILES, SystemKind.BACKSTAGE));
      default -> new Need("", List.of());
    };
  }
}
