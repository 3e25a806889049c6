package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A snapshot with the path of requests through it, from the subject on. This is what rules read.
 */
public final class Situation {

  private final Cluster cluster;
  private final List<Workload> workloads;
  private final List<Workload> current;
  private final Services services;
  private final WorkloadControllers controllers;
  private final DiagnosisSubject subject;
  private final TeamKnowledge knowledge;
  private final Traffic traffic;
  private final Map<Workload, Calls.Found> calls = new HashMap<>();
  private final Map<Workload, List<Workload>> callers = new HashMap<>();

  /** By identity, because equal workloads may have been given different pods. */
  private final IdentityHashMap<Workload, List<Pod>> failingPods = new IdentityHashMap<>();

  private final Map<Workload, Integer> depths = new LinkedHashMap<>();

  public Situation(Snapshot snapshot) {
    cluster = new Cluster(snapshot);
    workloads = Workload.in(cluster);
    services = new Services(cluster, workloads);
    knowledge = new TeamKnowledge(cluster);
    traffic = new Traffic(cluster, services, workloads);
    controllers = new WorkloadControllers(cluster, workloads);
    current = new CurrentWorkloads(cluster, workloads, controllers).in(namespace());
    subject = DiagnosisSubject.of(cluster, workloads, current, services, controllers);
    subject.workloads().forEach(one -> depths.put(one, 0));
    subject
        .workload()
        .map(controllers::successors)
        .orElse(List.of())
        .forEach(one -> depths.put(one, 0));
    Deque<Workload> open = new ArrayDeque<>(depths.keySet());
    while (!open.isEmpty()) {
      Workload caller = open.remove();
      callees(caller).stream()
          .filter(next -> depths.putIfAbsent(next, depth(caller) + 1) == null)
          .forEach(open::add);
    }
  }

  public Cluster cluster() {
    return cluster;
  }

  public Services services() {
    return services;
  }

  public WorkloadControllers controllers() {
    return controllers;
  }

  public DiagnosisSubject subject() {
    return subject;
  }

  public Traffic traffic() {
    return traffic;
  }

  public TeamKnowledge knowledge() {
    return knowledge;
  }

  /** With what its team has added. */
  public ErrorTable table(Workload workload) {
    return knowledge.table(workload);
  }

  /** False if its work is seen to succeed, whatever it logs. */
  public boolean mayDoHarm(Workload workload) {
    return new ErrorHarm(this).isPossible(workload);
  }

  public String namespace() {
    return cluster.snapshot().asked().namespace();
  }

  public Instant now() {
    return cluster.snapshot().at();
  }

  /** On a busy machine, a log is read some seconds before the snapshot is complete. */
  public Instant logsRead() {
    return now().minusSeconds(15);
  }

  /** Whether a change at this time may be a suspect. */
  public boolean recent(Instant at) {
    return within(cluster.snapshot().asked().recent(), at);
  }

  public boolean within(Duration span, Instant at) {
    return at.plus(span).isAfter(now());
  }

  /** How long ago, such as {@code 3m}. */
  public String age(Instant at) {
    return rounded(Duration.between(at, now()));
  }

  /** In one unit, such as {@code 3m}. */
  public static String rounded(Duration span) {
    long seconds = Math.max(0, span.toSeconds());
    long unit = seconds < 120 ? 1 : seconds < 7200 ? 60 : seconds < 172_800 ? 3600 : 86_400;
    return DurationText.write(Duration.ofSeconds(seconds / unit * unit));
  }

  /** All that were read, on the path or not. */
  public List<Workload> workloads() {
    return workloads;
  }

  /** The subject and what it depends on, the nearest first. */
  public List<Workload> path() {
    return List.copyOf(depths.keySet());
  }

  /** The path, and for a wide subject the rest of its namespace. */
  public List<Workload> examined() {
    return Stream.concat(path().stream(), current.stream().filter(_ -> subject.wide()))
        .distinct()
        .toList();
  }

