package dev.tasuki.activities.kubernetes.object;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.ChangeMark;
import dev.tasuki.activities.kubernetes.view.ObjectDifferences;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.kubernetes.PatchObject;
import dev.tasuki.catalogue.kubernetes.SetField.Input;
import dev.tasuki.catalogue.kubernetes.SetField.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Replaces or removes one field, if nobody else has changed it. */
public record SetFieldHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output>, FieldHandler<Input, Output> {

  @Override
  public ChangedFields changes(Input input) {
    return ChangedFields.of(
        ObjectPlace.given(contract().name(), "", input.kind(), input.namespace(), input.name()),
        input.field());
  }

  @Override
  public GenericKubernetesResource rehearsed(
      Input input, Attempt attempt, GenericKubernetesResource found) {
    ObjectPlace place = changes(input).place();
    Map<String, Object> patch = patch(found, input.field(), value("to", input.to()), place);
    return new OneObject(clients, attempt, place).rehearseMerge(found, patch, "");
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    String action = contract().name();
    JsonNode from = value("from", input.from());
    JsonNode to = value("to", input.to());
    ObjectPlace place = changes(input).place();
    OneObject object = new OneObject(clients, attempt, place);
    GenericKubernetesResource found = object.getToChange(action);
    String uid = found.getMetadata().getUid();
    Map<String, Object> patch = patch(found, input.field(), to, place);
    GenericKubernetesResource then =
        patch.isEmpty() ? found : object.rehearseMerge(found, patch, "");
    new RunProtections(found, place, attempt).checkChange(then);
    List<String> fields = ObjectDifferences.between(found, then);
    Map<String, Object> facts = Map.of(PatchObject.UID, uid, PatchObject.FIELDS, fields);
    if (fields.isEmpty()) {
      boolean ours = Resumed.noted(attempt.call(), uid).isPresent();
      return Prepared.nothing(
              facts, List.of(Text.of("apply.same", place.shown())), new Output(ours, uid), ours)
          .afterLoss(Resumed.facts(attempt.call(), PatchObject.UID, uid));
    }
    if (!differences(object, found, patch(found, input.field(), from, place)).isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_CONFLICT, Text.of("set-field.changed", input.field(), place.shown()));
    }
    return Prepared.change(
        facts,
        Effects.of(List.of(Text.of("apply.changes", place.shown())), Effects.data(fields)),
        () -> {
          attempt.progress(Map.of("uid", uid), Text.of("patch.changing", place.shown()));
          List<String> replaced =
              ChangeMark.replaced(input.field(), at(found, input.field()), at(then, input.field()));
          object.merge(found, Reverts.marked(patch, found, replaced, attempt), "");
          return new Output(true, uid);
        });
  }

  @Override
  public ContractFacts facts(Input input, Attempt attempt) {
    return contract().facts(new TreeMap<>(Map.of("kind", input.kind())));
  }

  private static JsonNode at(GenericKubernetesResource object, String field) {
    JsonNode tree = Json.mapper().valueToTree(object);
    return tree.at(field);
  }

  /** By the server's dry run, since it fills in defaults and respells quantities. */
  private static List<String> differences(
      OneObject object, GenericKubernetesResource found, Map<String, Object> patch) {
    return patch.isEmpty()
        ? List.of()
        : ObjectDifferences.between(found, object.rehearseMerge(found, patch, ""));
  }

  private static JsonNode value(String input, String json) {
    try {
      return json.isEmpty()
          ? MissingNode.getInstance()
          : Json.mapper()
              .readerFor(JsonNode.class)
              .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
              .<JsonNode>readValue(json);
    } catch (JsonProcessingException e) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID,
          Text.of("set-field.no-json", input, ObjectDifferences.plain(json, 80)));
    }
  }

  /**
   * Returns the merge patch that sets the field to this value; empty if the field already has it.
   */
  private static Map<String, Object> patch(
      GenericKubernetesResource found, String field, JsonNode value, ObjectPlace place) {
    ObjectNode before = (ObjectNode) value("object", Json.write(found));
    JsonPointer pointer = JsonPointer.compile(field);
    if (before.at(pointer).equals(value)) {
      return Map.of();
    }
    JsonNode after =
        with(before, pointer, value, Text.of("set-field.no-place", field, place.shown()));
    if (!before.at("/spec/finalizers").equals(after.at("/spec/finalizers"))) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("fields.keep-finalizers"));
    }
    return difference(before, after);
  }

  /** A copy with the value there. Maps on the way are created; lists keep their length. */
  private static JsonNode with(JsonNode node, JsonPointer at, JsonNode value, Text noPlace) {
    if (at.matches()) {
      return value;
    }
    if (node instanceof ArrayNode list && list.has(at.getMatchingIndex())) {
      JsonNode item = with(list.get(at.getMatchingIndex()), at.tail(), value, noPlace);
      if (!item.isMissingNode()) {
        ArrayNode copy = list.deepCopy();
        copy.set(at.getMatchingIndex(), item);
        return copy;
      }
    }
    if (!node.isObject() && !node.isMissingNode()) {
      throw new RunbookException(RunbookError.TARGET_CONFLICT, noPlace);
    }
    ObjectNode copy =
        node instanceof ObjectNode map ? map.deepCopy() : Json.mapper().createObjectNode();
    JsonNode inner = with(node.path(at.getMatchingProperty()), at.tail(), value, noPlace);
    return inner.isMissingNode()
        ? copy.without(at.getMatchingProperty())
        : copy.set(at.getMatchingProperty(), inner);
  }

  /** RFC 7386: null removes a field, maps are merged, and anything else is replaced. */
  private static Map<String, Object> difference(JsonNode before, JsonNode after) {
    Map<String, Object> patch = new TreeMap<>();
    before.properties().stream()
        .filter(field -> !after.has(field.getKey()))
        .forEach(field -> patch.put(field.getKey(), NullNode.getInstance()));
    for (Map.Entry<String, JsonNode> field : after.properties()) {
      JsonNode was = before.path(field.getKey());
      JsonNode now = field.getValue();
      if (!was.equals(now)) {
        patch.put(field.getKey(), was.isObject() && now.isObject() ? difference(was, now) : now);
      }
    }
    return patch;
  }
}
