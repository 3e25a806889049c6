package dev.tasuki.runbook.draft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes YAML with comments, as the shipped runbooks look, and knows which step has which line. */
final class DraftYaml {
  private static final String MARK = "# TODO: ";

  private static final int WIDTH = 100;
  private static final List<String> FIRST_KEYS = List.of("id", "title", "when", "target", "gate");
  private static final Pattern WORD = Pattern.compile("[A-Za-z][\\w./-]*|[0-9]+[smhd]");
  private static final Pattern SENTENCE =
      Pattern.compile("\\p{L}[^:#\\p{C}\\p{Zl}\\p{Zp}]*(?<!\\s)");
  private static final Pattern OTHER_TYPE =
      Pattern.compile("(?i)true|false|null|yes|no|on|off|y|n");

  private final List<String> lines = new ArrayList<>();
  private final NavigableMap<Integer, DraftStep> steps = new TreeMap<>();

  /** The open decisions, by their line. */
  final Map<Integer, String> decisions = new TreeMap<>();

  String text() {
    return String.join("\n", lines) + "\n";
  }

  /** The number of the line that is written next, from 1. */
  int nextLine() {
    return lines.size() + 1;
  }

  Optional<DraftStep> stepAt(int line) {
    return Optional.ofNullable(steps.floorEntry(line)).map(Map.Entry::getValue);
  }

  void line(String line) {
    lines.add(line);
  }

  void comment(String indent, String text) {
    for (String line : DraftText.masked(DraftText.readable(text)).lines().toList()) {
      String printable = line.replaceAll("[\\p{Cc}\\u2028\\u2029\\uFFFE\\uFFFF]", " ");
      // What the file itself left to do is not counted among the decisions of the import.
      lines.add((indent + "# " + printable.replaceFirst("^TODO: ", "TODO - ")).stripTrailing());
    }
  }

  void decision(String indent, String text) {
    String decision = DraftText.line(DraftText.readable(text), 600);
    decisions.put(nextLine(), decision);
    lines.add(indent + MARK + decision);
  }

  void entry(String indent, String key, Object value) {
    entry(indent, indent, key, value);
  }

  /** The lead is as long as the indent, and may end in the hyphen of a list. */
  private void entry(String lead, String indent, String key, Object value) {
    String head = lead + scalar(key, true) + ":";
    String inner = indent + "  ";
    boolean nested = value instanceof Map || value instanceof List;
    if (value instanceof String text && isBlock(text)) {
      lines.add(head + " |-");
      DraftText.template(text).lines().forEach(one -> lines.add(one.isEmpty() ? "" : inner + one));
    } else if (value instanceof DraftStep.Verbatim(String text) && isLiteralBlock(text)) {
      lines.add(head + " |");
      text.lines().forEach(one -> lines.add(one.isEmpty() ? "" : inner + one));
    } else if (!nested) {
      lines.add(head + " " + scalar(value, false));
    } else if (fitsLine(head, value)) {
      lines.add(head + " " + flow(value));
    } else {
      lines.add(head);
      block(inner, inner, value);
    }
  }

  private static boolean isBlock(String text) {
    return text.contains("\n")
        && text.equals(text.strip())
        && text.chars().noneMatch(c -> c != '\n' && DraftText.isUnprintable(c));
  }

  private static boolean isLiteralBlock(String text) {
    return !text.isEmpty()
        && text.equals(text.strip())
        && text.chars().noneMatch(c -> c != '\n' && c != '\t' && DraftText.isUnprintable(c));
  }

  private static boolean fitsLine(String head, Object value) {
    if (DraftStep.in(value).findAny().isPresent()
        || (value instanceof Map<?, ?> map && map.get("script") instanceof DraftStep.Verbatim)) {
      return false;
    }
    String flow = flow(value);
    return flow.length() == 2 || (head.length() + flow.length() < WIDTH && !flow.contains("\\n"));
  }

  private void block(String firstLead, String indent, Object value) {
    if (value instanceof Map<?, ?> map) {
      String lead = firstLead;
      for (Map.Entry<?, ?> one : map.entrySet()) {
        entry(lead, indent, one.getKey().toString(), one.getValue());
        lead = indent;
      }
      return;
    }
    for (Object item : (List<?>) value) {
      if (item instanceof DraftStep step) {
        step(indent, step);
      } else if (item instanceof Map && !fitsLine(indent, item)) {
        block(indent + "- ", indent + "  ", item);
      } else {
        lines.add(indent + "- " + flow(item));
      }
    }
  }

  private void step(String indent, DraftStep step) {
    if (!step.comments.isEmpty() && !lines.getLast().endsWith("steps:")) {
      lines.add("");
    }
    step.comments.forEach(text -> comment(indent, text));
    step.decisions.forEach(text -> decision(indent, text));
    steps.put(nextLine(), step);
    List<Map.Entry<String, Object>> keys = new ArrayList<>(step.keys.entrySet());
    keys.sort(Comparator.comparingInt(one -> rank(one.getKey())));
    String lead = indent + "- ";
    for (Map.Entry<String, Object> one : keys) {
      entry(lead, indent + "  ", one.getKey(), one.getValue());
      lead = indent + "  ";
    }
  }

  private static int rank(String key) {
    return FIRST_KEYS.contains(key) ? FIRST_KEYS.indexOf(key) : FIRST_KEYS.size();
  }

  private static String flow(Object value) {
    return switch (value) {
      case Map<?, ?> map when map.isEmpty() -> "{}";
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(one -> scalar(one.getKey(), true) + ": " + flow(one.getValue()))
              .collect(Collectors.joining(", ", "{ ", " }"));
      case List<?> list ->
          list.stream().map(DraftYaml::flow).collect(Collectors.joining(", ", "[", "]"));
      default -> scalar(value, true);
    };
  }

  private static String scalar(Object value, boolean inFlow) {
    return switch (value) {
      case String text -> plainOrQuoted(DraftText.template(text), inFlow);
      case DraftStep.Condition condition -> plainOrQuoted(condition.text(), inFlow);
      case DraftStep.Verbatim verbatim -> DraftText.quoted(verbatim.text());
      default -> value.toString();
    };
  }

  private static String plainOrQuoted(String text, boolean inFlow) {
    boolean plain = WORD.matcher(text).matches() || (!inFlow && SENTENCE.matcher(text).matches());
    return plain && !OTHER_TYPE.matcher(text).matches() ? text : DraftText.quoted(text);
  }
}
