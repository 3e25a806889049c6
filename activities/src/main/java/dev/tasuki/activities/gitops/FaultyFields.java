package dev.tasuki.activities.gitops;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.collect.Maps;
import dev.tasuki.activities.gitops.compare.LiveValues;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedState;
import dev.tasuki.activities.gitops.compare.Scalars;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.diagnosis.change.Revision;
import dev.tasuki.diagnosis.change.RevisionHistory;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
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
 * @param cause the kind of the cause; empty if it is not known
 */
record FaultyFields(
    String object,
    List<Field> fields,
    Optional<Instant> changedAt,
    boolean rollBack,
    String cause) {
  private static final int MOST_REVISIONS = 500;
  private static final Pattern DEPLOYER =
      Pattern.compile("argocd-.*|kustomize-controller|helm-controller");

  /**
   * A field with its values in the cluster. Each is empty if it is absent or unknown.
   *
   * @param faulty the value with which the fault began
   * @param present the same, unless later releases have changed it again
   * @param earlier the value before the release
   * @param wanted the value that the diagnosis proposes
   */
  record Field(ObjectField field, String faulty, String present, String earlier, String wanted) {
    boolean is(RenderedState rendering, String value) {
      return rendering.manifests().has(field)
          && LiveValues.agree(field, rendering.manifests().value(field), value);
    }

    boolean isFaultyIn(RenderedState rendering) {
      return (is(rendering, faulty) || is(rendering, present)) && !isGoodIn(rendering);
    }

    boolean isGoodIn(RenderedState rendering) {
      return is(rendering, earlier.isEmpty() ? wanted : earlier);
    }

    /** Whether a value lies where the diagnosis wants it. Lowering a raised limit would do harm. */
    boolean isHelpedBy(String value) {
      return !field.isAmount()
          || wanted.isEmpty()
          || (value.isEmpty()
              ? !field.path().getLast().equals("replicas") || direction("1") == direction(wanted)
              : direction(value) == direction(wanted));
    }

    private int direction(String value) {
      return Double.compare(ApiFields.quantity(value), ApiFields.quantity(faulty));
    }
  }

  FaultyFields {
    fields = List.copyOf(fields);
  }

  /** Those of some fields that a fix has to change. */
  List<Field> suspects(List<Field> shown) {
    if (!rollBack) {
      return shown;
    }
    List<Field> pointed = ReleaseSuspects.among(shown, cause);
    return shown.stream()
        .filter(field ->
            pointed.contains(field)
                || pointed.stream().anyMatch(one -> areOneItem(one, field, shown)))
        .toList();
  }

  /** Whether nothing is known of these fields but that one of them, or a line in one, is wrong. */
  static boolean areGuesses(List<Field> fields) {
    return fields.stream().allMatch(one -> one.wanted().isEmpty() && one.earlier().isEmpty())
        && (fields.size() > 1 || fields.getFirst().field().object().startsWith("ConfigMap/"));
  }

  /** A variable, a volume, and any item that came or went, are of no use with half their fields. */
  private static boolean areOneItem(Field one, Field other, List<Field> changed) {
    List<String> path = one.field().path();
    int shared = Arrays.mismatch(path.toArray(), other.field().path().toArray());
    for (int end = 2; end <= shared; end++) {
      List<String> name = Stream.concat(path.stream().limit(end), Stream.of("name")).toList();
      if (path.get(end - 2).matches("env|volumes")
          || changed.stream()
              .filter(field -> field.field().path().equals(name))
              .anyMatch(field -> field.earlier().isEmpty() || field.faulty().isEmpty())) {
        return true;
      }
    }
    return false;
  }

  boolean isGoodIn(RenderedState rendering) {
    return fields.stream().allMatch(field -> field.isGoodIn(rendering));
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

  static FaultyFields of(TraceFault.Input input, JsonNode object, KubernetesClient client) {
    if (input.action().equals("roll-back")) {
      return ofRelease(input, object, client);
    }
    String pointer = pointer(input, object);
    List<String> path = Scalars.path(object, pointer);
    Map<List<String>, String> now = scalars(path, object.at(pointer));
    Map<List<String>, String> proposed = scalars(path, wanted(input));
    List<Field> fields =
        differing(now, proposed)
            .map(key ->
                new Field(
                    new ObjectField(input.namespace(), input.object(), key),
                    now.getOrDefault(key, ""),
                    now.getOrDefault(key, ""),
                    "",
                    proposed.getOrDefault(key, "")))
            .toList();
    return new FaultyFields(input.object(), fields, lastDeployed(object), false, input.cause());
  }

  /** A value that is no JSON is a text, as a quantity is. */
  private static JsonNode wanted(TraceFault.Input input) {
    if (input.value().isEmpty()) {
      return MissingNode.getInstance();
    }
    try {
      return Json.mapper()
          .reader()
          .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .readTree(input.value());
    } catch (JsonProcessingException text) {
      return TextNode.valueOf(input.value());
    }
  }

  /** What the first release after the last good one changed. Later releases are not to blame. */
  private static FaultyFields ofRelease(
      TraceFault.Input input, JsonNode workload, KubernetesClient client) {
    RevisionHistory history = history(input, workload, client);
    Optional<Revision> good =
        input.toRevision() > 0
            ? history.all().stream().filter(one -> one.number() == input.toRevision()).findFirst()
            : history.all().reversed().stream()
                .limit(1)
                .flatMap(present -> history.otherReleases(present).stream())
                .findFirst();
    Optional<Revision> bad =
        good.flatMap(one ->
            history.otherReleases(one).reversed().stream()
                .filter(other -> other.number() > one.number())
                .findFirst());
    if (good.isEmpty() || bad.isEmpty()) {
      return new FaultyFields(input.object(), List.of(), Optional.empty(), true, input.cause());
    }
    List<String> path = List.of("spec", "template");
    Map<List<String>, String> before = scalars(path, good.get().podTemplate());
    Map<List<String>, String> after = scalars(path, bad.get().podTemplate());
    Map<List<String>, String> now = scalars(path, workload.at("/spec/template"));
    List<Field> fields =
        differing(after, before)
            .filter(key -> !key.getLast().matches("pod-template-hash|.*restarted.*"))
            .map(key ->
                new Field(
                    new ObjectField(input.namespace(), input.object(), key),
                    after.getOrDefault(key, ""),
                    now.getOrDefault(key, ""),
                    before.getOrDefault(key, ""),
                    ""))
            .toList();
    // A template that the workload has had before brings its old revision back.
    Instant created = bad.get().resource().created();
    return new FaultyFields(
        input.object(),
        fields,
        created.isBefore(good.get().resource().created())
            ? lastDeployed(workload)
            : Optional.of(created),
        true,
        input.cause());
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
        .filter(entry ->
            !entry.path("subresource").asText().equals("status")
                && !entry.path("manager").asText().equals("kube-controller-manager"))
        .max(Comparator.comparing(entry -> ApiFields.time(entry.path("time"))))
        .filter(entry -> DEPLOYER.matcher(entry.path("manager").asText()).matches())
        .map(entry -> ApiFields.time(entry.path("time")));
  }

  private static Map<List<String>, String> scalars(List<String> above, JsonNode tree) {
    return Maps.filterValues(Scalars.of(tree, above), value -> !value.equals(Scalars.EMPTY_MAP));
  }

  private static Stream<List<String>> differing(
      Map<List<String>, String> one, Map<List<String>, String> other) {
    return Stream.concat(one.keySet().stream(), other.keySet().stream())
        .distinct()
        .filter(key -> !key.isEmpty() && !Objects.equals(one.get(key), other.get(key)));
  }
}
