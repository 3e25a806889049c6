package dev.tasuki.activities.diagnosis;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.kubernetes.view.ChangeMark;
import dev.tasuki.activities.kubernetes.view.ManagingTools;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.answer.SettingValues;
import dev.tasuki.catalogue.kubernetes.ManagedBy;
import dev.tasuki.catalogue.masking.CredentialNames;
import dev.tasuki.diagnosis.path.Address;
import dev.tasuki.diagnosis.path.TeamKnowledge;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes of an object what a snapshot may hold. Of a variable or a ConfigMap's key it keeps an
 * address, a number or a short word, unless the name suggests a credential. Other values get a
 * number, the same for the same value, so that a change shows and the value does not.
 */
final class Redaction {
  private static final String APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
  private static final Pattern KEPT_ANNOTATION =
      Pattern.compile(
          "(deployment\\.kubernetes|rollout\\.argoproj)\\.io/revision|kubernetes\\.io/limit-ranger|.*restarted.*|tasuki\\.dev/.*");

  /** A line about a credential. The word does not count within the host of an address. */
  private static final Pattern CREDENTIAL_LINE =
      Pattern.compile(
          "(?im)^.*(?:passw|secret|token)(?<!://[-a-z0-9.]{1,100})(?![-\\w.]{0,100}(?::[0-9]{2,5}\\b|(?:host|addr|url)\\b)).*$");

  /** Controllers make these kinds, so it does not matter who wrote their fields. */
  private static final Set<String> GENERATED =
      Set.of("Pod", "ReplicaSet", "ControllerRevision", "EndpointSlice", "Event");

  private static final int FILE = 8 * 1024;
  private static final int ROWS = 128 * 1024;
  private static final int MESSAGE = 1_000;

  private final Map<String, Integer> numbers = new ConcurrentHashMap<>();
  private final AtomicInteger last = new AtomicInteger();

  ApiObject of(String kind, ObjectNode object) {
    ObjectNode metadata = object.withObjectProperty("metadata");
    boolean generated = GENERATED.contains(kind);
    Optional<ManagedBy> manager = generated ? Optional.empty() : manager(metadata);
    Optional<ChangeMark.Revert> revert = ChangeMark.revertOf(object);
    String applied = metadata.path("annotations").path(APPLIED).asText();
    if (kind.equals("Secret")) {
      object.retain("metadata");
    } else if (kind.equals("Application")) {
      // Its sources, also those in its history, may hold the values of a Helm chart.
      object.retain("metadata", "status").withObjectProperty("status").retain("history");
      for (JsonNode entry : ApiFields.list(object.at("/status/history"))) {
        if (entry instanceof ObjectNode sync) {
          sync.retain("deployedAt", "initiatedBy", "revision", "revisions");
        }
      }
    } else if (!applied.isEmpty()
        && !kind.equals("ReplicaSet")
        && !kind.equals("ControllerRevision")) {
      applied(applied)
          .ifPresent(copy ->
              object.set(
                  ApiObject.LAST_APPLIED,
                  clean(kind, copy.retain("spec", "data", "rules", "metadata", "webhooks"))));
    }
    clean(kind, object).put("kind", kind).remove(List.of("apiVersion", "binaryData"));
    if (generated) {
      ApiFields.list(metadata.path("managedFields"))
          .forEach(entry -> ((ObjectNode) entry).retain("time"));
    } else if (manager.isPresent()) {
      object.set(ApiObject.MANAGED_BY, Json.mapper().valueToTree(manager.get()));
    }
    ApiFields.list(metadata.path("managedFields"))
        .forEach(entry -> prune(entry.path("fieldsV1"), 3));
    if (object.path("status") instanceof ObjectNode status) {
      status.remove(List.of("images", "nodeInfo", "runtimeHandlers"));
    }
    revert.ifPresent(one ->
        object
            .putObject(ApiObject.REVERTED)
            .put("by", one.by())
            .put(one.at().isPresent() ? "at" : "after", one.at().orElse(one.after()).toString())
            .put("field", one.field()));
    return new ApiObject(object);
  }

  private static Optional<ManagedBy> manager(ObjectNode metadata) {
    GenericKubernetesResource head = new GenericKubernetesResource();
    head.setMetadata(Json.convert(metadata, ObjectMeta.class));
    return Optional.of(ManagingTools.of(head)).filter(manager -> !manager.tool().isEmpty());
  }

  private static Optional<ObjectNode> applied(String json) {
    try {
      return Json.mapper().readTree(json) instanceof ObjectNode copy
          ? Optional.of(copy)
          : Optional.empty();
    } catch (JsonProcessingException e) {
      // Anybody can write an annotation; then the earlier values are unknown.
      return Optional.empty();
    }
  }

