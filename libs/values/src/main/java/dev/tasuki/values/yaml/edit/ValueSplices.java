package dev.tasuki.values.yaml.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.CharMatcher;
import dev.tasuki.values.yaml.edit.SourceNode.Child;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Changes as few characters as it can to replace, insert or remove a value. */
record ValueSplices(FileContent source, ValueWriter writer) {
  private static final Pattern KEY_OR_DASH =
      Pattern.compile("-(?=\\s|\\z)|(?:\"[^\"]*\"|'[^']*')?.*?:(?=\\s|\\z)");
  private static final Pattern ENDS_LINE = Pattern.compile("\\s*,?\\s*(#.*)?");

  FileContent replace(FieldLocation at, JsonNode value) {
    if (at.steps().isEmpty()) {
      return source.splice(at.node().start(), at.node().end(), writer.spread(value, ""));
    }
    Child old = at.steps().getLast();
    SourceNode parent = at.parent().node();
    String written = written(old);
    if (parent.flow() || (old.node().flow() && !old.node().children().isEmpty())) {
      // Within brackets, a key without a value lacks the space, and may lack the colon too.
      String gap = source.text().startsWith(":", old.valueStart() - 1) ? " " : ": ";
      return source.splice(
          old.valueStart(), old.end(), (written.isEmpty() ? gap : "") + inBrackets(value, old));
    }
    boolean oneLine = source.lineEnd(old.start()) >= old.end();
    if (oneLine && !written.isEmpty() && !writer.isBlock(value)) {
      return source.splice(old.valueStart(), old.end(), writer.inline(value, written));
    }
    Matcher indicator = KEY_OR_DASH.matcher(source.text()).region(old.start(), old.end());
    int start = indicator.lookingAt() ? indicator.end() : old.valueStart();
    String rest = source.restOfLine(oneLine ? old.end() : start).replaceFirst("^ +[|>]\\S*", "");
    String comment = rest.strip().startsWith("#") ? rest : "";
    String block = writer.blockValue(parent.data(), value, source.indentTo(old.start()), "");
    String commented = block.replaceFirst("(?=\n)|\\z", Matcher.quoteReplacement(comment));
    return source.splice(start, source.lineEnd(old.end()), commented);
  }

  /** Whether a list or map can take a value as it is written. Otherwise it has to be replaced. */
  boolean canInsert(SourceNode parent) {
    return !parent.children().isEmpty() || (writer.compact() && parent.data().isContainerNode());
  }

  /** Inserts into a list or map, so that the value gets this position. */
  FileContent insert(SourceNode parent, int position, String key, JsonNode value) {
    if (parent.children().isEmpty() && !parent.flow()) {
      return source.append(writer.blockEntry(parent.data(), key, value, "", "").stripLeading());
    }
    if (parent.children().isEmpty()) {
      return source.insert(
          parent.end() - 1, writer.label(parent.data(), key) + writer.inline(value, ""));
    }
    Child neighbour = parent.children().get(Math.max(0, position - 1));
    String indent = source.indentTo(neighbour.start());
    int lineEnd = source.lineEnd(endWithKeptLines(neighbour));
    if (!parent.flow()) {
      boolean isItem = parent.data().isArray();
      String entry =
          isItem && neighbour.node().flow()
              ? "- " + writer.inline(value, "")
              : writer.blockEntry(
                  parent.data(), key, value, indent, isItem ? written(neighbour) : "");
      return position == 0
          ? source.insert(neighbour.start(), entry + "\n" + indent)
          : source.insert(lineEnd, "\n" + indent + entry);
    }
    String entry = writer.label(parent.data(), key) + inBrackets(value, neighbour);
    String gap = source.beginsLine(neighbour.start()) ? "\n" + indent : " ";
    if (position == 0) {
      return source.insert(neighbour.start(), entry + "," + gap);
    }
    if (!hasOwnLines(neighbour)) {
      return source.insert(neighbour.end(), "," + gap + entry);
    }
    return hasComma(neighbour)
        ? source.insert(lineEnd, gap + entry + ",")
        : source.insert(lineEnd, gap + entry).insert(neighbour.end(), ",");
  }

  /** Removes one of several children. The comments above it stay. */
  FileContent remove(SourceNode parent, int position) {
    List<Child> children = parent.children();
    Child old = children.get(position);
    boolean last = position == children.size() - 1;
    if (!hasOwnLines(old)) {
      if (last) {
        return source.splice(children.get(position - 1).end(), old.end(), "");
      }
      // The first key of an item shares its line with the dash, so the next line moves up.
      int next =
          parent.flow()
              ? children.get(position + 1).start()
              : CharMatcher.noneOf(" \r\n").indexIn(source.text(), source.lineEnd(old.end()));
      return source.splice(old.start(), next, "");
    }
    FileContent removed = source.removeLines(old.start(), old.end());
    if (parent.flow() && last && !hasComma(old)) {
      int comma = source.text().indexOf(',', children.get(position - 1).end());
      return removed.splice(comma, comma + 1, "");
    }
    return removed;
  }

  /** On several lines, unless the model shows that the file has such values on one. */
  private String inBrackets(JsonNode value, Child model) {
    boolean compact = !model.node().children().isEmpty() && !written(model).contains("\n");
    return value.isContainerNode() && source.beginsLine(model.start()) && !compact
        ? writer.spread(value, source.indentTo(model.start()))
        : writer.inline(value, written(model));
  }

  /** Blank lines at the end of a {@code |+} block are part of its value. */
  private static int endWithKeptLines(Child child) {
    SourceNode node = child.node();
    if (node.flow() || node.end() != child.end()) {
      return child.end();
    }
    if (!node.children().isEmpty()) {
      return endWithKeptLines(node.children().getLast());
    }
    return node.scalar().endsWith("\n\n") ? Math.max(node.end(), node.reach() - 1) : node.end();
  }

  private boolean hasOwnLines(Child child) {
    return source.beginsLine(child.start())
        && ENDS_LINE.matcher(source.restOfLine(child.end())).matches();
  }

  private boolean hasComma(Child child) {
    return source.restOfLine(child.end()).strip().startsWith(",");
  }

  private String written(Child child) {
    return source.text().substring(child.valueStart(), child.end());
  }
}
