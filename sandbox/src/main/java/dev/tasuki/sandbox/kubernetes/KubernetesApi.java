package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Handles object requests to the fake API server. Not thread-safe: the fake calls it under its
 * lock.
 */
final class KubernetesApi {
  private final ObjectStore store;
  private final EvictionEndpoint evictions;
  private final Controllers controllers;

  KubernetesApi(ObjectStore store, EvictionEndpoint evictions, Controllers controllers) {
    this.store = store;
    this.evictions = evictions;
    this.controllers = controllers;
  }

  /**
   * An answer.
   *
   * @param uid of the thing that was asked for; empty if there is none
   * @param change what is different, in one line; empty if nothing is
   */
  record Outcome(int status, ObjectNode body, String uid, boolean changed, String change) {
    static Outcome unchanged(int status, ObjectNode body) {
      return new Outcome(status, body, Fields.uid(body), false, "");
    }
  }

  /**
   * @throws ApiStatus for every refusal
   */
  Outcome answer(ResourcePath path, LoopbackHttp.Request request) {
    SortedMap<String, String> query = request.parameters();
    boolean dryRun = query.containsKey("dryRun");
    if (path.subresource().matches("exec|attach|portforward|proxy")) {
      throw ApiStatus.of(400, "BadRequest", "no container runs in this fake cluster");
    }
    if (path.subresource().equals("scale")) {
      return scale(path, request);
    }
    return switch (request.method()) {
      case "GET" ->
          Outcome.unchanged(
              200,
              Tables.asAsked(
                  request,
                  path.resource(),
                  path.name().isEmpty() ? list(path, query) : find(path)));
      case "POST" ->
          path.subresource().equals("eviction") && path.resource().equals(Resource.PODS)
              ? evict(path, request, dryRun)
              : create(path, request, dryRun);
      case "PUT", "PATCH" -> {
        ObjectNode before = find(path);
        yield change(path, before, written(before, request), request);
      }
      case "DELETE" -> delete(path, request);
      default -> throw methodNotAllowed();
    };
  }

  private static ApiStatus methodNotAllowed() {
    return ApiStatus.of(405, "MethodNotAllowed", "the server does not allow this method");
  }

  /** What a PUT or a PATCH makes of an object. */
  private static ObjectNode written(ObjectNode before, LoopbackHttp.Request request) {
    return switch (request.method()) {
      case "PUT" -> Patches.object(request.body());
      case "PATCH" -> Patches.apply(before, request.header("content-type"), request.body());
      default -> throw methodNotAllowed();
    };
  }

  private Outcome scale(ResourcePath path, LoopbackHttp.Request request) {
    ObjectNode before = find(path);
    if (!Scales.OF.contains(path.resource())) {
      throw ApiStatus.noResource();
    }
    if (request.method().equals("GET")) {
      return Outcome.unchanged(200, Scales.of(before));
    }
    ObjectNode after = Scales.applied(written(Scales.of(before), request), before);
    Outcome whole = change(path, before, after, request);
    return new Outcome(200, Scales.of(whole.body()), whole.uid(), whole.changed(), whole.change());
  }

  /** Completes a workload, or refuses it. Objects of other kinds are stored as they are sent. */
  private void admit(
      ResourcePath path,
      Optional<ObjectNode> before,
      ObjectNode object,
      LoopbackHttp.Request request) {
    if (!Resource.WORKLOADS.contains(path.resource())) {
      return;
    }
    find(new ResourcePath(Resource.NAMESPACES, "", path.namespace(), ""));
    WorkloadRules rules = new WorkloadRules(path.resource(), object);
    rules.dropUnknownFields("Strict".equals(request.parameters().get("fieldValidation")));
    WorkloadDefaults.fill(path.resource(), object);
    rules.check(before);
  }

  private ObjectNode find(ResourcePath path) {
    return store.find(path.resource(), path.key()).orElseThrow(() -> ApiStatus.notFound(path));
  }

