package dev.tasuki.values.type;

import dev.tasuki.values.message.Text;

/** A type as messages name it. In English this is {@link ValueType#word}. */
public final class TypeText {
  // The names of the structures that the checker makes up, which CEL knows them by.
  public static final String ALERT = "the alert";
  public static final String MAP = "the map";
  public static final String CUSTOM_RESOURCE = "a custom resource";
  public static final String CUSTOM_RESOURCES = "the list of custom resources";
  public static final String METADATA = "the metadata of a custom resource";
  public static final String LAST_EDIT = "the last edit";

  // Of these names, the path of a step is the rest.
  public static final String OUTPUT_OF = "the output of ";
  public static final String ITEM_OF = "an item of ";
  public static final String STEPS_IN = "the steps in ";

  private TypeText() {}

  public static Text of(ValueType type) {
    return switch (type) {
      case ValueType.Listing list -> Text.of("type.list", of(list.of()));
      case ValueType.Mapping map -> Text.of("type.map", of(map.of()));
      case ValueType.Maybe maybe -> Text.of("type.optional", of(maybe.of()));
      case ValueType.Structure structure -> structure(structure.name());
      default -> Text.literal(type.word());
    };
  }

  private static Text structure(String name) {
    if (name.startsWith(OUTPUT_OF)) {
      return Text.of("type.output", name.substring(OUTPUT_OF.length()));
    }
    if (name.startsWith(ITEM_OF)) {
      return Text.of("subject.an.item", structure(name.substring(ITEM_OF.length())));
    }
    if (name.startsWith(STEPS_IN)) {
      return Text.of("type.steps", name.substring(STEPS_IN.length()));
    }
    return switch (name) {
      case ALERT -> Text.of("type.alert");
      case MAP -> Text.of("type.map.plain");
      case CUSTOM_RESOURCE -> Text.of("type.custom");
      case CUSTOM_RESOURCES -> Text.of("type.customs");
      case METADATA -> Text.of("type.metadata");
      case LAST_EDIT -> Text.of("type.last-edit");
      default -> Text.literal(name);
    };
  }
}
