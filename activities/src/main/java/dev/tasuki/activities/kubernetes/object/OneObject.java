package dev.tasuki.activities.kubernetes.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.ApplicationPlace;
import dev.tasuki.activities.kubernetes.control.ApplicationSearch;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.catalogue.answer.CredentialMasking;
import dev.tasuki.catalogue.argocd.SyncApplication;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * One object of any kind: read, and changed on the condition that it is still the one that was
 * read.
 *
 * <p>Every change is fenced. An {@link ObjectHandler} reads and decides again after a conflict.
 */
public final class OneObject {
  /**
   * A version that no object has: an apply with it makes an object, and meets a conflict where
   * there is one.
   */
  public static final String NO_VERSION = "1";

  /** As who the fields that are set stand in an object's managed fields. */
  static final String FIELD_MANAGER = "tasuki";

  private static final List<String> REHEARSAL = List.of("All");

  private final KubernetesClients clients;
  private final Attempt attempt;
  private final ObjectPlace place;
  private final String cluster;
  private final Predicate<ObjectNode> isMeant;
  private final Text ifMissing;

  /**
   * The object at a place.
   *
   * @param attempt whose call says in which cluster, and as whom; it is fenced before every change
   */
  public OneObject(KubernetesClients clients, Attempt attempt, ObjectPlace place) {
    this(clients, attempt, place, attempt.call().target().name());
  }

  /** The object in the management cluster of the call's target, or in the target itself. */
  public OneObject(KubernetesClients clients, Attempt attempt, ObjectPlace place, String cluster) {
    this(clients, attempt, place, cluster, _ -> true, Text.EMPTY);
  }

  /** An Application, in whichever cluster holds it. */
  public OneObject(KubernetesClients clients, Attempt attempt, ApplicationPlace application) {
    this(
        clients,
        attempt,
        new ObjectPlace(
            "argoproj.io/v1alpha1",
            Controller.APPLICATION,
            application.namespace(),
            application.name()),
        application.cluster(),
        application.isMeant(),
        application.ifMissing());
  }

  private OneObject(
      KubernetesClients clients,
      Attempt attempt,
      ObjectPlace place,
      String cluster,
      Predicate<ObjectNode> isMeant,
      Text ifMissing) {
    this.clients = clients;
    this.attempt = attempt;
    this.place = place;
    this.cluster = cluster;
    this.isMeant = isMeant;
    this.ifMissing = ifMissing;
  }

  /**
   * The object that a step reads. An Application may be in the management cluster; the generic
   * changes never go there, because they could give it another destination.
   */
  static OneObject toRead(KubernetesClients clients, Attempt attempt, ObjectPlace place) {
    return ApplicationSearch.isApplication(place.apiVersion(), place.kind())
            && !place.namespace().isEmpty()
        ? new OneObject(
            clients,
            attempt,
            ApplicationPlace.of(clients, attempt.call(), place.namespace(), place.name()))
        : new OneObject(clients, attempt, place);
  }

  /** As users name it. */
  public String shown() {
    return place.shown();
  }

  /** The cluster that holds it; absent if that is the call's target. */
  public Optional<String> otherCluster() {
    return Optional.of(cluster).filter(name -> !name.equals(attempt.call().target().name()));
  }

  /** A change of it, whose approval names the cluster if that is not the call's target. */
  public <O> Prepared<O> located(Prepared<O> change) {
    if (otherCluster().isEmpty()) {
      return change;
    }
    // A run that began before there was such a fact keeps none, and the UID differs anyway.
    boolean bound =
        attempt
            .call()
            .approvedFacts()
            .map(facts -> facts.containsKey(SyncApplication.CLUSTER))
            .orElse(true);
    return change.with(
        bound ? Map.of(SyncApplication.CLUSTER, cluster) : Map.of(),
        Text.of("application.in-management", place.shown(), cluster));
  }

  /** Reads the object with the read-only identity. */
  public Optional<GenericKubernetesResource> find() {
    KubernetesSerialization serialization =
        clients.of(cluster, Identity.READ).getKubernetesSerialization();
    return findTree()
        .map(read -> serialization.convertValue(read, GenericKubernetesResource.class));
  }

  /** The same as the API server sent it; {@code TARGET_NOT_FOUND} if there is none. */
  ObjectNode getTree() {
    return findTree().orElseThrow(this::notFound);
  }

  private Optional<ObjectNode> findTree() {
    KubernetesClient client = clients.of(cluster, Identity.READ);
    ResourceDefinitionContext definition =
        ifMissing.isEmpty()
            ? place.definition(client)
            : ApiPaths.served(client, place.apiVersion(), place.kind()).orElseThrow(this::notFound);
    return new ObjectReads(client).get(definition, place.namespace(), place.name()).filter(isMeant);
  }

