package dev.tasuki.cli.importer;

import dev.tasuki.cli.importer.draft.Alternatives;
import dev.tasuki.cli.importer.draft.Alternatives.Part;
import dev.tasuki.cli.importer.draft.Alternatives.Relation;
import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftStep;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Collects the steps of a document in the sections and options that do not always run. */
final class OpenSections {
  private static final int OPTION_LEVEL = Integer.MAX_VALUE;

  private final Alternatives alternatives;
  private final List<Section> open = new ArrayList<>();

  /**
   * The whole file, or one section.
   *
   * @param steps the steps already arranged
   * @param parts pending parts, to which later content may still be an alternative
   */
  private record Section(
      int level, String heading, Relation relation, List<DraftStep> steps, List<Part> parts) {}

  OpenSections(Draft draft) {
    alternatives = new Alternatives(draft);
    open(0, "", Relation.ALWAYS);
  }

  private void open(int level, String heading, Relation relation) {
    open.add(new Section(level, heading, relation, new ArrayList<>(), new ArrayList<>()));
  }

  boolean atTop() {
    return open.size() == 1;
  }

  boolean isEmpty() {
    return open.stream().allMatch(one -> one.steps().isEmpty() && one.parts().isEmpty());
  }

  void heading(int level, String text, Relation relation, boolean optional) {
    if (relation.isAlternative()) {
      open(level, text, relation);
      return;
    }
    endChoices();
    if (optional) {
      open(level, text, Relation.CONDITIONAL);
    }
  }

  void option(String text, boolean first) {
    open(OPTION_LEVEL, text, first ? Relation.FIRST_OPTION : Relation.NEXT_OPTION);
  }

  /** Opens a row of a table. A responder is asked about it if it changes something. */
  void row(String text) {
    open(OPTION_LEVEL, text, Relation.CONDITIONAL);
  }

  /** Ends the sections of this level and deeper. */
  void close(int level) {
    while (open.getLast().level() >= level) {
      closeLast();
    }
  }

  void closeLast() {
    if (atTop()) {
      return;
    }
    Section section = open.removeLast();
    arrange(section);
    if (!section.steps().isEmpty()) {
      Part part = new Part(section.heading(), section.relation(), section.steps());
      open.getLast().parts().add(section.level() == OPTION_LEVEL ? part.askedIfItChanges() : part);
    }
  }

  /** What an option says first is the option itself, and is not asked again. */
  void add(Part part) {
    Section section = open.getLast();
    boolean repeats =
        section.level() == OPTION_LEVEL && section.steps().isEmpty() && section.parts().isEmpty();
    section.parts().add(repeats ? new Part(part.label(), Relation.ALWAYS, part.steps()) : part);
  }

  /**
   * Adds a code block.
   *
   * @param lead the text before it
   * @param oneOf whether its parts are options, whatever they are called
   * @return whether a responder decides if it runs
   */
  boolean addBlock(String lead, List<Part> parts, boolean oneOf) {
    Part first = parts.getFirst();
    List<Part> inside = new ArrayList<>(parts);
    String label = lead;
    if (first.relation().isAlternative()
        && parts.stream().filter(part -> part.relation().isAlternative()).count() == 1) {
      // Its rivals are other blocks.
      label = first.label();
      inside.set(0, new Part(label, Relation.ALWAYS, first.steps()));
    } else if (oneOf && parts.stream().noneMatch(part -> part.relation().isAlternative())) {
      inside =
          IntStream.range(0, parts.size())
              .mapToObj(i -> Part.option(parts.get(i).label(), i == 0, parts.get(i).steps()))
              .toList();
    }
    Part whole = Part.of(label, alternatives.arranged(inside));
    add(whole);
    return whole.relation() != Relation.ALWAYS || open.getLast().level() == OPTION_LEVEL;
  }

  /** What follows is no alternative to what has been added. */
  void endChoices() {
    arrange(open.getLast());
  }

  private void arrange(Section section) {
    section.steps().addAll(alternatives.arranged(section.parts()));
    section.parts().clear();
  }

  /** Of the whole file, once all sections are closed. */
  List<DraftStep> steps() {
    arrange(open.getFirst());
    return open.getFirst().steps();
  }
}
