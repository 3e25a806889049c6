package dev.tasuki.cli.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.YamlSettings;
import dev.tasuki.values.yaml.edit.FileContent;
import dev.tasuki.values.yaml.edit.ValueEditor;
import dev.tasuki.values.yaml.edit.ValueWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.snakeyaml.engine.v2.api.Load;

/** The text of a tasuki.yml, to which {@link ValueEditor} adds settings in the compact style. */
public record EditedYaml(String text) {
  /** The file is written in a way that this cannot edit, such as with an alias at that place. */
  static final class NotEditable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotEditable(List<String> path, RunbookException cause) {
      super(String.join(".", path), cause);
    }
  }

  public boolean has(List<String> path) {
    JsonNode at = tree();
    for (String key : path) {
      at = at.path(key);
    }
    return !at.isMissingNode() && !at.isNull();
  }

  /** With this value at the path, unless there is one. */
  public EditedYaml putIfAbsent(List<String> path, Object value) {
    return has(path) ? this : put(path, value);
  }

  /** With this value at the path, in place of any other. */
  public EditedYaml put(List<String> path, Object value) {
    JsonNode added = Json.mapper().valueToTree(value);
    return edited(path, editor -> editor.set(added, Optional.empty()));
  }

  /** With this item in the list at the path, unless it is there. */
  public EditedYaml add(List<String> path, Object item) {
    JsonNode added = Json.mapper().valueToTree(item);
    return has(path)
        ? edited(path, editor -> editor.add(added, Optional.empty()))
        : putIfAbsent(path, List.of(item));
  }

  private EditedYaml edited(List<String> path, Function<ValueEditor, FileContent> edit) {
    FileContent source = new FileContent("tasuki.yml", text);
    try {
      return new EditedYaml(edit.apply(new ValueEditor(source, path, ValueWriter.COMPACT)).text());
    } catch (RunbookException e) {
      throw new NotEditable(path, e);
    }
  }

  /** The value on one line, for a template of tasuki.yml. */
  public static String flow(Object value) {
    return ValueWriter.COMPACT.inline(Json.mapper().valueToTree(value), "");
  }

  public ObjectNode tree() {
    JsonNode tree =
        Json.mapper()
            .valueToTree(
                new Load(YamlSettings.forLength(text.length()).build()).loadFromString(text));
    return tree instanceof ObjectNode mapping ? mapping : Json.mapper().createObjectNode();
  }
}
