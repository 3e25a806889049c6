package dev.tasuki.values.yaml.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.edit.SourceNode.Child;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Edits one field of a YAML or JSON file. It parses the result again, and refuses it unless exactly
 * this field has changed as intended. So no value can add keys, and no alias spreads a change.
 */
public final class ValueEditor {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final FileContent source;
  private final String field;
  private final List<SourceNode> documents;
  private final FieldLocation found;
  private final ValueSplices splices;

  /** Edits a field as {@link FieldLocation} reads it, in the style of the file. */
  public ValueEditor(FileContent source, String field) {
    this.source = source;
    this.field = field;
    documents = FieldLocation.documentsOf(source);
    found =
        FieldLocation.find(source, documents, field)
            .orElseThrow(() -> source.invalid(Text.of("git.field-no-document", field)));
    splices = new ValueSplices(source, ValueWriter.of(source, found.document()));
  }

  /** Edits the value at exactly these keys of the first document, in the given style. */
  public ValueEditor(FileContent source, List<String> keys, ValueWriter writer) {
    this.source = source;
    field = keys.stream().collect(Collectors.joining("\".\"", "\"", "\""));
    // A file that has only comments counts as a map without entries.
    documents =
        SourceParser.leniently(source.text()).filter(List::isEmpty).isPresent()
            ? List.of(SourceNode.empty(NODES.objectNode(), source.text().length()))
            : FieldLocation.documentsOf(source);
    found = FieldLocation.along(documents.getFirst(), keys);
    splices = new ValueSplices(source, writer);
  }

  public FileContent set(JsonNode value, Optional<JsonNode> from) {
    if (found.exists() && same(found.node().data(), value)) {
      return source;
    }
    if (from.isPresent() && !same(existing().data(), from.get())) {
      throw source.invalid(Text.of("git.field-differs", field));
    }
    if (!found.exists()) {
      return create(value);
    }
    if (isInherited(found)) {
      return put(found.parent(), found.steps().getLast().key(), value);
    }
    return replace(found, value);
  }

  public FileContent add(JsonNode item, Optional<Long> before) {
    if (!found.exists() || found.node().data().isNull()) {
      return set(NODES.arrayNode().add(item), Optional.empty());
    }
    ArrayNode list = list();
    for (JsonNode present : list) {
      if (same(present, item)) {
        return source;
      }
      if (item.has("name") && same(present.path("name"), item.get("name"))) {
        throw source.invalid(Text.of("git.item-name-taken", field));
      }
    }
    int size = list.size();
    int position = before.map(at -> Math.toIntExact(at < 0 ? size + at : at)).orElse(size);
    if (position < 0 || position > size) {
      throw source.invalid(Text.of("git.item-position", field, size, before.orElseThrow()));
    }
    list.insert(position, item);
    return splices.canInsert(found.node())
        ? verified(found, list, splices.insert(found.node(), position, "", item))
        : replace(found, list);
  }

  public FileContent removeField() {
    if (!found.exists()) {
      throw missing();
    }
    if (found.steps().isEmpty() || isInherited(found)) {
      throw notEditable();
    }
    return remove(found.parent(), found.steps().getLast());
  }

  public FileContent removeItem(JsonNode item) {
    ArrayNode list = list();
    List<Integer> equal =
        IntStream.range(0, list.size()).filter(i -> same(list.get(i), item)).boxed().toList();
    if (equal.size() != 1) {
      throw source.invalid(Text.of("git.item-not-once", field, equal.size()));
    }
    return remove(found, found.node().children().get(equal.getFirst()));
  }

  private FileContent create(JsonNode value) {
    if (!found.node().data().isObject() && !found.node().data().isNull()) {
      throw missing();
    }
    JsonNode nested = value;
    for (String key : found.missing().subList(1, found.missing().size()).reversed()) {
      // Without quotes, the annotation example.com/owner would become a map named "example".
      if (key.contains("/") && !field.contains('"' + key + '"')) {
        throw source.invalid(Text.of("git.field-malformed", field));
      }
      nested = NODES.objectNode().set(key, nested);
    }
    return put(found, found.missing().getFirst(), nested);
  }

  private FileContent put(FieldLocation at, String key, JsonNode value) {
    if (!splices.canInsert(at.node())) {
      return replace(at, NODES.objectNode().set(key, value));
    }
    int size = at.node().children().size();
    ObjectNode map = at.node().data().deepCopy();
    return verified(at, map.set(key, value), splices.insert(at.node(), size, key, value));
  }

  private FileContent remove(FieldLocation parent, Child child) {
    int position = parent.node().children().indexOf(child);
    JsonNode rest = parent.node().data().deepCopy();
    if (rest instanceof ArrayNode list) {
      list.remove(position);
    } else {
      ((ObjectNode) rest).remove(child.key());
    }
    return rest.isEmpty()
        ? replace(parent, rest)
        : verified(parent, rest, splices.remove(parent.node(), position));
  }

  private FileContent replace(FieldLocation at, JsonNode value) {
    // A tag, such as !Ref, gives the value a meaning that only its reader knows.
    if (source.text().startsWith("!", at.node().start())) {
      throw notEditable();
    }
    return verified(at, value, splices.replace(at, value));
  }

  private FileContent verified(FieldLocation at, JsonNode value, FileContent edited) {
    ArrayNode expected = dataOf(documents);
    expected.set(documents.indexOf(at.document()), documentWith(at, value));
    if (SourceParser.documents(edited.text())
        .filter(all -> same(dataOf(all), expected))
        .isEmpty()) {
      throw notEditable();
    }
    return edited;
  }

  private static JsonNode documentWith(FieldLocation at, JsonNode value) {
    if (at.steps().isEmpty()) {
      return value;
    }
    SourceNode parent = at.parent().node();
    JsonNode changed = parent.data().deepCopy();
    if (changed instanceof ArrayNode list) {
      list.set(parent.children().indexOf(at.steps().getLast()), value);
    } else {
      ((ObjectNode) changed).set(at.steps().getLast().key(), value);
    }
    return documentWith(at.parent(), changed);
  }

  private static ArrayNode dataOf(List<SourceNode> documents) {
    return NODES.arrayNode().addAll(documents.stream().map(SourceNode::data).toList());
  }

  /** Whether its map has it only through {@code <<}. */
  private static boolean isInherited(FieldLocation at) {
    return !at.steps().isEmpty() && !at.parent().node().children().contains(at.steps().getLast());
  }

  private static boolean same(JsonNode one, JsonNode other) {
    return one.equals((a, b) -> comparable(a).equals(comparable(b)) ? 0 : 1, other);
  }

  private static Object comparable(JsonNode scalar) {
    return scalar.isNumber() ? scalar.decimalValue().stripTrailingZeros() : scalar;
  }

  private ArrayNode list() {
    if (existing().data() instanceof ArrayNode list) {
      return list.deepCopy();
    }
    throw source.invalid(Text.of("git.field-no-list", field));
  }

  private SourceNode existing() {
    if (!found.exists()) {
      throw missing();
    }
    return found.node();
  }

  private RunbookException missing() {
    return source.invalid(Text.of("git.field-missing", field));
  }

  private RunbookException notEditable() {
    return source.invalid(Text.of("git.field-not-editable", field));
  }
}
