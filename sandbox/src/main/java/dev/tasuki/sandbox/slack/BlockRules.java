package dev.tasuki.sandbox.slack;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the errors that Slack would reject with {@code invalid_blocks}, each with its location. */
final class BlockRules {
  private static final int BLOCKS_OF_MESSAGE = 50;
  private static final int BLOCKS_OF_VIEW = 100;

  /** Slack documents no number; users report about this one. */
  private static final int CHARACTERS_OF_MESSAGE = 13_000;

  private final List<String> complaints = new ArrayList<>();
  private final Set<String> blockIds = new HashSet<>();

  private BlockRules() {}

  static List<String> ofMessage(List<Map<String, Object>> blocks) {
    BlockRules rules = new BlockRules();
    rules.most("blocks", blocks.size(), BLOCKS_OF_MESSAGE);
    blocks.forEach(rules::block);
    return List.copyOf(rules.complaints);
  }

  /**
   * Whether all blocks together have more text than Slack takes, which it says in a word of its
   * own.
   */
  static boolean tooLong(List<Map<String, Object>> blocks) {
    return blocks.stream().mapToInt(BlockRules::characters).sum() > CHARACTERS_OF_MESSAGE;
  }

  /** The total length of all strings in the tree, including those that are not displayed. */
  private static int characters(Object tree) {
    return switch (tree) {
      case String text -> text.length();
      case Map<?, ?> map -> map.values().stream().mapToInt(BlockRules::characters).sum();
      case List<?> list -> list.stream().mapToInt(BlockRules::characters).sum();
      default -> 0;
    };
  }

  static List<String> ofView(Map<String, Object> view) {
    BlockRules rules = new BlockRules();
    if (!"modal".equals(view.get("type"))) {
      rules.complain("view type must be modal");
    }
    List<Map<String, Object>> blocks = JsonTrees.list(view.get("blocks"));
    rules.most("blocks", blocks.size(), BLOCKS_OF_VIEW);
    rules.text("title", view.get("title"), 24, "plain_text");
    for (String key : List.of("submit", "close")) {
      if (view.containsKey(key)) {
        rules.text(key, view.get(key), 24, "plain_text");
      }
    }
    if (!view.containsKey("submit")
        && blocks.stream().anyMatch(block -> block.containsKey("element"))) {
      rules.complain("a view with inputs needs submit");
    }
    rules.most("private_metadata", JsonTrees.text(view.get("private_metadata")).length(), 3000);
    rules.most("callback_id", JsonTrees.text(view.get("callback_id")).length(), 255);
    blocks.forEach(rules::block);
    return List.copyOf(rules.complaints);
  }

  private void block(Map<String, Object> block) {
    String id = JsonTrees.text(block.get("block_id"));
    most("block_id", id.length(), 255);
    if (!id.isEmpty() && !blockIds.add(id)) {
      complain("block_id " + id + " stands twice");
    }
    switch (JsonTrees.text(block.get("type"))) {
      case "header" -> text("header", block.get("text"), 150, "plain_text");
      case "section" -> section(block);
      case "context" -> {
        List<Map<String, Object>> elements = JsonTrees.list(block.get("elements"));
        some("context elements", elements.size(), 10);
        elements.forEach(e -> text("context", e, 3000, ""));
      }
      case "actions" -> {
        List<Map<String, Object>> elements = JsonTrees.list(block.get("elements"));
        some("actions elements", elements.size(), 25);
        elements.forEach(this::button);
        if (elements.stream().map(e -> e.get("action_id")).distinct().count() < elements.size()) {
          complain("an action_id stands twice in one block");
        }
      }
      case "rich_text" -> richText(block);
      case "input" -> input(block);
      case "divider" -> most("keys of a divider", block.size(), 2);
      default -> complain("unsupported type: " + block.get("type"));
    }
  }

  private void richText(Map<String, Object> block) {
    for (Map<String, Object> paragraph : JsonTrees.list(block.get("elements"))) {
      if (!List.of("rich_text_section", "rich_text_preformatted")
          .contains(JsonTrees.text(paragraph.get("type")))) {
        complain("unsupported element of rich_text: " + paragraph.get("type"));
      }
      for (Map<String, Object> part : JsonTrees.list(paragraph.get("elements"))) {
        String needed =
            switch (JsonTrees.text(part.get("type"))) {
              case "text" -> "text";
              case "link" -> "url";
              case "user" -> "user_id";
              case "usergroup" -> "usergroup_id";
              case "date" -> "format";
              default -> "";
            };
        if (needed.isEmpty()) {
          complain("unsupported part of rich_text: " + part.get("type"));
        } else if (JsonTrees.text(part.get(needed)).isEmpty()) {
          complain("a part of rich_text without " + needed);
        }
      }
    }
  }

