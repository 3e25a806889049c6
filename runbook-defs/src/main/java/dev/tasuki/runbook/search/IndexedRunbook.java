package dev.tasuki.runbook.search;

import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.trigger.AlertFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The words of a runbook, in both languages.
 *
 * @param text in which key words are sought as they were typed; without the examples
 * @param terms by their stems, or by what they mean
 */
record IndexedRunbook(CheckedRunbook runbook, String text, Map<String, Term> terms) {
  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");

  /** The searchable sections of a runbook, in the order used to explain a match. */
  enum Section {
    TITLE(3),
    SYMPTOMS(2),
    TRIGGERS(1.5),
    SUMMARY(1),
    EXAMPLES(1);

    private final double weight;

    Section(double weight) {
      this.weight = weight;
    }
  }

  /**
   * How much a runbook is about a word.
   *
   * @param section the first that has it
   * @param count the weights of all texts that have it; each symptom and example is one
   * @param written as that section has it
   */
  record Term(Section section, double count, String written) {}

  static IndexedRunbook of(CheckedRunbook runbook) {
    RunbookDefinition written = runbook.definition();
    RunbookDefinition japanese = runbook.definition("ja");
    String title = String.join("\n", written.id(), written.title(), japanese.title());
    String summary =
        String.join(
            "\n", written.category(), written.summary().orElse(""), japanese.summary().orElse(""));
    String triggers =
        written.triggers().stream()
            .map(AlertFailure::withExamples)
            .collect(Collectors.joining("\n"));
    String quoted =
        QUOTED.matcher(triggers).results().map(MatchResult::group).collect(Collectors.joining(" "));
    List<String> symptoms =
        Stream.concat(written.symptoms().stream(), japanese.symptoms().stream())
            .distinct()
            .toList();
    Map<String, Term> terms = new HashMap<>();
    add(terms, Section.TITLE, SearchText.quotable(title));
    symptoms.forEach(one -> add(terms, Section.SYMPTOMS, SearchText.quotable(one)));
    add(terms, Section.TRIGGERS, SearchText.wholeWords(quoted));
    add(terms, Section.SUMMARY, SearchText.quotable(summary));
    Examples.termsOf(written.id()).forEach(one -> add(terms, Section.EXAMPLES, one));
    String text = String.join("\n", title, summary, String.join("\n", symptoms), triggers);
    return new IndexedRunbook(runbook, SearchText.of(text), terms);
  }

  private static void add(Map<String, Term> terms, Section section, Map<String, String> words) {
    for (Map.Entry<String, String> word : words.entrySet()) {
      terms.merge(
          word.getKey(),
          new Term(section, section.weight, word.getValue()),
          (was, more) -> new Term(was.section(), was.count() + more.count(), was.written()));
    }
  }

  /** The counts of all of its words. */
  double length() {
    return terms.values().stream().mapToDouble(Term::count).sum();
  }
}
