package dev.tasuki.activities.gitops;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedApplication;
import dev.tasuki.activities.gitops.compare.RenderedState;
import dev.tasuki.activities.gitops.compare.Scalars;
import dev.tasuki.activities.gitops.updaters.Updaters;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the setting that makes a field in a controller's own object, which is not in Git. */
final class DeployerSettings {
  private static final int MOST_TRIES = 8;

  private DeployerSettings() {}

  static Optional<Text> thatMake(
      RenderedApplication application, RenderedState head, ObjectField field) {
    Controller top = application.chain().getLast();
    String value = head.manifests().value(field);
    Text updater =
        field.path().getLast().equals("image")
            ? Updaters.inApplication(top.object(), value)
            : Text.EMPTY;
    if (!updater.isEmpty() || value.isEmpty()) {
      return Optional.of(updater).filter(text -> !text.isEmpty());
    }
    return pointers(top.object().path("spec"), JsonPointer.compile("/spec"))
        .filter(pointer -> overlaps(top.object().at(pointer).asText(), value))
        .limit(MOST_TRIES)
        .filter(pointer ->
            without(application, pointer)
                .ifValid(head.state())
                .filter(other -> other.manifests().has(field))
                .filter(other -> !other.manifests().value(field).equals(value))
                .isPresent())
        .findFirst()
        .map(pointer ->
            Text.of(
                "trace.in-settings",
                field.shown(),
                OutsideText.line(
                    Masks.over(String.join(".", Scalars.path(top.object(), pointer.toString()))),
                    200),
                top.shown()));
  }

  private static boolean overlaps(String setting, String value) {
    return !setting.isEmpty()
        && (value.contains(setting)
            || setting.contains(value)
            || setting.endsWith(value.substring(value.lastIndexOf(':') + 1)));
  }

  private static RenderedApplication without(RenderedApplication application, JsonPointer setting) {
    List<Controller> chain = new ArrayList<>(application.chain());
    JsonNode object = chain.getLast().object().deepCopy();
    switch (object.at(setting.head())) {
      case ObjectNode map -> map.remove(setting.last().getMatchingProperty());
      case ArrayNode list -> list.remove(setting.last().getMatchingIndex());
      default -> throw new IllegalArgumentException(setting.toString());
    }
    chain.add(chain.removeLast().sibling(object));
    return new RenderedApplication(chain, application.context());
  }

  private static Stream<JsonPointer> pointers(JsonNode node, JsonPointer at) {
    if (node.isArray()) {
      return IntStream.range(0, node.size())
          .boxed()
          .flatMap(i -> pointers(node.get(i), at.appendIndex(i)));
    }
    return node.isObject()
        ? node.propertyStream()
            .flatMap(one -> pointers(one.getValue(), at.appendProperty(one.getKey())))
        : Stream.of(at);
  }
}