  /**
   * Reads a subresource using the read identity.
   *
   * @throws RunbookException {@code TARGET_NOT_FOUND}
   */
  public GenericKubernetesResource get(String subresource) {
    if (subresource.isEmpty()) {
      return get();
    }
    KubernetesClient client = clients.of(cluster, Identity.READ);
    // The client answers null for a 404.
    return Optional.ofNullable(client.raw(place.path(client) + "/" + subresource))
        .map(text ->
            client.getKubernetesSerialization().unmarshal(text, GenericKubernetesResource.class))
        .orElseThrow(this::notFound);
  }

  /**
   * Reads the object with the read-only identity.
   *
   * @throws RunbookException {@code TARGET_NOT_FOUND}
   */
  public GenericKubernetesResource get() {
    return find().orElseThrow(this::notFound);
  }

  /**
   * Reads the object for a change or its preview; empty if it does not exist.
   *
   * @throws RunbookException {@code TARGET_UNTOUCHABLE} if the object is protected
   */
  public Optional<GenericKubernetesResource> findToChange(String action) {
    // Also check before reading: the identity may lack read access to a protected object.
    ProtectedObjects.check(clients, cluster, action, place, Optional.empty());
    Optional<GenericKubernetesResource> found = find();
    ProtectedObjects.check(clients, cluster, action, place, found);
    return found;
  }

  /**
   * Like {@link #findToChange}, but the object must exist.
   *
   * @throws RunbookException {@code TARGET_NOT_FOUND}, {@code TARGET_UNTOUCHABLE}
   */
  public GenericKubernetesResource getToChange(String action) {
    return findToChange(action).orElseThrow(this::notFound);
  }

  private RunbookException notFound() {
    Text none = Text.of("object.not-found", cluster, place.shown());
    return new RunbookException(
        RunbookError.TARGET_NOT_FOUND,
        ifMissing.isEmpty() ? none : Text.of("application.missing", none, ifMissing));
  }

  /**
   * Sends a JSON merge patch on the condition of the UID and the resource version that were read.
   *
   * @param subresource empty for the object itself
   * @return the updated object
   * @throws io.fabric8.kubernetes.client.KubernetesClientException 409 when it changed meanwhile
   */
  public GenericKubernetesResource merge(
      HasMetadata read, Map<String, Object> patch, String subresource) {
    return merged(PatchType.JSON_MERGE, read, patch, subresource, List.of());
  }

  /** Returns the result of a server-side dry run of {@link #merge}. */
  public GenericKubernetesResource rehearseMerge(
      HasMetadata read, Map<String, Object> patch, String subresource) {
    return merged(PatchType.JSON_MERGE, read, patch, subresource, REHEARSAL);
  }

  /**
   * The same by a strategic merge patch: of a list whose items have names, such as containers, it
   * touches none but those in it. Only for Kubernetes' own kinds.
   */
  public GenericKubernetesResource mergeByName(
      HasMetadata read, Map<String, Object> patch, String subresource) {
    return merged(PatchType.STRATEGIC_MERGE, read, patch, subresource, List.of());
  }

  /** Returns the result of a server-side dry run of {@link #mergeByName}. */
  public GenericKubernetesResource rehearseMergeByName(
      HasMetadata read, Map<String, Object> patch, String subresource) {
    return merged(PatchType.STRATEGIC_MERGE, read, patch, subresource, REHEARSAL);
  }

  private GenericKubernetesResource merged(
      PatchType type,
      HasMetadata read,
      Map<String, Object> patch,
      String subresource,
      List<String> dryRun) {
    SortedMap<String, Object> metadata = new TreeMap<>();
    if (patch.get("metadata") instanceof Map<?, ?> given) {
      given.forEach((key, value) -> metadata.put(String.valueOf(key), value));
    }
    metadata.put("uid", read.getMetadata().getUid());
    metadata.put("resourceVersion", read.getMetadata().getResourceVersion());
    SortedMap<String, Object> body = new TreeMap<>(patch);
    body.put("metadata", metadata);
    return patched(
        new PatchContext.Builder()
            .withPatchType(type)
            .withFieldManager(FIELD_MANAGER)
            .withDryRun(dryRun)
            .build(),
        subresource,
        body);
  }

