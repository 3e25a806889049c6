package dev.tasuki.diagnosis.rule.traffic;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.FailingRequests;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.path.Traffic;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.RecentChange;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Ready backend no longer gets the requests of a route, and they have failed elsewhere since.
 * This needs no knowledge of where a gateway keeps its routes.
 */
public final class Misrouted {
  private static final int IN_USE = 5;

  /** The old and the new pods of a gateway may both serve for so long. */
  private static final Duration OVERLAP = Duration.ofMinutes(2);

  /** The requests of one route with one outcome. */
  private record Answered(WorkloadLogs logs, LogEvent event, LogEvent.Answers answers) {
    boolean isNotFound() {
      return answers.status() == 404 || answers.status() == 405;
    }

    boolean keepsFailing() {
      return answers.status() >= 400
          && answers.servedMeanwhile() + answers.servedAfter() == 0
          && event.count() >= ErrorLine.TELLING
          && logs.goesOn(event);
    }

    boolean isNewlyNotFound() {
      return isNotFound()
          && keepsFailing()
          && (event.surged() || Traffic.wasChanged(logs.situation().cluster(), logs.workload()));
    }

    /** A gateway may strip a prefix. */
    boolean isFor(String route) {
      int path = route.indexOf('/');
      return answers.route().equals(route)
          || (path >= 0
              && route.length() - path > 3
              && answers.route().startsWith(route.substring(0, path))
              && answers.route().endsWith(route.substring(path)));
    }
  }

  private Misrouted() {}

  /** The backends whose logs are needed although no setting leads to them any more. */
  public static Stream<Workload> formerBackends(Situation situation) {
    if (answered(situation, situation.path()).noneMatch(Answered::isNewlyNotFound)) {
      return Stream.empty();
    }
    return situation.workloads().stream()
        .filter(one -> situation.depth(one) < 0 && one.namespace().equals(situation.namespace()))
        .filter(one -> !situation.services().of(one).isEmpty());
  }

  public static Optional<LoggedHarm> check(Situation situation) {
    List<Answered> all = answered(situation, situation.workloads()).toList();
    List<Answered> failing =
        all.stream()
            .filter(one -> situation.depth(one.logs().workload()) >= 0 && one.keepsFailing())
            .toList();
    for (Answered served : all) {
      if (served.answers().status() >= 400 || served.event().count() < IN_USE) {
        continue;
      }
      List<Answered> instead = failing.stream().filter(one -> replaces(one, served)).toList();
      if (showAnotherDestination(instead, served) && isTheLast(served, all)) {
        return Optional.of(found(served, instead));
      }
    }
    return Optional.empty();
  }

  private static Stream<Answered> answered(Situation situation, List<Workload> workloads) {
    return workloads.stream().flatMap(one -> answered(new WorkloadLogs(situation, one)));
  }

  private static Stream<Answered> answered(WorkloadLogs logs) {
    return Stream.concat(
            logs.events(LogEvent.Role.ROUTE),
            logs.events(LogEvent.Role.SUMMARY).filter(one -> WorkloadLogs.status(one) >= 400))
        .map(one -> new Answered(logs, one, one.answers().orElseThrow()));
  }

  private static boolean replaces(Answered failing, Answered served) {
    LogEvent before = served.event();
    Duration pause = before.pause();
    return !failing.logs().equals(served.logs())
        && failing.isFor(served.answers().route())
        && failing.event().since().isAfter(before.since().plus(pause))
        && Duration.between(before.at(), failing.event().since())
                .abs()
                .compareTo(OVERLAP.plus(pause))
            < 0
        && failing.event().at().isAfter(before.at().plus(pause.multipliedBy(3)).plusSeconds(10));
  }

  /** A gateway's own server errors may only mean that it cannot reach the backend. */
  private static boolean showAnotherDestination(List<Answered> instead, Answered served) {
    return instead.stream()
        .anyMatch(one ->
            one.isNotFound()
                || (isNewToIt(one)
                    && one.answers().status() < 502
                    && !one.logs().callees().contains(served.logs())));
  }

  /** The pod was serving other routes when this one first came. */
  private static boolean isNewToIt(Answered failing) {
    return failing.answers().servedBefore() == 0
        && failing
            .logs()
            .successes()
            .anyMatch(one -> one.since().plusSeconds(30).isBefore(failing.event().since()));
  }

