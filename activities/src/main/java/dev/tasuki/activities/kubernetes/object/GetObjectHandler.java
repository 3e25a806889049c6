package dev.tasuki.activities.kubernetes.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.FlatObjects;
import dev.tasuki.catalogue.argocd.SyncApplication;
import dev.tasuki.catalogue.kubernetes.GetObject.Input;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.ReviewedKinds;
import dev.tasuki.catalogue.kubernetes.object.KubernetesObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/** Reads one object. */
public record GetObjectHandler(KubernetesClients clients)
    implements ReadingHandler<Input, KubernetesObject> {

  @Override
  public KubernetesObject read(Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    Optional<String> whole = ReviewedKinds.wholeVersion(input.apiVersion(), input.kind());
    Optional<Kind> known =
        whole.isEmpty()
            ? Optional.of(Kinds.known(contract().name(), input.kind()))
            : Optional.empty();
    ObjectPlace place =
        new ObjectPlace(
            known.map(Kind::apiVersion).orElseGet(whole::orElseThrow),
            input.kind(),
            input.namespace(),
            input.name());
    OneObject one = OneObject.toRead(clients, attempt, place);
    ObjectNode object = one.getTree();
    one.otherCluster().ifPresent(cluster -> object.put(SyncApplication.CLUSTER, cluster));
    return known
        .map(kind -> FlatObjects.of(client, kind, object, key -> true))
        .orElseGet(() -> FlatObjects.custom(place.apiVersion(), place.kind(), object));
  }
}
