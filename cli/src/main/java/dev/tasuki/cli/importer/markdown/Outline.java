package dev.tasuki.cli.importer.markdown;

import dev.tasuki.cli.importer.markdown.Part.Section;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.runbook.draft.shell.CommandLines;
import dev.tasuki.runbook.draft.shell.PlaceholderSyntax;
import dev.tasuki.runbook.draft.shell.ShellStatement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.Heading;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.SourceSpan;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/**
 * Divides a Markdown file into parts, line by line, so that no line can be lost. Fences are found
 * at any indentation, because site generators nest them where CommonMark does not.
 */
public final class Outline {
  /** The text of a file is one of so many parts after the command that opens its editor. */
  static final int CONTENT_WITHIN = 3;

  private static final int DEEPEST = 60;
  private static final Pattern FRONT_MATTER =
      Pattern.compile("(?s)\\A(---|\\+\\+\\+)\\h*\\n\\w+\\h*[:=].*?\\n\\1\\h*(?=\\n)");
  private static final Pattern TITLE =
      Pattern.compile("(?m)^title\\h*[:=]\\h*[\"']?(.*?)[\"']?\\h*$");
  private static final Pattern FENCE =
      Pattern.compile("([\\h>]*+(?:(?:[-*+]|\\d+[.)])\\h+)?)([`｀]{3,}+(?=[^`｀]*$)|~{3,})(.*)");
  private static final Pattern HEADING =
      Pattern.compile("\\x20{0,3}([#＃]{1,6}+)(?:\\h+|(?<=＃|##)|(?=\\P{ASCII}))(\\S.*)");
  private static final Pattern TAB = Pattern.compile("(\\h*)===[+!]?\\h+\"(.*)\"\\h*");
  private static final Pattern ONLY_CODE =
      Pattern.compile(
          "\\h*+(?:(?:[-*+]|\\d+[.)])\\h+)?(?:`{1,3}([^`]+)`{1,3}|(\\$\\h.*[^\\\\]))\\h*");

  /** The whole file. Its title is that of the front matter, or else of the first heading. */
  public final Section root;

  private final List<String> lines;
  private final List<Section> open = new ArrayList<>();
  private final Map<Integer, Integer> underlined = new HashMap<>();
  private final Map<Integer, Integer> indented = new HashMap<>();
  private int proseEnd = -1;

  public Outline(String text) {
    lines = text.lines().toList();
    open.add(new Section(0, 0, "", new ArrayList<>()));
    Matcher front = FRONT_MATTER.matcher(text);
    String matter = front.lookingAt() ? front.group() : "";
    int at = (int) matter.lines().count();
    if (at > 0) {
      add(new Part.Hidden(1));
    }
    survey(Parser.builder().includeSourceSpans(IncludeSourceSpans.BLOCKS).build().parse(text), 0);
    while (at < lines.size()) {
      at = lines.get(at).isBlank() ? at + 1 : read(at);
    }
    Matcher title = TITLE.matcher(matter);
    Section all = open.getFirst();
    String first = all.sections().stream().map(Section::title).findFirst().orElse("");
    root = new Section(0, 0, title.find() ? title.group(1) : first, all.parts());
  }