  /** No replica of the backend has seen the route since, with any outcome. */
  private static boolean isTheLast(Answered served, List<Answered> all) {
    return all.stream()
        .noneMatch(one ->
            one.logs().equals(served.logs())
                && one.answers().route().equals(served.answers().route())
                && one.event().at().isAfter(served.event().at()));
  }

  private static LoggedHarm found(Answered served, List<Answered> instead) {
    Situation situation = served.logs().situation();
    Workload backend = served.logs().workload();
    Instant onset = WorkloadLogs.since(instead.stream().map(Answered::event).toList());
    Optional<WorkloadLogs> gateway = gateway(served, instead, onset);
    Optional<Answered> wrong =
        instead.stream()
            .filter(one ->
                !gateway.equals(Optional.of(one.logs())) && one.answers().servedBefore() == 0)
            .findFirst();
    String route = served.answers().route();
    Text summary =
        wrong
            .map(one -> Text.of("diagnosis.misrouted-to", route, backend, one.logs().workload()))
            .orElseGet(() -> Text.of("diagnosis.misrouted", route, backend));
    Answered shown = wrong.orElse(instead.getFirst());
    Text harm =
        Phrases.fails(
            situation,
            new FailingRequests(shown.logs().workload(), shown.event(), shown.answers()));
    Suspect suspect =
        gateway
            .map(one -> ofGateway(one, onset, summary, backend))
            .orElseGet(() -> ofIngress(shown.logs(), summary, backend));
    return new LoggedHarm(
        harm,
        suspect
            .reason("route")
            .because(
                Text.of(
                    "diagnosis.requests-stopped",
                    backend,
                    route,
                    Phrases.moment(served.event().at())))
            .because(harm));
  }

  /** Among those that pass the route on, the one that was changed, or else the last on its way. */
  private static Optional<WorkloadLogs> gateway(
      Answered served, List<Answered> instead, Instant onset) {
    Situation situation = served.logs().situation();
    return situation.path().stream()
        .map(one -> new WorkloadLogs(situation, one))
        .filter(one -> !one.equals(served.logs()))
        .filter(one -> instead.stream().anyMatch(failing -> passesOn(one, failing, onset)))
        .min(
            Comparator.comparing((WorkloadLogs one) -> one.changeBefore(onset).isEmpty())
                .thenComparingInt(WorkloadLogs::reach));
  }

  private static boolean passesOn(WorkloadLogs gateway, Answered failing, Instant onset) {
    if (!failing.logs().equals(gateway)) {
      return gateway.callees().contains(failing.logs());
    }
    return !isNewToIt(failing)
        && (failing.answers().servedBefore() > 0 || gateway.changeBefore(onset).isPresent());
  }

  private static Suspect ofGateway(
      WorkloadLogs gateway, Instant onset, Text summary, Workload backend) {
    Suspect suspect = gateway.suspect(CauseKind.WRONG_ADDRESS, "", summary);
    return switch (gateway.changeBefore(onset).orElse(null)) {
      case ConfigEdit edit -> edit.suspect(summary);
      case RecentChange.Released one ->
          suspect.blame(one.situation(), one.workload(), one.release(), one.fields());
      case null -> suspect.advise(Text.of("diagnosis.misrouted-advice", backend));
    };
  }

  /**
   * Without a known gateway, the cause is an Ingress that leads to the wrong backend, or has the
   * name of the right one.
   */
  private static Suspect ofIngress(WorkloadLogs wrong, Text summary, Workload backend) {
    Situation situation = wrong.situation();
    List<String> names =
        situation.services().of(wrong.workload()).stream().map(ApiObject::name).toList();
    return situation
        .cluster()
        .all("Ingress", backend.namespace())
        .filter(one ->
            Services.ofIngress(one).stream()
                .anyMatch(to -> names.contains(to.path("name").asText())))
        .max(Comparator.comparing(ApiObject::written))
        .map(one ->
            new Suspect(CauseKind.INGRESS, one, summary).because(Phrases.written(situation, one)))
        .orElseGet(() -> new Suspect(CauseKind.WRONG_ADDRESS, backend.resource(), summary))
        .in(wrong.workload())
        .advise(Text.of("diagnosis.misrouted-advice", backend));
  }
}
