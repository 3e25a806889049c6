package dev.tasuki.activities.git.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.CharMatcher;
import dev.tasuki.activities.git.edit.SourceNode.Child;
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
      return source.splice(old.valueStart(), old.end(), inBrackets(value, old));
    }
    boolean oneLine = source.lineEnd(old.start()) >= old.end();
    if (oneLine && !written.isEmpty() && !ValueWriter.isBlock(value)) {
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

  /** Inserts into a list or map that is not empty, so that the value gets this position. */
  FileContent insert(SourceNode parent, int position, String key, JsonNode value) {
    Child neighbour = parent.children().get(Math.max(0, position - 1));
    String indent = source.indentTo(neighbour.start());
    int lineEnd = source.lineEnd(neighbour.end());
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
