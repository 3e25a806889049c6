package dev.tasuki.starter.console.status;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.Reading;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.oncall.OnCallShifts;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.status.StatusService;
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
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The status page and its orders. */
@Controller(ConsoleLinks.ROOT + "/status")
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class StatusRoutes {
  private final Visits visits;
  private final StatusService status;
  private final StatusOrders orders;
  private final RunLocks locks;
  private final RunViewers viewers;
  private final Allowances allowances;
  private final ConfiguredTargets targets;
  private final OnCallShifts shifts;

  StatusRoutes(
      Visits visits,
      StatusService status,
      StatusOrders orders,
      RunLocks locks,
      RunViewers viewers,
      Allowances allowances,
      ConfiguredTargets targets,
      OnCallShifts shifts) {
    this.visits = visits;
    this.status = status;
    this.orders = orders;
    this.locks = locks;
    this.viewers = viewers;
    this.allowances = allowances;
    this.targets = targets;
    this.shifts = shifts;
  }

  @Get
  HttpResponse<?> show(HttpRequest<?> request) {
    return visits.show(request, this::page);
  }

  @Post
  @Consumes(MediaType.ALL)
  HttpResponse<?> act(HttpRequest<?> request, @Body byte[] body) {
    return visits.act(request, body, orders::send, this::page);
  }

  /** All at once: without a worker each part waits, and the kill switch must not wait for all. */
  private PageReply page(Visit visit) {
    Person person = visit.person();
    var switches = read(visit, () -> status.switches(person));
    var open = read(visit, () -> status.breakers(person));
    var held = read(visit, () -> locks(visit));
    var night = read(visit, () -> status.readiness(person));
    var onCall = read(visit, () -> shifts.all(person));
    var scheduled = read(visit, () -> status.schedules(person));
    StatusForms forms =
        new StatusForms(
            visit,
            allowances.mayAnything(person, Verb.EXECUTE),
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
}
