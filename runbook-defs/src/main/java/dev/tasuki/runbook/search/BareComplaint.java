package dev.tasuki.runbook.search;

import dev.tasuki.values.message.ResourceText;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Knows a text such as "checkout is failing", which says that something fails and no more. Unless a
 * runbook is about that thing, its name is the user's own, and ranking by it is chance.
 */
final class BareComplaint {
  /** The runbook that looks for the cause where nothing is known. */
  static final String FIRST_RUNBOOK = "workload-diagnose";

  /**
   * The words for failing, and for an application of any kind. They are search terms, not texts.
   */
  private static final List<Pattern> PATTERNS =
      ResourceText.of(BareComplaint.class, "complaints.txt")
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(Pattern::compile)
          .toList();

  private static final Pattern FAILING = PATTERNS.getFirst();
  private static final Pattern APPLICATION = PATTERNS.getLast();

  /** Longer texts have symptoms, which the examples know. */
  private static final int MOST_NAMES = 2;

  /** A name such as "search" may be a component, or the user's own service. */
  private static final int BEHIND_COMPONENT = 2;

  private BareComplaint() {}

  /** Its place among the results, from 0; empty for a text that is no such complaint. */
  static OptionalInt place(String text, List<IndexedRunbook> runbooks) {
    Matcher failing = FAILING.matcher(SearchText.of(text));
    if (!failing.find()) {
      return OptionalInt.empty();
    }
    String subject = failing.replaceAll(" ");
    Set<String> names = SearchText.words(APPLICATION.matcher(subject).replaceAll(" ")).keySet();
    if (subject.isBlank() || names.size() > MOST_NAMES) {
      return OptionalInt.empty();
    }
    boolean component =
        names.stream().anyMatch(stem -> runbooks.stream().anyMatch(one -> isAbout(one, stem)));
    return OptionalInt.of(component ? BEHIND_COMPONENT : 0);
  }

  private static boolean isAbout(IndexedRunbook runbook, String stem) {
    IndexedRunbook.Term term = runbook.terms().get(stem);
    return term != null
        && term.section() != IndexedRunbook.Section.EXAMPLES
        && (term.section() != IndexedRunbook.Section.SUMMARY || term.count() > 1);
  }
}
