package dev.tasuki.activities.gitops;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.YamlValue;
import dev.tasuki.activities.git.YamlValues;
import dev.tasuki.activities.kubernetes.control.Control;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.diagnosis.change.Revision;
import dev.tasuki.diagnosis.change.RevisionHistory;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is wrong with an object, in the terms of its manifest.
 *
 * @param object its kind and name
 * @param changedAt when what deploys it last changed these fields; absent if that is not known
 * @param rollBack whether a diagnosis has blamed a release, which then may be of any age
 * @param chain its controllers, the nearest first
 */
record FaultyFields(
    String namespace,
    String object,
    List<Field> fields,
    Optional<Instant> changedAt,
    boolean rollBack,
    List<Controller> chain) {
  private static final int MOST_REVISIONS = 500;
  private static final Pattern DEPLOYER =
      Pattern.compile("argocd-.*|kustomize-controller|helm-controller");

  /**
   * A scalar field. Each value is empty if it is absent or unknown.
   *
   * @param path in the format of {@link YamlValue#path}
   * @param earlier the value before the release
   * @param wanted the value that the diagnosis proposes
   */
  record Field(List<String> path, String faulty, String earlier, String wanted) {
    Field {
      path = List.copyOf(path);
    }

    String dotted() {
      return String.join(".", path);
    }

    /** Whether it is an amount, of which a diagnosis asks for more or for less. */
    boolean isAmount() {
      return path.contains("resources")
          || path.contains("hard")
          || path.getLast().toLowerCase(Locale.ROOT).endsWith("replicas");
    }
  }

  FaultyFields {
    fields = List.copyOf(fields);
    chain = List.copyOf(chain);
  }

  /**
   * Whether a value is a setting that this object is made from: one of the nearest controller's
   * source, or one in the manifest of a controller. A source further up also has those of other
   * releases.
   */
  boolean mayBeSetBy(YamlValue value, GitSource source) {
    return value.object().isEmpty()
        ? source.deployer().equals(chain.getFirst())
        : chain.stream()
            .anyMatch(
                one ->
                    value.object().equals(one.kind() + "/" + one.name())
                        && (value.namespace().isEmpty()
                            || value.namespace().equals(one.namespace())));
  }

  String name() {
    return object.substring(object.indexOf('/') + 1);
  }

  /** Whether a value stands in the manifest of this object, or in a patch of it. */
  boolean describedBy(YamlValue value) {
    return value.object().equals(object)
        && (value.namespace().isEmpty() || value.namespace().equals(namespace));
  }

  /** The JSON Pointer of what a fix changes. */
  static String pointer(TraceFault.Input input, JsonNode object) {
    if (input.action().equals("roll-back")) {
      return "/spec/template";
    }
    if (!input.action().matches("raise-(memory|cpu)")) {
      return input.field();
    }
    for (String list : List.of("containers", "initContainers")) {
      JsonNode containers = object.at("/spec/template/spec/" + list);
      for (int i = 0; i < containers.size(); i++) {
        if (containers.get(i).path("name").asText().equals(input.container())) {
          return "/spec/template/spec/%s/%d/resources/limits/%s"
              .formatted(list, i, input.action().substring("raise-".length()));
        }
      }
    }
    throw new RunbookException(
        RunbookError.TARGET_NOT_FOUND,
        Text.of("control.no-object", "container", input.container()));
  }

  static FaultyFields of(
      TraceFault.Input input, JsonNode object, Control control, KubernetesClient client) {
    if (input.action().equals("roll-back")) {
      return ofRelease(input, object, control, client);
    }
    String pointer = pointer(input, object);
    List<String> path = path(object, pointer);
    String wanted = input.action().equals("set-field") ? input.value() : Json.write(input.value());
    Map<List<String>, String> now = scalars(path, object.at(pointer).toString());
    Map<List<String>, String> proposed = scalars(path, wanted);
    List<Field> fields =
        differing(now, proposed)
            .map(
                key ->
                    new Field(key, now.getOrDefault(key, ""), "", proposed.getOrDefault(key, "")))
            .toList();
    return new FaultyFields(
        input.namespace(), input.object(), fields, lastDeployed(object), false, control.chain());
  }

  /** What the first release after the last good one changed. Later releases are not to blame. */
  private static FaultyFields ofRelease(
      TraceFault.Input input, JsonNode workload, Control control, KubernetesClient client) {
    RevisionHistory history = history(input, workload, client);
    Optional<Revision> good =
        input.toRevision() > 0
            ? history.all().stream().filter(one -> one.number() == input.toRevision()).findFirst()
            : history.all().reversed().stream()
                .limit(1)
                .flatMap(present -> history.otherReleases(present).stream())
                .findFirst();
    Optional<Revision> bad =
        good.flatMap(
            one ->
                history.otherReleases(one).reversed().stream()
                    .filter(other -> other.number() > one.number())
                    .findFirst());
    if (good.isEmpty() || bad.isEmpty()) {
      return new FaultyFields(
          input.namespace(), input.object(), List.of(), Optional.empty(), true, control.chain());
    }
    List<String> path = List.of("spec", "template");
    Map<List<String>, String> before = scalars(path, good.get().podTemplate().toString());
    Map<List<String>, String> after = scalars(path, bad.get().podTemplate().toString());
    List<Field> fields =
        differing(after, before)
            .filter(key -> !key.getLast().matches("pod-template-hash|.*restarted.*"))
            .map(
                key ->
                    new Field(key, after.getOrDefault(key, ""), before.getOrDefault(key, ""), ""))
            .toList();
    // A template that the workload has had before brings its old revision back.
    Instant created = bad.get().resource().created();
    return new FaultyFields(
        input.namespace(),
        input.object(),
        fields,
        created.isBefore(good.get().resource().created())
            ? lastDeployed(workload)
            : Optional.of(created),
        true,
        control.chain());
  }

  private static RevisionHistory history(
      TraceFault.Input input, JsonNode workload, KubernetesClient client) {
    String kind = input.object().startsWith("Deployment/") ? "ReplicaSet" : "ControllerRevision";
    String labels =
        workload
            .at("/spec/selector/matchLabels")
            .propertyStream()
            .map(label -> label.getKey() + "=" + label.getValue().asText())
            .collect(Collectors.joining(","));
    return new RevisionHistory(
        new ObjectReads(client)
                .list(
                    ApiPaths.definition(client, "apps/v1", kind),
                    new ObjectReads.Wanted(input.namespace(), "", labels, MOST_REVISIONS),
                    item -> new ApiObject(item.put("kind", kind)))
                .stream()
                .filter(revision -> revision.owner().equals(input.object()))
                .map(revision -> Revision.of(revision, List.of()))
                .toList());
  }

  /** Absent if somebody else has written the object since. */
  private static Optional<Instant> lastDeployed(JsonNode object) {
    return object
        .at("/metadata/managedFields")
        .valueStream()
        .filter(
            entry ->
                !entry.path("subresource").asText().equals("status")
                    && !entry.path("manager").asText().equals("kube-controller-manager"))
        .max(Comparator.comparing(entry -> ApiFields.time(entry.path("time"))))
        .filter(entry -> DEPLOYER.matcher(entry.path("manager").asText()).matches())
        .map(entry -> ApiFields.time(entry.path("time")));
  }

  /** With the names of the entries of lists in place of their positions. */
  private static List<String> path(JsonNode object, String pointer) {
    List<String> path = new ArrayList<>();
    JsonNode node = object;
    for (JsonPointer rest = JsonPointer.compile(pointer); !rest.matches(); rest = rest.tail()) {
      boolean inList = node.isArray();
      node = inList ? node.path(rest.getMatchingIndex()) : node.path(rest.getMatchingProperty());
      path.add(
          inList
              ? node.path("name").asText(rest.getMatchingProperty())
              : rest.getMatchingProperty());
    }
    return path;
  }

  private static Map<List<String>, String> scalars(List<String> above, String json) {
    Map<List<String>, String> scalars = new LinkedHashMap<>();
    YamlValues.of(json)
        .forEach(
            one ->
                scalars.put(
                    Stream.concat(above.stream(), one.path().stream()).toList(), one.value()));
    return scalars;
  }

  private static Stream<List<String>> differing(
      Map<List<String>, String> one, Map<List<String>, String> other) {
    return Stream.concat(one.keySet().stream(), other.keySet().stream())
        .distinct()
        .filter(key -> !key.isEmpty() && !Objects.equals(one.get(key), other.get(key)));
  }
}
