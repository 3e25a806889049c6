package dev.tasuki.activities.tests.aws;

import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.values.message.ResourceText;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlReader;
import java.util.List;
import java.util.SortedMap;

/**
 * A row of {@code actions.yaml} or {@code variations.yaml}.
 *
 * <ul>
 *   <li>{@code scenario} is simulated; {@code later} are calls after the time {@code <then>}, and
 *       {@code <a/b>} is a value that its setup made
 *   <li>{@code action} runs {@code with} these inputs, or as the inverse of the row that it {@code
 *       undoes}
 *   <li>{@code changes} are the operations that take effect, beside those that it {@code
 *       may-repeat}
 *   <li>{@code sends} are texts in its requests, {@code output} fields of its answer
 *   <li>{@code state} are reads with their sorted values afterwards; an undo restores those from
 *       before
 *   <li>{@code voided-by} alters answers so that each approval fact differs
 *   <li>a variation is {@code like} a row but for {@code with}, {@code play} and {@code altered},
 *       and may say with which words it {@code fails}; {@code guarded} says whether its preview or
 *       its act meets roles and limits
 * </ul>
 */
record ActionRow(SortedMap<String, Object> keys) {
  static final List<ActionRow> ALL = read("actions.yaml");

  static List<ActionRow> read(String file) {
    Problems problems = new Problems();
    Object rows =
        YamlReader.read(new SourceText(file, ResourceText.of(ActionRow.class, file)), problems)
            .map(YamlNode::toJson)
            .orElseThrow(() -> new IllegalStateException(problems.sorted().toString()));
    return Tree.maps(rows).stream().map(ActionRow::new).toList();
  }

  static ActionRow named(String name) {
    return ALL.stream().filter(row -> row.text("name").equals(name)).findFirst().orElseThrow();
  }

  /** The row that it undoes, or itself. */
  ActionRow forward() {
    return has("undoes") ? named(text("undoes")) : this;
  }

  boolean has(String key) {
    return keys.containsKey(key);
  }

  String text(String key) {
    return Tree.text(keys, key);
  }

  List<String> texts(String key) {
    return Tree.texts(keys, key);
  }

  SortedMap<String, Object> map(String key) {
    return Tree.map(keys, key);
  }

  @Override
  public String toString() {
    return (text("like") + " " + text("name")).strip();
  }
}
