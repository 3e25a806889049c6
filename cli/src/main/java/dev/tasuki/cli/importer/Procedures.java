package dev.tasuki.cli.importer;

import dev.tasuki.cli.importer.draft.ProseWords;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;

/**
 * Finds the procedures of a document that has several. They are sections side by side, of which
 * most are named after a failure, or repeat the same subheadings ("Symptoms", "Resolution").
 */
final class Procedures {
  /** The blocks of one, without its heading and without the procedures inside it. */
  record Procedure(String title, int line, List<Node> blocks) {}

  final List<Procedure> found = new ArrayList<>();

  /** The blocks that belong to none of them, and how many of these stand before the first. */
  final List<Node> rest = new ArrayList<>();

  int preamble;

  private record Section(Node heading, int level, List<Node> own, List<Section> inside) {
    String title() {
      return MarkdownTree.title(heading);
    }
  }

  Procedures(MarkdownTree tree) {
    List<Section> open = new ArrayList<>();
    open.add(new Section(tree.root, 0, new ArrayList<>(), new ArrayList<>()));
    for (Node node : MarkdownTree.children(tree.root)) {
      if (node instanceof Heading heading) {
        open.removeIf(section -> section.level() >= heading.getLevel());
        Section next = new Section(node, heading.getLevel(), new ArrayList<>(), new ArrayList<>());
        open.getLast().inside().add(next);
        open.add(next);
      } else {
        open.getLast().own().add(node);
      }
    }
    divide(open.getFirst(), rest);
  }

  private void divide(Section section, List<Node> into) {
    into.addAll(section.own());
    List<Section> candidates =
        section.inside().stream()
            .filter(one -> !ProseWords.namesPhase(one.title()) && !isStep(one))
            .toList();
    long evident = candidates.stream().filter(one -> isEvident(one, candidates)).count();
    boolean listsCauses = section.level() > 1 && ProseWords.BACKGROUND_SECTION.in(section.title());
    boolean several = !listsCauses && evident >= 2 && 2 * evident > candidates.size();
    for (Section one : section.inside()) {
      if (several && candidates.contains(one)) {
        preamble = found.isEmpty() ? rest.size() : preamble;
        Procedure procedure =
            new Procedure(one.title(), MarkdownTree.line(one.heading()), new ArrayList<>());
        found.add(procedure);
        divide(one, procedure.blocks());
      } else {
        into.add(one.heading());
        divide(one, into);
      }
    }
  }

  /** A repair among others, or a step with subheadings such as "Command" and "Expected output". */
  private static boolean isStep(Section section) {
    Set<String> parts = subheadings(section);
    return HeadingChoices.isRepair((Heading) section.heading())
        || (!parts.isEmpty()
            && parts.stream().noneMatch(ProseWords.PART_OF_FAILURE::in)
            && section.inside().stream().allMatch(one -> ProseWords.PART_OF_STEP.in(one.title())));
  }

  private static boolean isEvident(Section section, List<Section> siblings) {
    return ProseWords.FAILURE.in(section.title())
        || siblings.stream()
            .filter(other -> !other.equals(section))
            .anyMatch(other -> shareSubheadings(section, other));
  }

  private static boolean shareSubheadings(Section one, Section other) {
    Set<String> shared = subheadings(one);
    shared.retainAll(subheadings(other));
    // Numbered steps may each say what to do about a failure, but have no symptoms or cause.
    ProseWords telling =
        ProseWords.NUMBERED.in(one.title()) ? ProseWords.SYMPTOMS : ProseWords.PART_OF_FAILURE;
    return shared.size() >= 2 && shared.stream().anyMatch(telling::in);
  }

  private static Set<String> subheadings(Section section) {
    Set<String> titles = new HashSet<>();
    section
        .inside()
        .forEach(one -> titles.add(one.title().replaceAll("\\P{L}", "").toLowerCase(Locale.ROOT)));
    return titles;
  }
}