  /** How many calls away from the subject it is; -1 if it is not on the path. */
  public int depth(Workload workload) {
    return depths.getOrDefault(workload, -1);
  }

  /** Whether the diagnosis is of this one workload. */
  public boolean asksAbout(Workload workload) {
    return !subject.wide() && depth(workload) == 0;
  }

  /** Whether this very object was named. */
  public boolean names(ApiObject object) {
    return object.namespace().equals(namespace())
        && cluster.snapshot().asked().of().equals(object.id());
  }

  /** Whether no object was named. */
  public boolean isOfWholeNamespace() {
    return cluster.snapshot().asked().of().isEmpty();
  }

  /** The calls into the subject, and those of the workloads that are examined. */
  public List<Call> calls() {
    return Stream.concat(
            examined().stream().flatMap(one -> calls(one).stream()),
            subject.services().stream().map(Call::fromOutside))
        .toList();
  }

  public List<Call> calls(Workload caller) {
    return found(caller).calls();
  }

  /** Its errors that name no address. */
  public List<ErrorLine> otherErrors(Workload workload) {
    return found(workload).otherErrors();
  }

  /** All its errors, the oldest first. */
  public List<ErrorLine> errors(Workload workload) {
    return Stream.concat(
            calls(workload).stream().flatMap(call -> call.errors().stream()),
            otherErrors(workload).stream())
        .sorted(Comparator.comparing(ErrorLine::at))
        .toList();
  }

  public List<Workload> backends(Call call) {
    return call.service().map(services::backends).orElse(List.of());
  }

  /**
   * Whether a workload calls its own pods. One that is gone has left an address that no pod has.
   */
  public boolean isAmongMembers(Call call) {
    boolean unknownIp =
        call.address().isIp() && call.setting().isEmpty() && call.service().isEmpty();
    return call.caller()
        .filter(caller ->
            backends(call).contains(caller)
                || (unknownIp
                    && caller.resource().is("StatefulSet")
                    && Services.ports(caller).contains(call.address().port())))
        .isPresent();
  }

  /** These workloads and all to which the steps lead, the nearest first. */
  public static List<Workload> reached(
      List<Workload> from, Function<Workload, Collection<Workload>> step) {
    List<Workload> all = new ArrayList<>(from);
    for (int i = 0; i < all.size(); i++) {
      all.addAll(step.apply(all.get(i)).stream().filter(one -> !all.contains(one)).toList());
    }
    return all;
  }

  /** The other workloads that it calls. */
  public List<Workload> callees(Workload caller) {
    return calls(caller).stream()
        .flatMap(call -> backends(call).stream())
        .filter(one -> !one.equals(caller))
        .distinct()
        .toList();
  }

  /** The other workloads that call it, on the path or not. */
  public List<Workload> callers(Workload called) {
    return callers.computeIfAbsent(
        called, _ -> workloads.stream().filter(one -> callees(one).contains(called)).toList());
  }

  /** Its pods that are not Ready after their start-up time or keep restarting, the worst first. */
  public List<Pod> failing(Workload workload) {
    return failingPods.computeIfAbsent(workload, new PodHealth(this)::failing);
  }

  /** It has fewer pods available than it wants, and not only because some are starting. */
  public boolean isShortOfPods(Workload workload) {
    return workload.lacksPods() && !new PodHealth(this).isSettling(workload);
  }

  /** Its latest release, if that has changed one of these fields, and is recent or incomplete. */
  public Optional<WorkloadRelease> recentRelease(Workload workload, TemplateFields fields) {
    return WorkloadRelease.of(cluster, workload)
        .filter(one -> one.touches(fields) && (recent(one.at()) || one.previousServes()));
  }

  private Calls.Found found(Workload workload) {
    return calls.computeIfAbsent(
        workload,
        _ ->
            new Calls(cluster, services, workload, new HashMap<>())
                .find(new Background(this, workload).remove()));
  }
}
