package dev.tasuki.activities.knowledge;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemAnswer;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A reference to an entity as Backstage writes it: {@code [kind:][namespace/]name}, in lower case.
 *
 * @param kind empty if it is left open
 */
record EntityName(String kind, String namespace, String name) {
  static final String DEFAULT = "default";

  static EntityName parse(String reference, String usualNamespace) {
    String text = reference.toLowerCase(Locale.ROOT);
    int colon = text.indexOf(':');
    int slash = text.indexOf('/', colon + 1);
    return new EntityName(
        text.substring(0, Math.max(0, colon)),
        slash < 0 ? usualNamespace : text.substring(colon + 1, slash),
        text.substring(Math.max(colon, slash) + 1));
  }

  static EntityName of(SystemAnswer entity) {
    String namespace =
        entity.has("/metadata/namespace") ? entity.text("/metadata/namespace") : DEFAULT;
    return parse(
        entity.text("/kind") + ":" + namespace + "/" + entity.text("/metadata/name"), DEFAULT);
  }

  /** The entities that it may mean, the likeliest first. */
  List<EntityName> meanings() {
    return kind.isEmpty()
        ? Stream.of("component", "resource", "api", "system")
            .map(one -> new EntityName(one, namespace, name))
            .toList()
        : List.of(this);
  }

  /** As a step can ask for it again. */
  String shown() {
    return OutsideText.line(namespace.equals(DEFAULT) ? name : namespace + "/" + name, 253);
  }
}
