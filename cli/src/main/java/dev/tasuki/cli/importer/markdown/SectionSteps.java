package dev.tasuki.cli.importer.markdown;

import static dev.tasuki.cli.importer.markdown.Passages.text;
import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.cli.importer.markdown.Part.Section;
import dev.tasuki.cli.importer.markdown.SectionRoles.Role;
import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftBody;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Turns each part of a document into steps that show it, or lists it as left out. */
public final class SectionSteps {

  private final Draft draft;
  private final Forms forms;
  private final BlockSteps blocks;
  private final Certainty certainty;
  private final Overviews overviews;
  private final LaterText later;
  private final int end;
  private final List<Part.Prose> announced = new ArrayList<>();
  private final SectionRoles roles;
  private final Section root;
  private final Section wanted;
  private final List<String> leftOut = new ArrayList<>();

  /**
   * The steps of a section.
   *
   * @param reading the forms that show all its text first; none if its first command's form does
   */
  private record Body(List<DraftStep> reading, List<DraftStep> steps) {
    List<DraftStep> afterReading() {
      List<DraftStep> all = new ArrayList<>(reading);
      all.addAll(steps);
      return all;
    }
  }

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
    end = wanted.all().toList().getLast().line();
    later = new LaterText(root, roles, wanted, end);
    blocks = new BlockSteps(draft, text, certainty);
  }

  public DraftBody read() {
    draft.head().requireReview();
    List<DraftStep> steps = inside(root, "", List.of(), false).afterReading();
    if (!later.text().isEmpty()) {
      String text = Forms.paragraphs(List.of(draft.text("draft.ask.outline"), later.text()));
      steps.addAll(0, reading("outline", 1, draft.text("draft.title.outline"), text));
    }
    if (!announced.isEmpty()) {
      String text = Forms.paragraphs(List.of(draft.text("draft.ask.remaining"), text(announced)));
      forms.prose(
          steps,
          announced.getFirst().line(),
          draft.text("draft.title.remaining"),
          Forms.pages(text));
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
   * @param inherited the sentences that introduce the section
   */
  private Body inside(Section section, String path, List<String> inherited, boolean inSequence) {
    List<DraftStep> steps = new ArrayList<>();
    List<Part.Prose> unread = new ArrayList<>();
    List<Part.Prose> overview = overviews.of(section);
    announced.addAll(overview);
    List<Part> parts = new ArrayList<>(section.parts());
    overview.forEach(item -> parts.replaceAll(part -> part.line() == item.line() ? item : part));
    String title = section.title().isEmpty() ? place(Math.max(1, section.line())) : section.title();
    Introductions introductions = new Introductions(section, inherited);
    List<Section> instead = inSequence ? List.of() : replacements(section);
    String hint =
        isOnlyText(section) && SectionRoles.isConditional(section.title())
            ? draft.text("draft.ask.case") + "\n"
            : naming("draft.ask.instead", instead);
    int questions = 0;
    certainty.beginSection(section.line(), section.title());
    for (int at = 0; at < parts.size(); at++) {
      switch (parts.get(at)) {
        case Part.Hidden hidden ->
            leftOut.add(draft.text("draft.leftOut.hidden", place(hidden.line())));
        case Part.Prose prose -> {
          blocks.responder.read(prose.line(), prose.text());
          unread.add(prose);
        }
        case Part.Code code -> {
          List<Part> rest = parts.subList(at + 1, parts.size());
          List<Part> content = code.opensEditor() ? Passages.content(rest) : List.of();
          List<Part.Prose> earlier = unread.subList(0, Passages.beginningOfLead(unread));
          questions += earlier.isEmpty() ? 0 : 1;
          show(steps, title, path, hint, introductions, earlier);
          int before = blocks.questions();
          blocks.add(
              steps,
              code,
              new BlockSteps.Around(
                  title,
                  path,
                  introductions.above(code.line()),
                  lead(introductions, unread),
                  text(content),
                  Passages.following(rest.subList(content.size(), rest.size())),
                  later.notesOn(section),
                  hint,
                  questions > 0));
          questions += blocks.questions() - before;
          content.forEach(part -> blocks.responder.read(part.line(), text(List.of(part))));
          at += content.size();
          unread.clear();
        }
        case Section inner -> {
          show(steps, title, path, hint, introductions, unread);
          // What introduces the whole document would only lengthen every form.
          boolean near = inner.isTab() || (section.line() > 0 && !isWhole(section));
          List<String> above =
              introductions.above(inner.line()).stream()
                  .filter(text ->
                      near
                          || (SectionRoles.isNumbered(inner.title())
                              && SectionRoles.isConditional(text)))
                  .toList();
          List<Section> options = optionsAt(parts, at);
          if (options.size() > 1) {
            choice(steps, title, path, above, options);
            at += options.size() - 1;
          } else {
            section(
                steps,
                inner,
                path,
                above,
                inSequence,
                section.hasCommands() && instead.contains(inner));
          }
        }
      }
    }
    show(steps, title, path, hint, introductions, unread);
    if (steps.isEmpty() && section.line() > 0) {
      // The heading may be the whole instruction.
      unread.add(new Part.Prose(section.line(), ""));
      show(steps, title, path, hint, introductions, unread);
    }
    boolean afterTabs =
        parts.stream()
            .dropWhile(part -> !(part instanceof Section))
            .anyMatch(part -> part instanceof Part.Prose || part instanceof Part.Code);
    String all = Forms.paragraphs(List.of(path, text(parts)));
    return new Body(
        questions > 1 || afterTabs
            ? reading("read", Math.max(1, section.line()), title, all)
            : List.of(),
        steps);
  }

  /** The subsections that may be another way to do what a section says, as nobody has said. */
  private List<Section> replacements(Section section) {
    boolean introduction = (section.line() == 0 || isWhole(section)) && !section.hasCommands();
    return section.sections().stream()
        .filter(one -> !introduction && roles.of(one) == Role.ASK && one.line() <= end)
        .filter(one -> !one.isTab() && !SectionRoles.isStep(one.title()))
        .filter(one -> one.all().anyMatch(Section::hasCommands))
        .toList();
  }

  private String naming(String key, List<Section> sections) {
    String titles = String.join(", ", sections.stream().map(Section::title).toList());
    return sections.isEmpty() ? "" : draft.text(key, DraftText.shown(titles, 300)) + "\n";
  }

  private List<DraftStep> reading(String kind, int line, String title, String text) {
    List<DraftStep> steps = new ArrayList<>();
    String question = draft.text("draft.ask.order") + " " + draft.text("draft.ask.read");
    forms.decide(steps, kind, line, title, Forms.pages(text + "\n\n" + question), Forms.GO_ON);
    return steps;
  }

  private String lead(Introductions introductions, List<Part.Prose> unread) {
    return unread.isEmpty()
        ? ""
        : Forms.paragraphs(
            List.of(
                forms.under(introductions.above(unread.getFirst().line()), Forms.EXCERPT),
                text(unread)));
  }

  private static boolean isOnlyText(Section section) {
    return section.sections().isEmpty() && !section.hasCommands();
  }

  private boolean isWhole(Section section) {
    return root.sections().size() == 1 && root.sections().getFirst().line() == section.line();
  }

  private void show(
      List<DraftStep> steps,
      String title,
      String path,
      String hint,
      Introductions introductions,
      List<Part.Prose> unread) {
    if (!unread.isEmpty()) {
      boolean overview = unread.stream().anyMatch(announced::contains);
      String question =
          overview ? draft.text("draft.ask.overview") : hint + draft.text("draft.ask.prose");
      String text =
          Forms.paragraphs(
              List.of(
                  path,
                  lead(introductions, unread),
                  blocks.responder.preparationFor(text(unread))));
      int line = unread.getFirst().line();
      List<String> pages =
          Forms.pages(
              text,
              most ->
                  List.of(
                      path,
                      forms.under(introductions.above(line), most),
                      Forms.shortened(text(unread), 2 * most)),
              question);
      forms.prose(steps, line, title, pages);
      unread.clear();
    }
  }

  private void section(
      List<DraftStep> steps,
      Section section,
      String path,
      List<String> above,
      boolean inSequence,
      boolean mayReplace) {
    Role role = roles.of(section);
    boolean leadsThere = section.all().anyMatch(one -> one.line() == wanted.line());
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
    Body own = inside(section, below(path, section), above, sequence);
    boolean step = role == Role.ASK && !section.isTab() && SectionRoles.isStep(section.title());
    // A section with one form needs no second one to be skipped.
    boolean asksItself =
        !mayReplace
            && (isOnlyText(section) || !SectionRoles.isConditional(section.title()))
            && section.sections().isEmpty()
            && own.steps().stream().filter(DraftStep::finishes).count() == 1;
    if (sequence || leadsThere || isWhole(section) || step || asksItself) {
      steps.addAll(own.afterReading());
      return;
    }
    // The question shows all the text, and so takes the place of the forms for reading.
    boolean all = !own.reading().isEmpty();
    String text = text(section.parts());
    String question = draft.text("draft.ask.section", below(path, section));
    String hint =
        draft.text("draft.ask.sectionHint")
            + "\n"
            + naming("draft.ask.subsections", replacements(section))
            + (all ? draft.text("draft.ask.order") : "");
    List<String> pages =
        Forms.pages(
            Forms.paragraphs(
                List.of(
                    question,
                    forms.under(above, Forms.EXCERPT),
                    all ? text : Forms.shortened(text, Forms.EXCERPT))),
            most -> List.of(question, forms.under(above, most), Forms.shortened(text, most)),
            hint);
    String id =
        forms.ask(
            steps,
            "section" + section.line(),
            section.title(),
            pages,
            map("needed", map("type", "bool")));
    steps.add(Forms.group(section.title(), "steps." + id + ".needed", own.steps()));
  }

  private List<Section> optionsAt(List<Part> parts, int first) {
    return parts.stream()
        .skip(first)
        .takeWhile(part ->
            part instanceof Section one && roles.of(one) == Role.CHOICE && one.line() <= end)
        .map(Section.class::cast)
        .toList();
  }

  private void choice(
      List<DraftStep> steps, String title, String path, List<String> above, List<Section> options) {
    List<String> answers = new ArrayList<>();
    StringBuilder text = new StringBuilder(draft.text("draft.ask.choice", "none"));
    for (Section option : options) {
      answers.add(String.valueOf(answers.size() + 1));
      text.append('\n').append(answers.getLast()).append(": ").append(option.title());
    }
    answers.add("none");
    Map<String, Object> fields = map("option", map("type", "string", "choices", answers));
    String id =
        forms.ask(
            steps,
            "choice" + options.getFirst().line(),
            title,
            Forms.pages(
                Forms.paragraphs(List.of(forms.under(above, Forms.EXCERPT), text.toString()))),
            fields);
    for (int i = 0; i < options.size(); i++) {
      Section option = options.get(i);
      String chosen = "steps." + id + ".option == '" + answers.get(i) + "'";
      steps.add(
          Forms.group(
              option.title(),
              chosen,
              inside(option, below(path, option), above, false).afterReading()));
    }
  }

  private static String below(String path, Section section) {
    return path.isEmpty() ? section.title() : path + " › " + section.title();
  }

  private String place(int line) {
    return draft.text("draft.place.line", String.valueOf(line));
  }
}
