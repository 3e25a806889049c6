package dev.tasuki.cli.importer;

import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.draft.NotUnderstoodException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/** A Markdown file as a tree, read as its author meant it where CommonMark is stricter. */
final class MarkdownTree {
  private static final int DEEPEST = 60;
  private static final Pattern FRONT_MATTER =
      Pattern.compile("(?s)\\A---\\h*\\n(\\w+:.*?)\\n---\\h*\\n");
  private static final Pattern TITLE = Pattern.compile("(?m)^title:\\s*[\"']?(.*?)[\"']?\\h*$");
  private static final Pattern FENCE = Pattern.compile("[\\s\u3000]*(?:[`｀]{3,}[^`｀]*|~{3,}.*)");
  private static final Pattern HEADING =
      Pattern.compile(
          "([#＃]{1,6})(?:\u3000|(?<=＃)\\x20?|(?=[^\\x00-\\x7F])|(?<=##)(?=\\w))(?![#＃])");
  private static final Pattern ITEM =
      Pattern.compile("([0-9０-９]{1,3})(?:[．）]|\\.(?=[^\\x00-\\x7F]))[\\s\u3000]*(?![0-9０-９])");

  final Node root;

  /** From the front matter; empty if there is none. */
  final String title;

  private final List<String> lines;

  MarkdownTree(String text) {
    Matcher front = FRONT_MATTER.matcher(text);
    boolean has = front.lookingAt();
    title =
        TITLE
            .matcher(has ? front.group(1) : "")
            .results()
            .map(one -> one.group(1))
            .findFirst()
            .orElse("");
    lines =
        corrected(
            has ? front.group().replaceAll("[^\\n]", "") + text.substring(front.end()) : text);
    root =
        Parser.builder()
            .extensions(List.of(TablesExtension.create()))
            .includeSourceSpans(IncludeSourceSpans.BLOCKS)
            .build()
            .parse(String.join("\n", lines));
    requireShallow(root, 0);
  }

  private static void requireShallow(Node node, int depth) {
    if (depth > DEEPEST) {
      throw new NotUnderstoodException("draft.file.large");
    }
    children(node).forEach(child -> requireShallow(child, depth + 1));
  }

  /** Converts full-width heading, list and fence markers to ASCII. Line numbers do not change. */
  private static List<String> corrected(String text) {
    List<String> corrected = new ArrayList<>();
    boolean fenced = false;
    for (String line : text.lines().toList()) {
      Matcher heading = HEADING.matcher(line);
      Matcher item = ITEM.matcher(line);
      if (FENCE.matcher(line).matches()) {
        fenced = !fenced;
        corrected.add(narrow(line));
      } else if (!fenced && heading.lookingAt()) {
        corrected.add(narrow(heading.group(1)) + " " + line.substring(heading.end()));
      } else if (!fenced && item.lookingAt()) {
        corrected.add(narrow(item.group(1)) + ". " + line.substring(item.end()));
      } else {
        corrected.add(line);
      }
    }
    return corrected;
  }

  private static String narrow(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC);
  }

  static List<Node> children(Node node) {
    List<Node> children = new ArrayList<>();
    for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
      children.add(child);
    }
    return children;
  }

  /** Where a block begins, from 1. */
  static int line(Node block) {
    return block.getSourceSpans().isEmpty()
        ? 1
        : block.getSourceSpans().getFirst().getLineIndex() + 1;
  }

  /** The lines of a block as they are written, without the marks of what it stands in. */
  List<String> written(Node block) {
    return block.getSourceSpans().stream()
        .map(
            span ->
                lines
                    .get(span.getLineIndex())
                    .substring(span.getColumnIndex(), span.getColumnIndex() + span.getLength()))
        .toList();
  }

  /** Without markup, and with the addresses of links. */
  static String text(Node node) {
    StringBuilder inside = new StringBuilder();
    children(node).forEach(child -> inside.append(text(child)));
    return switch (node) {
      case Text text -> text.getLiteral();
      case Code code -> code.getLiteral();
      case HtmlInline html ->
          html.getLiteral().replaceAll("(?i)</?(br|b|i|a|code|span|font|kbd)\\b[^-<>]*>", " ");
      case SoftLineBreak _, HardLineBreak _ -> "\n";
      case TableCell _ -> inside + (node.getNext() == null ? "" : " | ");
      case Link link
          when link.getDestination().startsWith("http")
              && !link.getDestination().contentEquals(inside) ->
          inside + " (" + link.getDestination() + ")";
      default -> inside.toString();
    };
  }

  /** The code in an HTML block; empty if it has no {@code pre} element. */
  static Optional<String> preformatted(String html) {
    if (!html.contains("<pre") || html.startsWith("<!--")) {
      return Optional.empty();
    }
    return Optional.of(
        html.replaceAll("</?(pre|code|details|summary)\\b[^<>]*>", "")
            .replace("&lt;", "<")
            .replace("&gt;", ">")
            .replace("&quot;", "\"")
            .replace("&amp;", "&"));
  }

  /** What stands between backticks in it. */
  static List<String> code(Node node) {
    return node instanceof Code code
        ? List.of(code.getLiteral())
        : children(node).stream().flatMap(child -> code(child).stream()).toList();
  }

  /** The words of a heading, without the id that Hugo and others write behind them. */
  static String title(Node heading) {
    return DraftText.line(text(heading).replaceFirst("\\s*\\{:?\\s*#[^{}]*}\\s*$", ""), 200);
  }
}