  /** Notes the two kinds of block that cannot be recognized by their first line. */
  private void survey(Node node, int depth) {
    if (depth > DEEPEST) {
      throw new NotUnderstoodException("draft.file.large");
    }
    List<SourceSpan> spans = node.getSourceSpans();
    if (node instanceof Heading heading && spans.size() == 2) {
      underlined.put(spans.getFirst().getLineIndex(), heading.getLevel());
    } else if (node instanceof IndentedCodeBlock && !spans.isEmpty()) {
      indented.put(spans.getFirst().getLineIndex(), spans.getLast().getLineIndex() + 1);
    }
    for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
      survey(child, depth + 1);
    }
  }

  /** Reads the part that begins at a line, and returns the line after it. */
  private int read(int at) {
    String line = lines.get(at);
    int indent = line.length() - line.stripLeading().length();
    open.removeIf(section -> section.depth() >= Section.TAB + indent);
    Matcher fence = FENCE.matcher(line);
    Matcher heading = HEADING.matcher(line);
    Matcher tab = TAB.matcher(line);
    Matcher code = ONLY_CODE.matcher(line);
    if (fence.matches()) {
      return fenced(at, fence);
    }
    if (line.strip().startsWith("<!--")) {
      int end = find(at, one -> one.contains("-->"));
      if (end < lines.size()
          && lines.get(end).indexOf("-->") == lines.get(end).stripTrailing().length() - 3) {
        add(new Part.Hidden(at + 1));
        return end + 1;
      }
    }
    if (indented.containsKey(at) && CommandLines.isCommand(line)) {
      int end = Math.min(indented.get(at), find(at, one -> FENCE.matcher(one).matches()));
      add(new Part.Code(at + 1, "", dedented(lines.subList(at, end))));
      return end;
    }
    if (isContinued(line) && isWholeCommand(line.strip())) {
      int last = find(at, one -> !isContinued(one));
      int end = last < lines.size() && !FENCE.matcher(lines.get(last)).matches() ? last + 1 : last;
      add(new Part.Code(at + 1, "", dedented(lines.subList(at, end))));
      return end;
    }
    if (heading.matches()) {
      begin(at, heading.group(1).length(), heading.group(2));
    } else if (underlined.containsKey(at) && lines.get(at + 1).matches("\\h*[-=]+\\h*")) {
      begin(at, underlined.get(at), line);
      return at + 2;
    } else if (tab.matches() && indent < DEEPEST) {
      begin(at, Section.TAB + indent, tab.group(2));
    } else if (code.matches() && isWholeCommand(PlaceholderSyntax.name(code))) {
      add(new Part.Code(at + 1, "", List.of(PlaceholderSyntax.name(code))));
    } else {
      prose(at);
    }
    return at + 1;
  }

  private static boolean isContinued(String line) {
    return line.stripTrailing().endsWith(" \\");
  }

  private static boolean isWholeCommand(String code) {
    return code.strip().contains(" ") && CommandLines.isCommand(code);
  }

  private int fenced(int at, Matcher fence) {
    String closing = "[\\h>]*" + (fence.group(2).startsWith("~") ? "~" : "[`｀]");
    int end = find(at + 1, one -> one.matches(closing + "{" + fence.group(2).length() + ",}\\h*"));
    String quotes = "^(?:\\h*>){0," + fence.group(1).replaceAll("[^>]", "").length() + "}";
    List<String> body =
        dedented(
            lines.subList(at + 1, end).stream().map(one -> one.replaceFirst(quotes, "")).toList());
    String info = fence.group(3).strip();
    // A block that is never closed would make commands of the rest of the document.
    Optional<String> language =
        end < lines.size() ? CodeBlocks.language(info, body) : Optional.empty();
    int next = Math.min(end + 1, lines.size());
    if (language.isEmpty() || isTypedIntoEditor(body)) {
      // A block is a part of its own, also without an empty line before or after it.
      add(new Part.Prose(at + 1, String.join("\n", lines.subList(at, next)).stripTrailing()));
      return next;
    }
    if (!info.matches("[\\w-]*")) {
      add(new Part.Prose(at + 1, info));
    }
    add(new Part.Code(at + 2, language.get(), body));
    return next;
  }

  /** After an editor, a whole program, or a block that begins with no command, is a file's text. */
  private boolean isTypedIntoEditor(List<String> block) {
    List<Part> before = open.getLast().parts().reversed();
    return before.stream()
            .limit(CONTENT_WITHIN)
            .takeWhile(part -> !(part instanceof Part.Prose prose && prose.isBlock()))
            .filter(Part.Code.class::isInstance)
            .limit(1)
            .anyMatch(part -> ((Part.Code) part).opensEditor())
        && (block.getFirst().startsWith("#!")
            || block.stream()
                .noneMatch(line -> CommandLines.isCommand(line) || ShellStatement.hasPrompt(line)));
  }

  private static List<String> dedented(List<String> block) {
    int indent =
        block.stream()
            .filter(line -> !line.isBlank())
            .mapToInt(line -> line.length() - line.stripLeading().length())
            .min()
            .orElse(0);
    return block.stream().map(line -> line.isBlank() ? "" : line.substring(indent)).toList();
  }

  private int find(int from, Predicate<String> wanted) {
    int at = from;
    while (at < lines.size() && !wanted.test(lines.get(at))) {
      at++;
    }
    return at;
  }

  private void begin(int at, int depth, String title) {
    open.removeIf(section -> section.depth() >= depth);
    String words = title.replaceAll("\\{:?\\h*#[^{}]*}\\h*$|\\h#+\\h*$|\\*\\*|`", "").strip();
    Section section = new Section(at + 1, depth, words, new ArrayList<>());
    add(section);
    open.add(section);
  }

  /** Lines that follow each other are one paragraph, except for the items of a numbered list. */
  private void prose(int from) {
    String text = lines.get(from).stripTrailing();
    List<Part> parts = open.getLast().parts();
    if (proseEnd == from
        && !SectionRoles.isNumbered(text)
        && !parts.isEmpty()
        && parts.getLast() instanceof Part.Prose before) {
      parts.set(parts.size() - 1, new Part.Prose(before.line(), before.text() + "\n" + text));
    } else {
      add(new Part.Prose(from + 1, text));
    }
    proseEnd = from + 1;
  }

  private void add(Part part) {
    open.getLast().parts().add(part);
  }
}
