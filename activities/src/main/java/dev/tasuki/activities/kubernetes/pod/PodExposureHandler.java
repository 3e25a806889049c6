package dev.tasuki.activities.kubernetes.pod;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.PodSecrets;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.QuarantinePods;
import dev.tasuki.catalogue.kubernetes.diagnosis.PodExposure.Input;
import dev.tasuki.catalogue.kubernetes.diagnosis.PodExposure.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Reads a pod and the policies beside it. Commands and values stay in the worker. */
public record PodExposureHandler(KubernetesClients clients)
    implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    Pod pod = client.pods().inNamespace(input.namespace()).withName(input.pod()).get();
    if (pod == null) {
      throw new RunbookException(
          RunbookError.TARGET_NOT_FOUND,
          Text.of("pod.not-found", attempt.call().target().name(), input.namespace(), input.pod()));
    }
    return of(
        client.getKubernetesSerialization().convertValue(pod.getSpec(), Map.class),
        OpenPolicies.all(client, input.namespace()));
  }

  static Output of(Map<?, ?> spec, List<NetworkPolicy> policies) {
    List<SortedMap<String, Object>> volumes = Tree.maps(spec, "volumes");
    List<String> access = new ArrayList<>(List.of("hostNetwork", "hostPID", "hostIPC"));
    access.removeIf(shared -> !Tree.yes(spec, shared));
    if (volumes.stream().anyMatch(volume -> volume.containsKey("hostPath"))) {
      access.add("hostPath");
    }
    if (PodSecrets.containers(spec).stream()
        .anyMatch(one -> Tree.yes(one, "securityContext", "privileged"))) {
      access.add("privileged");
    }
    // The label's value is that of no particular incident.
    List<String> open = OpenPolicies.names(policies, Map.of(QuarantinePods.LABEL, "any"));
    return new Output(access, open, PodSecrets.of(spec));
  }
}
