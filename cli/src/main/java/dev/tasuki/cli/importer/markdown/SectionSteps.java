package dev.tasuki.cli.importer.markdown;

import static dev.tasuki.cli.importer.draft.DraftStep.map;

import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftBody;
import dev.tasuki.cli.importer.draft.DraftStep;
import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.markdown.Part.Section;
import dev.tasuki.cli.importer.markdown.SectionRoles.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Turns each part of a document into steps that show it, or lists it as left out. */
public final class SectionSteps {
  private static final int EXCERPT = 600;

  private final Draft draft;
  private final Forms forms;
  private final BlockSteps blocks;
  private final Certainty certainty;
  private final Overviews overviews;
  private final List<Part.Prose> announced = new ArrayList<>();
  private final SectionRoles roles;
  private final Section root;
  private final Section wanted;
  private final List<String> leftOut = new ArrayList<>();

  /**
   * Prepares one draft.
   *
   * @param wanted the root, or a section that is a runbook of its own. That runbook also has what
   *     stands before the section, which may prepare it
   */
  public SectionSteps(Draft draft, String text, Section root, SectionRoles roles, Section wanted) {
    this.draft = draft;
    this.roles = roles;
    this.root = root;
    this.wanted = wanted;
    forms = new Forms(draft);
    certainty = new Certainty(draft, text, roles.runner().isPresent());
    overviews = new Overviews(text, root);
    blocks = new BlockSteps(draft, text, certainty);
  }

  public DraftBody read() {
    draft.head().requireReview();
    List<DraftStep> steps = inside(root, "", false);
    if (!announced.isEmpty()) {
      String text = Forms.paragraphs(List.of(draft.text("draft.ask.remaining"), text(announced)));
      forms.decide(
          steps,
          announced.getFirst().line(),
          draft.text("draft.title.remaining"),
          text,
          Forms.WITHOUT_RUN);
    }
    if (!steps.isEmpty()) {
      steps.addFirst(
          draft
              .ask("dryRun", draft.text("draft.ask.dryRun"), Map.of())
              .set("when", new DraftStep.Condition("run.mode != 'execute'")));
    }
    List<String> decisions = new ArrayList<>(certainty.losses());
    if (blocks.automates()) {
      decisions.add(draft.text("draft.todo.undoAll"));
    }
    leftOut.forEach(draft.head()::leaveOut);
    return new DraftBody(wanted.title(), "", steps, decisions, List.of());
  }

  /**
   * The steps for what is under a heading.
   *
   * @param path the headings that lead here
   */
  private List<DraftStep> inside(Section section, String path, boolean inSequence) {
    List<DraftStep> steps = new ArrayList<>();
    List<Part.Prose> unread = new ArrayList<>();
    List<Part.Prose> overview = overviews.of(section);
    announced.addAll(overview);
    List<Part> parts = new ArrayList<>(section.parts());
    overview.forEach(item -> parts.replaceAll(part -> part.line() == item.line() ? item : part));
    String title = section.title().isEmpty() ? place(Math.max(1, section.line())) : section.title();
    String reminder = "";
    certainty.beginSection(section.line(), section.title());
    for (int at = 0; at < parts.size(); at++) {
      switch (parts.get(at)) {
        case Part.Hidden hidden ->
            leftOut.add(draft.text("draft.leftOut.hidden", place(hidden.line())));
        case Part.Prose prose -> {
          blocks.responder.read(prose.line(), prose.text());
          unread.add(prose);
          reminder = excerpt(prose.text());
        }
        case Part.Code code -> {
          String lead = unread.isEmpty() ? reminder : text(unread);
          blocks.add(
              steps,
              code,
              new BlockSteps.Around(title, path, lead, reminder, following(parts, at)));
          unread.clear();
        }
        case Section inner -> {
          show(steps, title, path, unread);
          List<Section> options = optionsAt(parts, at);
          if (options.size() > 1) {
            choice(steps, title, path, options);
            at += options.size() - 1;
          } else {
            section(steps, inner, path, inSequence);
          }
        }
      }
    }
    show(steps, title, path, unread);
    if (steps.isEmpty() && section.line() > 0) {
      // The heading may be the whole instruction.
      show(steps, title, path, new ArrayList<>(List.of(new Part.Prose(section.line(), ""))));
    }
    return steps;
  }

  private void show(List<DraftStep> steps, String title, String path, List<Part.Prose> unread) {
    if (!unread.isEmpty()) {
      boolean overview = unread.stream().anyMatch(announced::contains);
      String question = overview ? draft.text("draft.ask.overview") : draft.text("draft.ask.prose");
      String text =
          Forms.paragraphs(
              List.of(path, text(unread), blocks.responder.preparationFor(text(unread)), question));
      forms.decide(steps, unread.getFirst().line(), title, text, Forms.WITHOUT_RUN);
      unread.clear();
    }
  }

