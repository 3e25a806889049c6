package dev.tasuki.activities.kubernetes.usage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.PodSecrets;
import dev.tasuki.catalogue.kubernetes.usage.FindUsers.Input;
import dev.tasuki.catalogue.kubernetes.usage.FindUsers.Output;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.values.json.Json;
import java.util.List;

/** Finds the owners of the pods that name a Secret or a claim. */
public record FindUsersHandler(KubernetesClients clients) implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    List<String> users =
        new ClusterInventory(clients.reading(attempt.call()))
            .pods(input.namespace()).stream()
                .filter(pod -> uses(pod.resource().at("/spec"), input.of()))
                .map(Pod::workload)
                .distinct()
                .sorted()
                .toList();
    return new Output(
        users.stream().filter(ClusterInventory::rolls).toList(),
        users.stream().filter(user -> !ClusterInventory.rolls(user)).toList());
  }

  private static boolean uses(JsonNode spec, String object) {
    List<String> names =
        object.startsWith("Secret/")
            ? PodSecrets.of(Json.tree(spec))
            : spec.path("volumes").findValuesAsText("claimName");
    return names.contains(object.substring(object.indexOf('/') + 1));
  }
}
