package dev.tasuki.starter.schedule;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.start.StartRules;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.WorkflowIds;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.readiness.NightlyChecks;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads the schedules out of the runbooks and tasuki.yml. Nothing in Temporal has a say in what
 * starts.
 */
@Singleton
final class WantedSchedules {
  private final TasukiConfiguration configuration;
  private final Runbooks runbooks;
  private final ConfiguredTargets targets;
  private final Clock clock;
  private volatile List<WantedSchedule> leftOut = List.of();

  WantedSchedules(TasukiConfiguration configuration, Runbooks runbooks, Clock clock) {
    this.configuration = configuration;
    this.runbooks = runbooks;
    this.targets = new ConfiguredTargets(configuration);
    this.clock = clock;
  }

  /** By id, with those that are refused. */
  SortedMap<String, WantedSchedule> all() {
    SortedMap<String, WantedSchedule> all = new TreeMap<>();
    if (configuration.isLocalRun()) {
      return all;
    }
    for (StartableRunbook runbook : runbooks.allVariants()) {
      for (Trigger trigger : runbook.definition().triggers()) {
        if (trigger.schedule().isPresent() && counts(runbook, trigger)) {
          String id = freeId(runbook, trigger, all.keySet());
          wanted(id, runbook, trigger, trigger.schedule().get()).ifPresent(one -> all.put(id, one));
        }
      }
    }
    leftOut.stream().filter(it -> isLeftOut(it.id())).forEach(it -> all.put(it.id(), it));
    configuration
        .readiness()
        .ifPresent(nightly ->
            all.put(
                WantedSchedule.READINESS,
                new WantedSchedule(
                    WantedSchedule.READINESS,
                    "",
                    "",
                    nightly.mode().word(),
                    NightlyChecks.schedule(nightly),
                    Optional.empty(),
                    Optional.empty())));
    return all;
  }

  boolean mayLackAny() {
    return !configuration.isLocalRun() && !runbooks.leftOut().isEmpty();
  }

  /** Whether the runbook of a schedule in Temporal may be in a file that has errors. */
  boolean isLeftOut(String id) {
    List<String> parts = parts(id);
    return mayLackAny() && parts.size() == 3 && runbooks.find(parts.getFirst()).isEmpty();
  }

  /** The runbook, the target and the hash. */
  static List<String> parts(String id) {
    return List.of(id.substring(WantedSchedule.PREFIX.length()).split(":", 3));
  }

  /**
   * Lists such schedules as refused, so that they do not stop unnoticed.
   *
   * @param lastTimes by their ids
   */
  void refuseLeftOut(Map<String, Schedule> lastTimes) {
    List<WantedSchedule> refused = new ArrayList<>();
    lastTimes.forEach((id, when) -> {
      List<String> parts = parts(id);
      refused.add(
          new WantedSchedule(
              id,
              parts.getFirst(),
              parts.get(1),
              "",
              when,
              Optional.empty(),
              Optional.of(runbooks.unknown(parts.getFirst()))));
    });
    leftOut = List.copyOf(refused);
  }

  /** Whether this variant is the one for the schedule's target. */
  private boolean counts(StartableRunbook variant, Trigger trigger) {
    String kind = variant.definition().target().word();
    return targets.all().stream()
        .filter(target -> target.kind().equals(kind) && target.name().equals(targetOf(trigger)))
        .findFirst()
        .map(variant::isFor)
        // One whose target is unknown is listed once, as refused.
        .orElseGet(() ->
            variant.variants().stream()
                .filter(one -> one.definition().triggers().contains(trigger))
                .findFirst()
                .orElseThrow()
                .scope()
                .equals(variant.scope()));
  }

  /**
   * An unused schedule id. It depends on what is started, not on when, so that its results survive
   * a change of the time.
   */
  private static String freeId(StartableRunbook runbook, Trigger trigger, Set<String> taken) {
    String hash =
        Json.digest(List.of(trigger.start(), trigger.with()))
            .substring("sha256:".length())
            .substring(0, 6);
    String first =
        WantedSchedule.PREFIX
            + String.join(":", runbook.definition().id(), targetOf(trigger), hash);
    String id = WorkflowIds.fit(first, WantedSchedule.LONGEST_ID);
    for (int number = 2; taken.contains(id); number++) {
      id = WorkflowIds.fit(first + "-" + number, WantedSchedule.LONGEST_ID);
    }
    return id;
  }

  private static String targetOf(Trigger trigger) {
    return trigger.target().map(Template::text).orElseGet(Target.none()::name);
  }

  private Optional<WantedSchedule> wanted(
      String id, StartableRunbook runbook, Trigger trigger, Schedule when) {
    String name = runbook.definition().id();
    try {
      StartRules.checkComes(when, clock.instant());
      return TriggerMatcher.scheduled(runbook.definition(), trigger)
          .map(match ->
              new WantedSchedule(
                  id,
                  name,
                  match.targetName(),
                  trigger.start().word(),
                  when,
                  Optional.of(allowed(runbook, match, when)),
                  Optional.empty()));
    } catch (RunbookException e) {
      return Optional.of(
          new WantedSchedule(
              id,
              name,
              targetOf(trigger),
              trigger.start().word(),
              when,
              Optional.empty(),
              Optional.of(e)));
    }
  }

  /** The same time, mode and parameters are the same run. */
  private Function<Instant, RunStart> allowed(
      StartableRunbook runbook, TriggerMatcher.Match match, Schedule when) {
    RunbookDefinition definition = runbook.definition();
    Person requester = StartRules.scheduler(definition.id());
    Target target =
        targets.choose(
            definition,
            Optional.of(match.targetName()).filter(_ -> definition.target() != TargetKind.NONE));
    Mode mode = StartRules.modeOf(match.start());
    new StartRules(configuration).checkScheduled(runbook.pin(), target, match.start());
    var _ = runbook.parameters(match.parameters());
    String reason = when.cron() + " " + when.zone();
    return due ->
        new RunStart(
            runbook,
            target,
            match.parameters(),
            requester,
            mode,
            reason,
            Optional.of(new AlertOrigin("schedule", "", requester.name(), reason, "", due, true))
                .filter(_ -> match.start() == TriggerStart.PROPOSE),
            List.of(
                requester.name(),
                target.name(),
                due.toString(),
                match.start().word(),
                Json.write(match.parameters())),
            "",
            Optional.empty());
  }
}
