package dev.tasuki.cli.importer.markdown;

import dev.tasuki.cli.importer.markdown.Part.Section;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the lists that only name commands, which later sections then describe. */
final class Overviews {
  private static final Pattern ITEM = Pattern.compile("(?m)^\\h*(?:[-*+]|\\d+[.)])\\h");
  private static final Pattern ANNOUNCES =
      Pattern.compile(
          "(?i)\\b(?:overview|summary|outline|high.level|at a glance|tl;?dr|(?:process|flow)\\b.* is as follows)|概要|流れ|全体像");

  private final List<String> lines;
  private final int lastHeading;

  Overviews(String document, Section root) {
    lines = document.lines().toList();
    lastHeading = root.all().toList().getLast().line();
  }

  /** The items of a section's overview, as text; empty if it has none. */
  List<Part.Prose> of(Section section) {
    List<Part.Prose> items =
        section.parts().stream()
            .filter(part -> part instanceof Part.Prose || part instanceof Part.Code)
            .map(part -> part instanceof Part.Prose prose ? prose : lineOf(part))
            .filter(prose -> ITEM.matcher(prose.text()).find())
            .toList();
    List<String> named =
        items.stream().flatMap(item -> Certainty.sureCommandsIn(item.text())).toList();
    boolean blocks =
        section.parts().stream()
            .anyMatch(part -> part instanceof Part.Code && !items.contains(lineOf(part)));
    if (named.isEmpty() || blocks || items.getLast().line() > lastHeading) {
      return List.of();
    }
    int first = items.getFirst().line();
    String lead = String.join("\n", lines.subList(Math.max(0, section.line() - 1), first));
    int end = items.getLast().line() + (int) items.getLast().text().lines().count() - 1;
    String later = String.join("\n", lines.subList(end, lines.size()));
    boolean repeated = !section.sections().isEmpty() && named.stream().allMatch(later::contains);
    return repeated || ANNOUNCES.matcher(lead).find() ? items : List.of();
  }

  private Part.Prose lineOf(Part part) {
    return new Part.Prose(part.line(), lines.get(part.line() - 1));
  }
}
