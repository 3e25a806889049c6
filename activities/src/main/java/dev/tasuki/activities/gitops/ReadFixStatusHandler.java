package dev.tasuki.activities.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.compare.FaultDigests;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedObjects;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.catalogue.gitops.FaultyValue;
import dev.tasuki.catalogue.gitops.ReadFixStatus;
import dev.tasuki.catalogue.kubernetes.ReviewedKinds;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.Map;

/** Compares the objects in the cluster with the bad values that a fix corrects. */
public record ReadFixStatusHandler(KubernetesClients clients)
    implements ReadingHandler<ReadFixStatus.Input, ReadFixStatus.Output> {
  @Override
  public ReadFixStatus.Output read(ReadFixStatus.Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    Map<String, RenderedObjects> live = new HashMap<>();
    for (FaultyValue fault : input.faults()) {
      ObjectField field = ObjectField.of(fault);
      RenderedObjects object =
          live.computeIfAbsent(field.namespace() + "/" + field.object(), _ -> read(client, field));
      if (object.has(field) && FaultDigests.isIn(fault, object)) {
        return new ReadFixStatus.Output(
            false, Text.of("gitops.not-arrived", field.object(), field.shown()));
      }
    }
    return new ReadFixStatus.Output(true, Text.of("gitops.arrived"));
  }

  private static RenderedObjects read(KubernetesClient client, ObjectField field) {
    String[] kindAndName = field.object().split("/", 2);
    boolean readable = kindAndName.length == 2 && !kindAndName[0].equals("Secret");
    return new RenderedObjects(
        ReviewedKinds.find(kindAndName[0]).filter(_ -> readable).stream()
            .flatMap(kind ->
                new ObjectReads(client)
                        .get(
                            ApiPaths.definition(client, kind.apiVersion(), kindAndName[0]),
                            field.namespace(),
                            kindAndName[1])
                        .stream())
            .<JsonNode>map(object -> object)
            .toList());
  }
}
