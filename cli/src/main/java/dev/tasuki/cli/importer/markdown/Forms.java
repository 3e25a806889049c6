package dev.tasuki.cli.importer.markdown;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Drafts the forms in which a responder reads the document and says how the run goes on. */
record Forms(Draft draft) {
  static final List<String> GO_ON = List.of("continue", "stop");
  static final List<String> BY_HAND = List.of("manual", "skip", "stop");

  /** So much is shown of a text that another step shows in full. */
  static final int EXCERPT = 600;

  private static final int INTRODUCTION = 320;

  /**
   * Adds a form for each page, and returns the id of the last.
   *
   * @param fields what the last page asks
   */
  String ask(
      List<DraftStep> steps,
      String id,
      String title,
      List<String> pages,
      Map<String, Object> fields) {
    String shown = DraftText.shown(title, 100);
    for (int i = 1; i < pages.size(); i++) {
      steps.add(
          draft
              .ask(id + "-page", pages.get(i - 1) + "\n\n" + draft.text("draft.ask.more"), Map.of())
              .set("title", draft.text("draft.part", shown, i, pages.size())));
    }
    steps.add(draft.ask(id, pages.getLast(), fields).set("title", shown));
    return steps.getLast().id();
  }

  /**
   * The pages of a text and its question. If there are several, the last one repeats what the
   * answer depends on, as fully as it fits.
   *
   * @param essentials gives that, with each piece cut to so many characters
   */
  static List<String> pages(String text, IntFunction<List<String>> essentials, String question) {
    List<String> whole = pages(paragraphs(List.of(text, question)));
    if (whole.size() == 1) {
      return whole;
    }
    List<String> last = whole;
    for (int most = EXCERPT; last.size() > 1 && most > 20; most = most * 3 / 4) {
      last = pages(paragraphs(List.of(paragraphs(essentials.apply(most)), question)));
    }
    return Stream.concat(pages(text).stream(), last.stream()).toList();
  }

  static List<String> pages(String text) {
    return Draft.pages(DraftText.masked(text), Draft.FORM_LENGTH);
  }

  /** The items and sentences that a step stands under; empty if there are none. */
  String under(List<String> introductions, int most) {
    return introductions.isEmpty()
        ? ""
        : introductions.stream()
            .map(text ->
                "> " + shortened(text.replaceAll("\\s+", " "), Math.min(most, INTRODUCTION)))
            .collect(Collectors.joining("\n", draft.text("draft.ask.under") + "\n", ""));
  }

  /** Without its middle, since a condition begins a text or ends it. */
  static String shortened(String whole, int most) {
    String text = DraftText.masked(whole);
    if (text.codePointCount(0, text.length()) <= most) {
      return text;
    }
    return text.substring(0, text.offsetByCodePoints(0, most * 2 / 3))
        + " […] "
        + text.substring(text.offsetByCodePoints(text.length(), -most / 3));
  }

  static String fenced(String code) {
    return "```\n" + code + "\n```";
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

  void prose(List<DraftStep> steps, int line, String title, List<String> pages) {
    decide(steps, "line", line, title, pages, List.of("done", "skip", "stop"));
  }

  static DraftStep group(String title, String condition, List<DraftStep> steps) {
    return new DraftStep()
        .set("title", DraftText.shown(title, 100))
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
