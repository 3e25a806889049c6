package dev.tasuki.values.type;

import dev.tasuki.values.message.Text;

/** What the bounds of a value count, for messages. */
public enum SizeUnit {
  NONE,
  CHARACTERS,
  ITEMS;

  public Text of(String size) {
    return switch (this) {
      case NONE -> Text.literal(size);
      case CHARACTERS -> Text.of("size.characters", size);
      case ITEMS -> Text.of("size.items", size);
    };
  }

  public Text atLeast(String min) {
    return switch (this) {
      case NONE -> Text.of("expected.least", min);
      case CHARACTERS -> Text.of("expected.least.characters", min);
      case ITEMS -> Text.of("expected.least.items", min);
    };
  }

  public Text atMost(String max) {
    return switch (this) {
      case NONE -> Text.of("expected.most", max);
      case CHARACTERS -> Text.of("expected.most.characters", max);
      case ITEMS -> Text.of("expected.most.items", max);
    };
  }

  public Text between(String min, String max) {
    return switch (this) {
      case NONE -> Text.of("expected.between", min, max);
      case CHARACTERS -> Text.of("expected.between.characters", min, max);
      case ITEMS -> Text.of("expected.between.items", min, max);
    };
  }
}
