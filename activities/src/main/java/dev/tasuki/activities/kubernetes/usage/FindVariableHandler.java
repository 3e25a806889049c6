package dev.tasuki.activities.kubernetes.usage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.catalogue.kubernetes.usage.FindVariable.Input;
import dev.tasuki.catalogue.kubernetes.usage.FindVariable.Output;
import dev.tasuki.catalogue.kubernetes.usage.FindVariable.Place;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Resolves one variable of each container as the kubelet does: the last definition counts. */
public record FindVariableHandler(KubernetesClients clients)
    implements ReadingHandler<Input, Output> {
  private record Source(ApiObject object, String field) {}

  @Override
  public Output read(Input input, Attempt attempt) {
    ClusterInventory inventory = new ClusterInventory(clients.reading(attempt.call()));
    Set<Place> places = new LinkedHashSet<>();
    Set<String> workloads = new TreeSet<>();
    Set<String> others = new TreeSet<>();
    for (ApiObject workload : inventory.workloads(input.namespace())) {
      for (String container : ClusterInventory.containers(workload).keySet()) {
        List<Source> sources = sources(inventory, workload, container, input.name());
        if (sources.isEmpty()) {
          continue;
        }
        Source last = sources.getLast();
        boolean fits = last.object().text(last.field()).equals(input.value());
        if (last.field().endsWith("/secretKeyRef") || (fits && last.object().is("CronJob"))) {
          others.add(workload.id());
        } else if (fits) {
          places.add(new Place(last.object().id(), last.field()));
          if (ClusterInventory.rolls(workload.id()) && workload.at("/spec/replicas").asInt(1) > 0) {
            workloads.add(workload.id());
          }
        }
      }
    }
    return new Output(List.copyOf(places), List.copyOf(workloads), List.copyOf(others));
  }

  private static List<Source> sources(
      ClusterInventory inventory, ApiObject workload, String container, String name) {
    List<Source> found = new ArrayList<>();
    BiConsumer<JsonNode, String> fromConfigMap =
        (reference, key) ->
            inventory
                .find("ConfigMap", workload.namespace(), reference.path("name").asText())
                .filter(map -> map.at("/data").has(key))
                .ifPresent(map -> found.add(new Source(map, "/data/" + key)));
    for (JsonNode all : workload.list(container + "/envFrom")) {
      String prefix = all.path("prefix").asText();
      if (all.has("configMapRef") && name.startsWith(prefix)) {
        fromConfigMap.accept(all.path("configMapRef"), name.substring(prefix.length()));
      }
    }
    for (int i = 0; i < workload.at(container + "/env").size(); i++) {
      String entry = container + "/env/" + i;
      JsonNode from = workload.at(entry + "/valueFrom");
      if (!workload.text(entry + "/name").equals(name)) {
        continue;
      }
      if (from.has("configMapKeyRef")) {
        fromConfigMap.accept(
            from.path("configMapKeyRef"), from.at("/configMapKeyRef/key").asText());
      } else {
        found.add(
            new Source(
                workload,
                entry + (from.has("secretKeyRef") ? "/valueFrom/secretKeyRef" : "/value")));
      }
    }
    return found;
  }
}