  private void section(List<DraftStep> steps, Section section, String path, boolean inSequence) {
    Role role = roles.of(section);
    boolean leadsThere = section.all().anyMatch(one -> one.line() == wanted.line());
    int end = wanted.all().toList().getLast().line();
    if (!leadsThere && (role == Role.OMIT || role == Role.SEPARATE || section.line() > end)) {
      String place = place(section.line());
      leftOut.add(
          role == Role.SEPARATE
              ? draft.text("draft.leftOut.separate", place, section.title())
              : draft.text("draft.leftOut.section", place, section.title()));
      return;
    }
    boolean sequence =
        role == Role.SEQUENCE || (inSequence && role == Role.ASK && !section.isTab());
    List<DraftStep> own = inside(section, below(path, section), sequence);
    boolean whole =
        root.sections().size() == 1 && root.sections().getFirst().line() == section.line();
    boolean numbered =
        role == Role.ASK && !section.isTab() && SectionRoles.isNumbered(section.title());
    // A section with one form needs no second one to be skipped.
    boolean asksItself =
        section.sections().isEmpty() && own.stream().filter(DraftStep::finishes).count() == 1;
    boolean conditional = SectionRoles.isConditional(section.title());
    if (sequence || leadsThere || whole || (!conditional && (numbered || asksItself))) {
      steps.addAll(own);
      return;
    }
    String text =
        Forms.paragraphs(
            List.of(
                draft.text("draft.ask.section", below(path, section)),
                beginning(section),
                draft.text("draft.ask.sectionHint")));
    String id =
        forms.ask(
            steps,
            "section" + section.line(),
            section.title(),
            text,
            map("needed", map("type", "bool")));
    steps.add(Forms.group(section.title(), "steps." + id + ".needed", own));
  }

  private List<Section> optionsAt(List<Part> parts, int first) {
    return parts.stream()
        .skip(first)
        .takeWhile(
            part ->
                part instanceof Section one
                    && roles.of(one) == Role.CHOICE
                    && one.line() <= wanted.all().toList().getLast().line())
        .map(Section.class::cast)
        .toList();
  }

  private void choice(List<DraftStep> steps, String title, String path, List<Section> options) {
    List<String> answers = new ArrayList<>();
    StringBuilder text = new StringBuilder(draft.text("draft.ask.choice", "none"));
    for (Section option : options) {
      answers.add(String.valueOf(answers.size() + 1));
      text.append('\n').append(answers.getLast()).append(": ").append(option.title());
    }
    answers.add("none");
    Map<String, Object> fields = map("option", map("type", "string", "choices", answers));
    String id =
        forms.ask(steps, "choice" + options.getFirst().line(), title, text.toString(), fields);
    for (int i = 0; i < options.size(); i++) {
      Section option = options.get(i);
      String chosen = "steps." + id + ".option == '" + answers.get(i) + "'";
      steps.add(Forms.group(option.title(), chosen, inside(option, below(path, option), false)));
    }
  }

  /** The text after a block, up to the next numbered item: it may be a warning about the block. */
  private String following(List<Part> parts, int block) {
    return excerpt(
        text(
            parts.stream()
                .skip(block + 1L)
                .filter(part -> !(part instanceof Part.Hidden))
                .takeWhile(
                    part -> part instanceof Part.Prose one && !SectionRoles.isNumbered(one.text()))
                .map(Part.Prose.class::cast)
                .toList()));
  }

  private String beginning(Section section) {
    return excerpt(
        Forms.paragraphs(
            section.parts().stream()
                .map(
                    part ->
                        switch (part) {
                          case Part.Prose prose -> prose.text();
                          case Part.Code code -> String.join("\n", code.lines());
                          case Section inner -> "- " + inner.title();
                          case Part.Hidden _ -> "";
                        })
                .toList()));
  }

  /** For text that another step shows in full. */
  private String excerpt(String whole) {
    String text = DraftText.masked(whole);
    return text.codePointCount(0, text.length()) <= EXCERPT
        ? text
        : text.substring(0, text.offsetByCodePoints(0, EXCERPT)) + draft.text("draft.ask.excerpt");
  }

  private static String text(List<Part.Prose> prose) {
    return Forms.paragraphs(prose.stream().map(Part.Prose::text).toList());
  }

  private static String below(String path, Section section) {
    return path.isEmpty() ? section.title() : path + " › " + section.title();
  }

  private String place(int line) {
    return draft.text("draft.place.line", String.valueOf(line));
  }
}