  /**
   * Makes it be as a manifest says, by server-side apply.
   *
   * @param manifest with {@code apiVersion}, {@code kind} and {@code metadata}; the caller sets the
   *     UID in it where the object is there already
   * @param force take fields over from other managers
   * @throws io.fabric8.kubernetes.client.KubernetesClientException 409 when another manager owns a
   *     field that it sets, or when it has another UID
   */
  public GenericKubernetesResource apply(Map<String, Object> manifest, boolean force) {
    return applied(manifest, force, List.of());
  }

  /** Returns the result of a server-side dry run of {@link #apply}. */
  public GenericKubernetesResource rehearseApply(Map<String, Object> manifest, boolean force) {
    return applied(manifest, force, REHEARSAL);
  }

  private GenericKubernetesResource applied(
      Map<String, Object> manifest, boolean force, List<String> dryRun) {
    return patched(
        new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager(FIELD_MANAGER)
            .withForce(force)
            .withDryRun(dryRun)
            .build(),
        "",
        manifest);
  }

  /** A value that was read masked and is written back would destroy the real one. */
  private void refuseMasked(Map<String, Object> body) {
    if (CredentialMasking.isMarked(Json.write(body))) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("object.masked", place.shown()));
    }
  }

  private GenericKubernetesResource patched(
      PatchContext context, String subresource, Map<String, Object> body) {
    refuseMasked(body);
    KubernetesClient client = clients.changing(attempt.call(), cluster);
    String path = place.path(client);
    if (!context.getDryRun().equals(REHEARSAL)) {
      attempt.fence();
    }
    return new Patching(client)
        .send(subresource.isEmpty() ? path : path + "/" + subresource, context, Json.write(body));
  }

  /**
   * Makes it, which needs no right to patch.
   *
   * @throws io.fabric8.kubernetes.client.KubernetesClientException 409 when there is one
   */
  public GenericKubernetesResource create(Map<String, Object> manifest) {
    return created(manifest, false);
  }

  /** What {@link #create} would make, by the server's own dry run. */
  public GenericKubernetesResource rehearseCreate(Map<String, Object> manifest) {
    return created(manifest, true);
  }

  private GenericKubernetesResource created(Map<String, Object> manifest, boolean rehearsal) {
    refuseMasked(manifest);
    KubernetesClient client = clients.changing(attempt.call(), cluster);
    var request =
        client
            .genericKubernetesResources(place.definition(client))
            .inNamespace(place.namespace())
            .resource(
                client
                    .getKubernetesSerialization()
                    .convertValue(manifest, GenericKubernetesResource.class));
    if (!rehearsal) {
      attempt.fence();
    }
    return request.dryRun(rehearsal).create();
  }

  /**
   * Asks for its deletion, if it is still as it was read.
   *
   * @param propagation {@code Background}, {@code Foreground} or {@code Orphan}
   * @param graceSeconds absent for its own
   * @return false if it was gone
   * @throws io.fabric8.kubernetes.client.KubernetesClientException 409 when it changed meanwhile
   */
  public boolean delete(HasMetadata read, String propagation, Optional<Long> graceSeconds) {
    return deleted(unchanged(read, propagation, graceSeconds));
  }

  /** Whether {@link #delete} would be let through, by the server's own dry run. */
  boolean rehearseDelete(HasMetadata read, String propagation, Optional<Long> graceSeconds) {
    return deleted(unchanged(read, propagation, graceSeconds).withDryRun(REHEARSAL));
  }

  /** Asks for its deletion, if it still has that UID, whatever else of it has changed. */
  public boolean deleteAnyVersion(String uid, String propagation, Optional<Long> graceSeconds) {
    return deleted(options(uid, propagation, graceSeconds));
  }

  private static DeleteOptionsBuilder unchanged(
      HasMetadata read, String propagation, Optional<Long> graceSeconds) {
    return options(read.getMetadata().getUid(), propagation, graceSeconds)
        .editPreconditions()
        .withResourceVersion(read.getMetadata().getResourceVersion())
        .endPreconditions();
  }

  private static DeleteOptionsBuilder options(
      String uid, String propagation, Optional<Long> graceSeconds) {
    DeleteOptionsBuilder options =
        new DeleteOptionsBuilder()
            .withPropagationPolicy(propagation)
            .withNewPreconditions()
            .withUid(uid)
            .endPreconditions();
    graceSeconds.ifPresent(options::withGracePeriodSeconds);
    return options;
  }

  private boolean deleted(DeleteOptionsBuilder options) {
    KubernetesClient client = clients.changing(attempt.call(), cluster);
    String path = place.path(client);
    if (!options.hasDryRun()) {
      attempt.fence();
    }
    try {
      // The client answers null for a 404 to a request without a body, and throws with one.
      return client.raw(path, "DELETE", options.build()) != null;
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return false;
      }
      throw e;
    }
  }
}
