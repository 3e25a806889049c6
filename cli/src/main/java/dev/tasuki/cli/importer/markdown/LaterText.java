package dev.tasuki.cli.importer.markdown;

import dev.tasuki.cli.importer.markdown.Part.Section;
import dev.tasuki.cli.importer.markdown.SectionRoles.Role;
import java.util.ArrayList;
import java.util.List;

/**
 * What a reader sees by looking ahead before the first command: the outline, and the text of later
 * sections, which may hold a warning or a precondition.
 */
final class LaterText {
  private final List<Section> sections = new ArrayList<>();
  private final int first;

  /**
   * Collects the sections of one draft.
   *
   * @param end the line of its last heading. Later sections count too if they have no commands
   */
  LaterText(Section root, SectionRoles roles, Section wanted, int end) {
    collect(root, roles, wanted, end);
    first =
        sections.stream()
            .filter(Section::hasCommands)
            .findFirst()
            .or(() ->
                sections.stream().filter(one -> one.prose().findAny().isPresent()).findFirst())
            .map(Section::line)
            .orElse(end);
  }

  private void collect(Section section, SectionRoles roles, Section wanted, int end) {
    sections.add(section);
    for (Section inner : section.sections()) {
      boolean leadsThere = inner.all().anyMatch(one -> one.line() == wanted.line());
      boolean apart = roles.of(inner) == Role.OMIT || roles.of(inner) == Role.SEPARATE;
      if (leadsThere
          || (!apart && (inner.line() <= end || inner.all().noneMatch(Section::hasCode)))) {
        collect(inner, roles, wanted, end);
      }
    }
  }

  /** Every heading, and the later text; empty if there is no such text. */
  String text() {
    StringBuilder text = new StringBuilder();
    boolean any = false;
    for (Section section : sections.subList(1, sections.size())) {
      String own = section.line() > first ? remarks(section) : "";
      any |= !own.isEmpty();
      text.append("#".repeat(Math.min(section.depth(), Section.TAB)))
          .append(' ')
          .append(section.title())
          .append(own.isEmpty() ? "\n" : "\n" + own + "\n\n");
    }
    return any ? text.toString() : "";
  }

  /** The headings without commands that end a section or the document, and may speak of it. */
  List<String> notesOn(Section section) {
    int last = sections.stream().filter(Section::hasCode).mapToInt(Section::line).max().orElse(0);
    return sections.stream()
        .filter(one -> one.line() > section.line() && !one.hasCode() && !remarks(one).isEmpty())
        .filter(one -> one.line() > last || section.all().anyMatch(own -> own.line() == one.line()))
        .map(Section::title)
        .distinct()
        .toList();
  }

  /** A section's text without its blocks, and without the lines that only name its steps. */
  private static String remarks(Section section) {
    List<String> text = new ArrayList<>();
    List<Part> parts = section.parts();
    for (int at = 0; at < parts.size(); at++) {
      boolean introduces = at + 1 < parts.size() && parts.get(at + 1) instanceof Part.Code;
      if (parts.get(at) instanceof Part.Prose prose
          && !(prose.isBlock() && section.hasCode())
          && !(introduces && isStep(section, prose))
          && prose.text().codePoints().anyMatch(Character::isLetter)) {
        text.add(prose.text().stripIndent());
      }
    }
    return String.join("\n", text);
  }

  private static boolean isStep(Section section, Part.Prose prose) {
    return prose.text().lines().count() == 1
        && (SectionRoles.isNumbered(section.title()) || SectionRoles.isNumbered(prose.text()));
  }
}