  private ObjectNode list(ResourcePath path, SortedMap<String, String> query) {
    List<ObjectNode> fitting =
        store.all(path.resource(), each -> Selectors.fits(path, query, each));
    String after = query.getOrDefault("continue", "");
    List<ObjectNode> rest =
        fitting.stream()
            .filter(each -> Fields.key(each, path.resource()).compareTo(after) > 0)
            .toList();
    int limit = Integer.parseInt(query.getOrDefault("limit", "0"));
    boolean whole = limit <= 0 || rest.size() <= limit;
    List<ObjectNode> page = whole ? rest : rest.subList(0, limit);
    ObjectNode body = Json.mapper().createObjectNode();
    body.put("kind", path.resource().kind() + "List");
    body.put("apiVersion", path.resource().apiVersion());
    ObjectNode meta = body.putObject("metadata");
    meta.put("resourceVersion", Long.toString(store.version()));
    if (!whole) {
      meta.put("continue", Fields.key(page.getLast(), path.resource()));
      meta.put("remainingItemCount", rest.size() - limit);
    }
    body.putArray("items").addAll(page);
    return body;
  }

  private Outcome evict(ResourcePath path, LoopbackHttp.Request request, boolean dryRun) {
    ObjectNode eviction = Patches.object(request.body());
    boolean dry = dryRun || !eviction.at("/deleteOptions/dryRun").isEmpty();
    String uid = store.find(Resource.PODS, path.key()).map(Fields::uid).orElse("");
    boolean changed = evictions.evict(path, eviction, dry);
    return new Outcome(201, ApiStatus.success(201), uid, changed, "");
  }

  private Outcome create(ResourcePath path, LoopbackHttp.Request request, boolean dryRun) {
    ObjectNode object = Patches.object(request.body());
    if (path.resource().namespaced()) {
      Fields.meta(object).put("namespace", path.namespace());
    }
    admit(path, Optional.empty(), object, request);
    String key = Fields.key(object, path.resource());
    if (store.find(path.resource(), key).isPresent()) {
      throw ApiStatus.of(
          409,
          "AlreadyExists",
          path.resource().plural() + " \"" + Fields.name(object) + "\" already exists");
    }
    if (dryRun) {
      return Outcome.unchanged(201, object);
    }
    ObjectNode created = store.create(path.resource(), object);
    return new Outcome(201, created, Fields.uid(created), true, "");
  }

  private Outcome change(
      ResourcePath path, ObjectNode before, ObjectNode after, LoopbackHttp.Request request) {
    JsonNode meta = after.path("metadata");
    String uid = Fields.uid(before);
    if (!meta.path("uid").asText(uid).equals(uid)) {
      throw ApiStatus.conflict(
          path,
          "Precondition failed: UID in precondition: "
              + Fields.uid(after)
              + ", UID in object meta: "
              + uid);
    }
    String version = before.at("/metadata/resourceVersion").asText();
    String given = meta.path("resourceVersion").asText("");
    if (!given.isEmpty() && !given.equals(version)) {
      throw ApiStatus.conflict(
          path,
          "the object has been modified; please apply your changes to the latest version and try again");
    }
    ObjectNode next = after.deepCopy();
    Fields.meta(next).put("uid", uid);
    Fields.meta(next).put("resourceVersion", version);
    Fields.meta(next)
        .setAll(Fields.meta(before).deepCopy().retain("name", "namespace", "creationTimestamp"));
    admit(path, Optional.of(before), next, request);
    String difference = Patches.difference(before, next);
    if (difference.isEmpty() || request.parameters().containsKey("dryRun")) {
      return Outcome.unchanged(200, difference.isEmpty() ? before : next);
    }
    return new Outcome(200, store.put(path.resource(), next), uid, true, difference);
  }

  private Outcome delete(ResourcePath path, LoopbackHttp.Request request) {
    ObjectNode object = find(path);
    ObjectNode options =
        request.body().isEmpty() ? object.objectNode() : Patches.object(request.body());
    EvictionEndpoint.precondition(path, object, options.path("preconditions"));
    boolean dryRun = KubernetesRequest.of(request).rehearsal();
    boolean already = Fields.terminating(object);
    if (!dryRun && path.resource().equals(Resource.PODS) && !already) {
      controllers.terminate(object);
    } else if (!dryRun && !already && options.path("propagationPolicy").asText().equals("Orphan")) {
      store.remove(path.resource(), path.key());
    } else if (!dryRun && !already) {
      controllers.delete(path.resource(), object);
    }
    return new Outcome(200, ApiStatus.success(200), Fields.uid(object), !dryRun && !already, "");
  }
}
