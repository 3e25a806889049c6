package dev.tasuki.starter.console.status;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.api.CloseRequest;
import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.record.Target;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.starter.breaker.Breakers;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.Reading;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.oncall.OnCallShifts;
import dev.tasuki.starter.pause.Freezing;
import dev.tasuki.starter.pause.Switching;
import dev.tasuki.starter.readiness.NightlyChecks;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.schedule.Schedules;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The status page and its orders. */
@Controller(ConsoleLinks.ROOT + "/status")
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class StatusRoutes {
  private final Visits visits;
  private final Switching switching;
  private final Freezing freezing;
  private final Breakers breakers;
  private final RunLocks locks;
  private final NightlyChecks nights;
  private final RunViewers viewers;
  private final Allowances allowances;
  private final ConfiguredTargets targets;
  private final OnCallShifts shifts;
  private final Schedules schedules;

  StatusRoutes(
      Visits visits,
      Switching switching,
      Freezing freezing,
      Breakers breakers,
      RunLocks locks,
      NightlyChecks nights,
      RunViewers viewers,
      Allowances allowances,
      ConfiguredTargets targets,
      OnCallShifts shifts,
      Schedules schedules) {
    this.shifts = shifts;
    this.schedules = schedules;
    this.visits = visits;
    this.switching = switching;
    this.freezing = freezing;
    this.breakers = breakers;
    this.locks = locks;
    this.nights = nights;
    this.viewers = viewers;
    this.allowances = allowances;
    this.targets = targets;
  }

  @Get
  HttpResponse<?> show(HttpRequest<?> request) {
    return visits.show(request, this::page);
  }

  @Post
  @Consumes(MediaType.ALL)
  HttpResponse<?> act(HttpRequest<?> request, @Body byte[] body) {
    return visits.act(request, body, visit -> visit.back(order(visit)), this::page);
  }

  /** All at once: without a worker each part waits, and the kill switch must not wait for all. */
  private PageReply page(Visit visit) {
    Person person = visit.person();
    var switches = read(visit, () -> viewers.switches(person, switching.shown()));
    var open = read(visit, () -> viewers.breakers(person, breakers.list()));
    var held = read(visit, () -> locks(visit));
    var night = read(visit, () -> lastNight(person));
    var onCall = read(visit, () -> shifts.all(person));
    var scheduled = read(visit, () -> schedules.list(person));
    StatusForms forms =
        new StatusForms(
            visit,
            allowances.mayAnything(person, Verb.EXECUTE, Optional.empty()),
            targets.all().stream().map(Target::name).toList());
    return new PageReply.Screen(
        "status",
        new StatusPage(
            switches.join(),
            open.join(),
            held.join(),
            night.join(),
            onCall.join(),
            scheduled.join(),
            forms));
  }

  private static <T> CompletableFuture<Reading<T>> read(Visit visit, Supplier<T> part) {
    return CompletableFuture.supplyAsync(
        () -> Reading.of(visit.words(), part), Thread::startVirtualThread);
  }

  private RunLocks.Page locks(Visit visit) {
    RunLocks.Page all = locks.list(visit.page());
    return new RunLocks.Page(viewers.locks(visit.person(), all.locks()), all.more());
  }

  private Optional<ReadinessReport> lastNight(Person person) {
    try {
      return Optional.of(nights.last(person));
    } catch (RunbookException e) {
      if (e.error() != RunbookError.RUN_UNKNOWN) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private Answer order(Visit visit) {
    Person person = visit.person();
    FormValues form = visit.form();
    String reason = form.get("reason");
    return switch (form.order()) {
      case "pause", "resume" -> switching.turn(person, turn(form));
      case "declare", "lift" ->
          freezing.turn(
              person,
              new FreezeRequest(
                  form.order(),
                  form.get("name"),
                  form.find("target").stream().toList(),
                  List.of(),
                  form.moment("until", visit.words().zone()),
                  List.of(),
                  reason,
                  form.clickId()));
      case "close" ->
          breakers.close(
              person,
              new CloseRequest(form.get("runbook"), form.get("target"), reason, form.clickId()));
      case "take" ->
          viewers.answer(
              person,
              () -> locks.take(person, new TakeRequest(form.get("name"), reason, form.clickId())));
      default -> throw form.wrong("do");
    };
  }

  private static SwitchRequest turn(FormValues form) {
    SwitchScope scope =
        form.read(
            "scope",
            word ->
                Stream.of(SwitchScope.values()).filter(it -> it.word().equals(word)).findFirst());
    return new SwitchRequest(
        form.order(),
        form.find("name").filter(_ -> scope == SwitchScope.RUN),
        form.find("name").filter(_ -> scope == SwitchScope.TARGET),
        scope == SwitchScope.EVERYTHING,
        form.get("reason"),
        form.clickId());
  }
}