  private static void prune(JsonNode fields, int depth) {
    if (fields instanceof ObjectNode owned && depth == 0) {
      owned.removeAll();
    }
    fields.forEach(inner -> prune(inner, depth - 1));
  }

  private ObjectNode clean(String kind, ObjectNode object) {
    if (kind.equals("ConfigMap") && object.path("data") instanceof ObjectNode data) {
      boolean rows = object.at("/metadata/labels").has(TeamKnowledge.ROWS);
      ApiFields.map(data)
          .forEach((key, value) ->
              data.put(key, rows ? Masks.over(ShortText.of(value, ROWS)) : entry(key, value)));
      object.remove("binaryData");
      walk(object.path("metadata"));
    } else {
      walk(object);
    }
    return object;
  }

  private void walk(JsonNode node) {
    if (node instanceof ObjectNode object) {
      object.remove("caBundle");
      if (object.path("annotations") instanceof ObjectNode notes) {
        notes.remove(List.of(APPLIED, ChangeMark.ANNOTATION));
        ApiFields.map(notes)
            .forEach((key, value) ->
                notes.put(
                    key,
                    KEPT_ANNOTATION.matcher(key).matches()
                        ? ShortText.of(value, key.equals(TeamKnowledge.NORMAL) ? FILE : 200)
                        : hidden(value)));
      }
      for (String list : List.of("env", "httpHeaders")) {
        for (JsonNode entry : ApiFields.list(object.path(list))) {
          if (entry instanceof ObjectNode variable && variable.has("value")) {
            variable.put(
                "value",
                value(
                    list.equals("env") ? variable.path("name").asText() : "secret",
                    variable.path("value").asText()));
          }
        }
      }
      commandLine(object);
      for (String field : List.of("message", "path", "url")) {
        if (object.path(field).isTextual()) {
          object.put(
              field, ShortText.of(Masks.over(object.path(field).asText(), maskOf(field)), MESSAGE));
        }
      }
    }
    for (Map.Entry<String, JsonNode> field : node.properties()) {
      if (!field.getKey().equals("managedFields")
          && !field.getKey().equals(ApiObject.LAST_APPLIED)) {
        walk(field.getValue());
      }
    }
    ApiFields.list(node).forEach(this::walk);
  }

  /** A value that is compared between revisions gets a number, so that its change shows. */
  private UnaryOperator<String> maskOf(String field) {
    return field.equals("message") ? _ -> Masks.MARK : this::hidden;
  }

  /** A container's {@code args} go on where its {@code command} ends. */
  private void commandLine(ObjectNode object) {
    List<String> given = new ArrayList<>(ApiFields.texts(object.path("command")));
    given.addAll(ApiFields.texts(object.path("args")));
    if (given.isEmpty()) {
      return;
    }
    List<String> masked = Masks.overWords(given, this::hidden);
    int at = 0;
    for (String list : List.of("command", "args")) {
      if (object.path(list) instanceof ArrayNode words) {
        for (int i = 0; i < words.size(); i++, at++) {
          boolean secret =
              at > 0 && CredentialNames.announcesCredential(given.get(at - 1), given.get(at));
          words.set(i, secret ? hidden(given.get(at)) : ShortText.of(masked.get(at), MESSAGE));
        }
      }
    }
  }

  private String entry(String key, String value) {
    return value.contains("\n") ? file(key, value) : value(key, value);
  }

  private String value(String name, String value) {
    if (SettingValues.isPlain(name, value)) {
      return value;
    }
    return SettingValues.address(value).map(address -> address + " ").orElse("") + hidden(value);
  }

  /** Of a file only the addresses are kept, except that of CoreDNS, which a rule reads. */
  private String file(String name, String text) {
    if (name.equals("Corefile") && text.length() <= FILE) {
      return Masks.over(text);
    }
    return Stream.concat(
            Address.in(
                    CREDENTIAL_LINE
                        .matcher(ShortText.of(text, FILE).replaceAll("://[^\\s/]{0,400}@", "://"))
                        .replaceAll("")
                        .transform(Masks::over))
                .stream()
                .limit(20)
                .map(address -> "tcp://" + address),
            Stream.of(hidden(text)))
        .collect(Collectors.joining(" "));
  }

  private String hidden(String value) {
    return ProposedFix.HIDDEN
        + " "
        + numbers.computeIfAbsent(Json.digestOfText(value), _ -> last.incrementAndGet())
        + ")";
  }
}
