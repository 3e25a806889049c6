package dev.tasuki.activities.script.kubernetes;

import com.google.common.collect.Streams;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ReturnedFile;
import dev.tasuki.activities.script.ScriptLaunch;
import dev.tasuki.activities.script.ScriptObservation;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.shell.ShellPlace;
import dev.tasuki.configuration.runner.JobRunner;
import dev.tasuki.configuration.runner.PodRunner;
import dev.tasuki.configuration.runner.RunnerGrant;
import dev.tasuki.configuration.runner.RunnerWorkload;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs scripts by exec, in a running pod or in the idle pod of a Job. A reservation names one
 * instance of a container, and {@link ShellPlace} does the rest inside it.
 */
public final class PodPlace implements ScriptPlace {
  private final ScriptNamespace namespace;
  private final PodSupply supply;

  private PodPlace(ScriptNamespace namespace, PodSupply supply) {
    this.namespace = namespace;
    this.supply = supply;
  }

  public static PodPlace inJob(
      KubernetesClients clients, JobRunner runner, RunnerGrant grant, Attempt attempt) {
    var namespace =
        new ScriptNamespace(clients, attempt, runner.namespace(), grant.identity().reads());
    return new PodPlace(namespace, new JobSupply(namespace, runner, grant, InstantSource.system()));
  }

  /** Uses the named pod of the granted workload, or else chooses one. */
  public static PodPlace inWorkload(
      KubernetesClients clients,
      PodRunner runner,
      RunnerGrant grant,
      Optional<String> pod,
      Attempt attempt) {
    RunnerWorkload workload = grant.workload().orElseThrow();
    var namespace = new ScriptNamespace(clients, attempt, workload.namespace(), false);
    return new PodPlace(
        namespace,
        new WorkloadSupply(namespace, workload, pod, grant.container(), runner.stateDirectory()));
  }

  @Override
  public PlaceDescription describe() {
    return supply.describe();
  }

  @Override
  public List<String> digests(List<String> paths, Optional<Reservation> reservation) {
    Map<String, String> digests = new HashMap<>(supply.inImage(paths));
    List<String> others = paths.stream().filter(path -> !digests.containsKey(path)).toList();
    if (!others.isEmpty()) {
      reservation
          .map(it -> PodTicket.of(it).container())
          .or(supply::likeTheNext)
          .map(container -> inside(container).digests(others, reservation))
          .ifPresent(read -> Streams.forEachPair(others.stream(), read.stream(), digests::put));
    }
    return paths.stream().map(path -> digests.getOrDefault(path, BoundPart.UNREAD)).toList();
  }

  @Override
  public Reservation reserve(String name, Duration timeLimit) {
    return supply.reserve(
        name,
        container ->
            new PodTicket(container, inside(container).reserve(name, timeLimit)).reservation());
  }

  @Override
  public void start(Reservation reservation, ScriptLaunch script, Runnable fence) {
    PodTicket ticket = PodTicket.of(reservation);
    if (!supply.fits(reservation.name(), ticket.container())) {
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT, Text.of("script-pod.changed", ticket.container().pod()));
    }
    inside(ticket.container()).start(ticket.inside(), script, fence);
  }

  @Override
  public ScriptObservation observe(
      Reservation reservation, long stdoutOffset, long stderrOffset, Duration wait) {
    PodTicket ticket = PodTicket.of(reservation);
    return inside(ticket.container()).observe(ticket.inside(), stdoutOffset, stderrOffset, wait);
  }

  @Override
  public void fetch(Reservation reservation, ReturnedFile file, Consumer<byte[]> pieces) {
    PodTicket ticket = PodTicket.of(reservation);
    inside(ticket.container()).fetch(ticket.inside(), file, pieces);
  }

  @Override
  public boolean stop(Reservation reservation) {
    PodTicket ticket = PodTicket.of(reservation);
    return inside(ticket.container()).stop(ticket.inside());
  }

  @Override
  public List<Reservation> find(String prefix) {
    return supply.candidates(prefix).stream()
        .flatMap(container ->
            inside(container).find(prefix).stream()
                .map(found -> new PodTicket(container, found).reservation()))
        .toList();
  }

  @Override
  public void cleanUp(Reservation reservation) {
    PodTicket ticket = PodTicket.of(reservation);
    supply.release(reservation.name(), () -> removeFiles(ticket));
  }

  @Override
  public void abandon(String name) {
    supply.release(name, () -> {});
  }

  @Override
  public void close() {
    // Each request has a connection of its own.
  }

  /** Files on a volume outlive a restart, so this enters whichever instance runs in the pod now. */
  private void removeFiles(PodTicket ticket) {
    ContainerInstance used = ticket.container();
    namespace
        .pod(used.pod())
        .filter(used::isIn)
        .ifPresent(
            pod -> inside(ContainerInstance.of(pod, used.container())).cleanUp(ticket.inside()));
  }

  private ShellPlace inside(ContainerInstance container) {
    namespace.refuseProtected();
    return new ShellPlace(
        new ExecShell(namespace, container), supply::describe, supply.stateDirectory());
  }
}
