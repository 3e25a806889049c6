package dev.tasuki.activities.script.kubernetes;

import dev.tasuki.activities.kubernetes.container.Containers;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.activities.kubernetes.workload.WorkloadPods;
import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.configuration.runner.RunnerWorkload;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Chooses a running pod that a declared workload owns. */
record WorkloadSupply(
    ScriptNamespace namespace,
    RunnerWorkload declared,
    Optional<String> pod,
    Optional<String> container,
    Optional<String> stateDirectory)
    implements PodSupply {
  @Override
  public PlaceDescription describe() {
    DeclaredWorkload workload = namespace.workload(declared);
    Map<String, String> details = new TreeMap<>();
    details.put("container", workload.container(container));
    pod.ifPresent(name -> details.put("pod", name));
    return new PlaceDescription(
        workload.shown(), ScriptNamespace.account(workload.template().getSpec()), details);
  }

  @Override
  public Optional<ContainerInstance> likeTheNext() {
    return candidates("").stream().findFirst();
  }

  @Override
  public Reservation reserve(String name, Function<ContainerInstance, Reservation> inside) {
    List<ContainerInstance> running = candidates(name);
    if (running.isEmpty()) {
      String workload = namespace.name() + "/" + declared.reference();
      throw new RunbookException(
          RunbookError.TARGET_NOT_FOUND,
          pod.isPresent()
              ? Text.of("script-pod.foreign", pod.get(), workload)
              : Text.of("script-pod.none", workload));
    }
    return inside.apply(running.getFirst());
  }

  @Override
  public boolean fits(String name, ContainerInstance instance) {
    return candidates(name).contains(instance);
  }

  /**
   * The pod that is likely to live longest comes first: a rollout removes those of old revisions,
   * and scaling down removes the youngest. A pod of an old revision may have another service
   * account than approvers saw, and is then left out.
   */
  @Override
  public List<ContainerInstance> candidates(String prefix) {
    DeclaredWorkload workload = namespace.workload(declared);
    String chosen = workload.container(container);
    String account = ScriptNamespace.account(workload.template().getSpec());
    WorkloadPods pods = WorkloadPods.of(namespace.reading(), workload.object());
    Set<String> current =
        pods.current().stream().map(PodFields::nameOf).collect(Collectors.toSet());
    return pods.all().stream()
        .filter(one -> pod.isEmpty() || pod.get().equals(one.getMetadata().getName()))
        .filter(one -> Containers.runs(one, chosen) && !PodFields.finished(one))
        .filter(one -> account.equals(ScriptNamespace.account(one.getSpec())))
        .sorted(
            Comparator.comparing((Pod one) -> !PodFields.ready(one))
                .thenComparing(one -> !current.contains(PodFields.nameOf(one)))
                .thenComparing(one -> one.getMetadata().getCreationTimestamp())
                .thenComparing(PodFields::nameOf))
        .map(one -> ContainerInstance.of(one, chosen))
        .toList();
  }

  @Override
  public void release(String name, Runnable removeFiles) {
    removeFiles.run();
  }
}