  private void section(Map<String, Object> block) {
    if (block.containsKey("accessory")) {
      button(JsonTrees.map(block.get("accessory")));
    }
    if (block.containsKey("text")) {
      text("section", block.get("text"), 3000, "");
    } else if (!block.containsKey("fields")) {
      complain("a section has neither text nor fields");
    }
    if (block.containsKey("fields")) {
      List<Map<String, Object>> fields = JsonTrees.list(block.get("fields"));
      some("fields", fields.size(), 10);
      fields.forEach(f -> text("field", f, 2000, ""));
    }
  }

  private void button(Map<String, Object> button) {
    if (!"button".equals(button.get("type"))) {
      complain("unsupported element: " + button.get("type"));
    }
    text("button", button.get("text"), 75, "plain_text");
    some("action_id", JsonTrees.text(button.get("action_id")).length(), 255);
    most("value", JsonTrees.text(button.get("value")).length(), 2000);
    if (button.containsKey("style")
        && !List.of("primary", "danger").contains(JsonTrees.text(button.get("style")))) {
      complain("unknown style: " + button.get("style"));
    }
    if (button.containsKey("confirm")) {
      Map<String, Object> confirm = JsonTrees.map(button.get("confirm"));
      text("confirm title", confirm.get("title"), 100, "plain_text");
      text("confirm text", confirm.get("text"), 300, "");
      text("confirm confirm", confirm.get("confirm"), 30, "plain_text");
      text("confirm deny", confirm.get("deny"), 30, "plain_text");
    }
  }

  private void input(Map<String, Object> block) {
    text("label", block.get("label"), 2000, "plain_text");
    Map<String, Object> element = JsonTrees.map(block.get("element"));
    if (block.containsKey("hint")) {
      text("hint", block.get("hint"), 2000, "plain_text");
    }
    switch (JsonTrees.text(element.get("type"))) {
      case "plain_text_input", "url_text_input" ->
          most("initial_value", JsonTrees.text(element.get("initial_value")).length(), 3000);
      case "number_input" -> {
        if (!element.containsKey("is_decimal_allowed")
            || !JsonTrees.text(element.get("initial_value")).matches("[-+0-9.]*")) {
          complain("a number_input needs is_decimal_allowed, and a number to begin with");
        }
      }
      case "radio_buttons", "checkboxes" -> options(element, 10);
      case "static_select", "multi_static_select" -> options(element, 100);
      case "datetimepicker", "external_select", "multi_external_select" -> {}
      default -> complain("unsupported input: " + element.get("type"));
    }
    if (element.get("max_length") instanceof Number number) {
      some("max_length", number.intValue(), 3000);
    }
  }

  private void options(Map<String, Object> element, int most) {
    List<Map<String, Object>> options = JsonTrees.list(element.get("options"));
    some("options", options.size(), most);
    for (Map<String, Object> option : options) {
      text("option", option.get("text"), 75, "");
      some("characters of an option's value", JsonTrees.text(option.get("value")).length(), 75);
    }
    if (!options.containsAll(JsonTrees.list(element.get("initial_options")))
        || (element.containsKey("initial_option")
            && !options.contains(JsonTrees.map(element.get("initial_option"))))) {
      complain("an initial option is none of the options");
    }
  }

  private void text(String where, @Nullable Object tree, int longest, String type) {
    Map<String, Object> text = JsonTrees.map(tree);
    String kind = JsonTrees.text(text.get("type"));
    boolean known =
        type.isEmpty() ? List.of("plain_text", "mrkdwn").contains(kind) : type.equals(kind);
    if (!known) {
      complain(where + ": text of type \"" + kind + "\"");
    }
    some("characters of " + where, JsonTrees.text(text.get("text")).length(), longest);
  }

  private void some(String what, int number, int most) {
    if (number < 1) {
      complain("no " + what);
    }
    most(what, number, most);
  }

  private void most(String what, int number, int most) {
    if (number > most) {
      complain(number + " " + what + ", at most " + most);
    }
  }

  private void complain(String what) {
    complaints.add(what);
  }
}
