package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.ApplicationSearch;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.activities.kubernetes.view.FlatObjects;
import dev.tasuki.catalogue.argocd.SyncApplication;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.ListObjects.Input;
import dev.tasuki.catalogue.kubernetes.ListObjects.Output;
import dev.tasuki.catalogue.kubernetes.ReviewedKinds;
import dev.tasuki.catalogue.kubernetes.object.CustomObject;
import dev.tasuki.catalogue.kubernetes.object.KubernetesObject;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Lists objects of a kind. */
public record ListObjectsHandler(KubernetesClients clients)
    implements ReadingHandler<Input, Output> {
  private static final long KEPT_CHARACTERS = 16L * 1024 * 1024;
  private static final Comparator<KubernetesObject> BY_NAME =
      Comparator.comparing(KubernetesObject::namespace).thenComparing(KubernetesObject::name);

  @Override
  public Output read(Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    ObjectReads.Wanted wanted =
        new ObjectReads.Wanted(
            input.namespace(), input.fields(), input.selector(), Math.toIntExact(input.limit()));
    Optional<String> whole = ReviewedKinds.wholeVersion(input.apiVersion(), input.kind());
    List<KubernetesObject> items =
        whole.isEmpty()
            ? known(client, Kinds.known(contract().name(), input.kind()), wanted, input)
            : custom(attempt.call(), whole.get(), wanted, input);
    return new Output(items.stream().sorted(BY_NAME).toList());
  }

  private static List<KubernetesObject> known(
      KubernetesClient client, Kind kind, ObjectReads.Wanted wanted, Input input) {
    return new ObjectReads(client)
        .list(
            ApiPaths.definition(kind),
            wanted,
            object -> FlatObjects.of(client, kind, object, input.labelKeys()::contains));
  }

  /** The Applications of a cluster are its own, and those that deploy to it from another one. */
  private List<KubernetesObject> custom(
      ActionCall call, String apiVersion, ObjectReads.Wanted wanted, Input input) {
    KubernetesClient client = clients.reading(call);
    String target = call.target().name();
    if (!ApplicationSearch.isApplication(apiVersion, input.kind())
        || clients.argoCd(target).management().isEmpty()) {
      return custom(client, apiVersion, wanted, input);
    }
    List<KubernetesObject> all = new ArrayList<>();
    if (ApiPaths.served(client, apiVersion, input.kind()).isPresent()) {
      all.addAll(custom(client, apiVersion, wanted, input));
    }
    for (ApplicationSearch.Found found : new ApplicationSearch(clients, target).managed(wanted)) {
      all.add(
          FlatObjects.custom(
              apiVersion,
              input.kind(),
              found.object().put(SyncApplication.CLUSTER, found.cluster())));
    }
    return all;
  }

  /** Custom objects are kept whole, so their total size is limited. */
  private static List<KubernetesObject> custom(
      KubernetesClient client, String apiVersion, ObjectReads.Wanted wanted, Input input) {
    AtomicLong kept = new AtomicLong();
    return new ObjectReads(client)
        .list(
            ApiPaths.definition(client, apiVersion, input.kind()),
            wanted,
            object -> {
              CustomObject custom = FlatObjects.custom(apiVersion, input.kind(), object);
              if (kept.addAndGet(Json.write(custom).length()) > KEPT_CHARACTERS) {
                throw new RunbookException(
                    RunbookError.TARGET_INVALID,
                    Text.of("list.too-large", input.kind(), KEPT_CHARACTERS / (1024 * 1024)));
              }
              return custom;
            });
  }
}
