package dev.tasuki.cli.importer.markdown;

import static dev.tasuki.cli.importer.draft.DraftStep.map;

import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftStep;
import dev.tasuki.cli.importer.draft.DraftText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Drafts the forms in which a responder reads the document and says how the run goes on. */
record Forms(Draft draft) {
  static final List<String> WITHOUT_RUN = List.of("done", "skip", "stop");

  /** So much of a command fits on a page beside its question. */
  private static final int REPEATED = 800;

  /**
   * Adds a form, after as many pages as its text needs, and returns its id.
   *
   * @param fields what the last page asks
   */
  String ask(
      List<DraftStep> steps, String id, String title, String text, Map<String, Object> fields) {
    return ask(steps, id, title, Draft.pages(DraftText.masked(text)), fields);
  }

  private String ask(
      List<DraftStep> steps,
      String id,
      String title,
      List<String> pages,
      Map<String, Object> fields) {
    String shown = DraftText.line(DraftText.masked(title), 100);
    for (int i = 1; i < pages.size(); i++) {
      steps.add(
          draft
              .ask(id + "-page", pages.get(i - 1) + "\n\n" + draft.text("draft.ask.more"), Map.of())
              .set("title", draft.text("draft.part", shown, i, pages.size())));
    }
    steps.add(draft.ask(id, pages.getLast(), fields).set("title", shown));
    return steps.getLast().id();
  }

  /** The pages of a text with a command. If there are several, the last has the command again. */
  static List<String> about(String text, String command, String question) {
    List<String> whole = Draft.pages(DraftText.masked(paragraphs(List.of(text, question))));
    if (whole.size() == 1) {
      return whole;
    }
    String masked = DraftText.masked(command);
    String shown = masked.length() <= REPEATED ? masked : DraftText.line(masked, REPEATED);
    List<String> pages = new ArrayList<>(Draft.pages(DraftText.masked(text)));
    pages.addAll(Draft.pages("```\n" + shown + "\n```\n\n" + question));
    return pages;
  }

  String decide(List<DraftStep> steps, int line, String title, String text, Object choices) {
    return decide(steps, "line", line, title, Draft.pages(DraftText.masked(text)), choices);
  }

  /**
   * Adds a form that can end the run, and returns the expression of its answer.
   *
   * @param kind what its id begins with
   * @param choices a list, or the expression of one
   */
  String decide(
      List<DraftStep> steps,
      String kind,
      int line,
      String title,
      List<String> pages,
      Object choices) {
    Map<String, Object> next = map("next", map("type", "string", "choices", choices));
    String answer = "steps." + ask(steps, kind + line, title, pages, next) + ".next";
    String message = draft.text("draft.finish.stopped", String.valueOf(line));
    steps.add(
        new DraftStep()
            .set("when", new DraftStep.Condition(answer + " == 'stop'"))
            .set("finish", map("outcome", "handed-over", "message", message)));
    return answer;
  }

  static DraftStep group(String title, String condition, List<DraftStep> steps) {
    return new DraftStep()
        .set("title", DraftText.line(DraftText.masked(title), 100))
        .set("when", new DraftStep.Condition(condition))
        .set("steps", steps);
  }

  /** Paragraphs without the indentation of the list or box that they stood in. */
  static String paragraphs(List<String> texts) {
    return texts.stream()
        .filter(text -> !text.isBlank())
        .map(text -> text.stripIndent().stripTrailing())
        .collect(Collectors.joining("\n\n"));
  }
}
