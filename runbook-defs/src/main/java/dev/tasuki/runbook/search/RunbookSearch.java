package dev.tasuki.runbook.search;

import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.library.ShippedFiles;
import dev.tasuki.runbook.search.IndexedRunbook.Section;
import dev.tasuki.runbook.search.IndexedRunbook.Term;
import dev.tasuki.runbook.trigger.AlertFailure;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Ranks runbooks: first by how many of the alerts their triggers name, then by words. As in BM25, a
 * word weighs more the fewer runbooks have it, and the more of a runbook's texts do. So does what
 * it means, by {@link Synonyms}.
 *
 * <p>Users often tell of several failures at once. So a word weighs less for each runbook further
 * up that is about it, and one about the other words comes up.
 */
public final class RunbookSearch {
  private static final int NEAREST = 5;
  private static final double ONE_KANJI = 0.3;

  /**
   * The weight of a synonym match. Synonyms describe failures, whereas a rare word often matches by
   * chance.
   */
  private static final double MEANING = 2;

  /** The count at which a word has half of the weight that it can get: k1 of BM25. */
  private static final double HALFWAY = 3;

  /** How far a runbook of few words gains over one of many, from 0 to 1: b of BM25. */
  private static final double BY_LENGTH = 0.5;

  /**
   * The factor applied to a word's weight once a higher-ranked runbook has the word in its title or
   * symptoms.
   */
  private static final double ANSWERED = 0.8;

  /** A sentence fits no runbook by one word alone. */
  private static final int FEWEST_WORDS = 2;

  private static final Pattern ALERT_NAME =
      Pattern.compile("(?<![A-Za-z])[A-Z]++[a-z0-9]++[A-Z]\\w*+");

  private final List<IndexedRunbook> all;
  private final double usualLength;

  /**
   * A runbook that fits.
   *
   * @param alerts how many of the alerts its triggers name
   * @param words how many of the words its texts have
   * @param complete its texts have every word as it was typed
   * @param reasons the strongest first
   */
  public record Ranked(
      CheckedRunbook runbook, int alerts, int words, boolean complete, List<Text> reasons) {
    /** The reasons in one line. */
    public String because(Locale language) {
      return reasons.stream().map(reason -> reason.in(language)).collect(Collectors.joining("; "));
    }
  }

  /** Whether a trigger condition holds when only the alert's name is known. */
  private enum Holding {
    NO,
    DEPENDS,
    YES
  }

  public RunbookSearch(Collection<CheckedRunbook> runbooks) {
    all = runbooks.parallelStream().map(IndexedRunbook::of).toList();
    usualLength = all.stream().mapToDouble(IndexedRunbook::length).average().orElse(1);
  }

  /**
   * Returns matching runbooks, best first. With a category, returns exactly that category's
   * runbooks.
   *
   * @param category empty for any
   */
  public List<Ranked> rank(List<String> alerts, String category, String text) {
    Map<String, String> words = SearchText.terms(text + " " + String.join(" ", alerts));
    Map<String, Long> having = new HashMap<>();
    words
        .keySet()
        .forEach(stem ->
            having.put(stem, all.stream().filter(one -> one.terms().containsKey(stem)).count()));
    Question asked =
        new Question(
            alerts,
            category,
            text,
            words,
            SearchText.quotable(text),
            having,
            BareComplaint.place(text, all));
    List<Scored> left =
        all.stream()
            .filter(one ->
                category.isEmpty()
                    || ShippedFiles.category(one.runbook().definition().category())
                        .equals(ShippedFiles.category(category)))
            .map(one -> scored(one, asked))
            .filter(one -> !one.ranked().reasons().isEmpty())
            .collect(Collectors.toCollection(ArrayList::new));
    Map<String, Double> open = new HashMap<>();
    Comparator<Scored> order =
        Comparator.<Scored>comparingInt(one -> one.ranked().alerts())
            .thenComparingDouble(one -> one.score(open))
            .reversed()
            .thenComparing(Scored::id);
    List<Ranked> ranked = new ArrayList<>();
    while (!left.isEmpty() && ranked.size() < NEAREST) {
      Scored first = Collections.min(left, order);
      boolean due =
          asked.complaint().equals(OptionalInt.of(ranked.size())) && first.ranked().alerts() == 0;
      Scored best =
          left.stream()
              .filter(one -> due && one.id().equals(BareComplaint.FIRST_RUNBOOK))
              .findFirst()
              .orElse(first);
      left.removeIf(one -> one.id().equals(best.id()));
      ranked.add(best.ranked());
      best.about().forEach(stem -> open.merge(stem, ANSWERED, (was, share) -> was * share));
    }
    left.stream().sorted(order).map(Scored::ranked).forEach(ranked::add);
    return List.copyOf(ranked);
  }

  /**
   * The result of a text search.
   *
   * @param fitting runbooks that match all words, in their text or as alert names; for a sentence,
   *     also the best few
   * @param nearest a few partial matches
   */
  public record Found(List<Ranked> fitting, List<Ranked> nearest) {}

  /** The search of the command line and of Slack, for key words or for a sentence. */
  public Found search(List<String> typed) {
    Found found = searchAsTyped(typed);
    if (!found.fitting().isEmpty()) {
      return found;
    }
    List<String> corrected = typed.stream().map(new Spelling(all)::corrected).toList();
    Found meant = corrected.equals(typed) ? found : searchAsTyped(corrected);
    return meant.fitting().isEmpty() ? found : meant;
  }

  private Found searchAsTyped(List<String> words) {
    String text = String.join(" ", words);
    boolean sentence = SearchText.isSentence(text);
    List<Ranked> ranked = rank(sentence ? alertNames(text) : words, "", text);
    List<Ranked> nearest = ranked.stream().limit(NEAREST).toList();
    boolean understood =
        BareComplaint.place(text, all).isPresent()
            || (sentence
                && nearest.stream()
                    .anyMatch(one -> one.alerts() > 0 || one.words() >= FEWEST_WORDS));
    return new Found(
        IntStream.range(0, ranked.size())
            .filter(place ->
                (understood && place < NEAREST)
                    || ranked.get(place).complete()
                    || ranked.get(place).alerts() == words.size())
            .mapToObj(ranked::get)
            .toList(),
        nearest);
  }

  /**
   * The first few words of a text that are written as names of alerts are, such as KubeJobFailed.
   */
  public static List<String> alertNames(String text) {
    return ALERT_NAME
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .distinct()
        .limit(NEAREST)
        .toList();
  }

  /**
   * A runbook with what each word adds to its score.
   *
   * @param about the stems that its title or symptoms have
   */
  private record Scored(Ranked ranked, SortedMap<String, Double> weights, Set<String> about) {
    String id() {
      return ranked.runbook().definition().id();
    }

    double score(Map<String, Double> open) {
      return weights.entrySet().stream()
          .mapToDouble(word -> word.getValue() * open.getOrDefault(word.getKey(), 1.0))
          .sum();
    }
  }

  private record Question(
      List<String> alerts,
      String category,
      String text,
      Map<String, String> words,
      Map<String, String> quoted,
      Map<String, Long> having,
      OptionalInt complaint) {}

  private Scored scored(IndexedRunbook one, Question asked) {
    List<Trigger> triggers = one.runbook().definition().triggers();
    List<String> named =
        asked.alerts().stream()
            .distinct()
            .filter(alert -> triggers.stream().anyMatch(trigger -> names(trigger, alert)))
            .toList();
    List<Text> reasons = new ArrayList<>();
    if (!named.isEmpty()) {
      reasons.add(Text.of("search.by-trigger", String.join(", ", named)));
    }
    Set<String> told = SearchText.terms(String.join(" ", named)).keySet();
    SortedMap<String, Double> weights = new TreeMap<>();
    Set<String> about = new HashSet<>();
    Set<String> said = new HashSet<>();
    double halfway = HALFWAY * (1 - BY_LENGTH + BY_LENGTH * one.length() / usualLength);
    List<SectionMatches> sections = new ArrayList<>();
    for (Section section : Section.values()) {
      SectionMatches found = new SectionMatches(section);
      for (Map.Entry<String, String> word : asked.words().entrySet()) {
        String stem = word.getKey();
        Term term = one.terms().get(stem);
        if (term != null && term.section() == section && !told.contains(stem)) {
          if (said.add(SearchText.stem(word.getValue()))) {
            found.add(stem, asked.quoted().getOrDefault(stem, word.getValue()), term);
          }
          double much = term.count() / (term.count() + halfway);
          weights.put(stem, much * share(stem) * rarity(asked.having().getOrDefault(stem, 1L)));
          if (section == Section.TITLE || section == Section.SYMPTOMS) {
            about.add(stem);
          }
        }
      }
      sections.add(found);
    }
    reasons.addAll(SectionMatches.reasons(sections));
    String typed = SearchText.of(asked.text()).strip();
    boolean complete =
        !typed.isEmpty() && Stream.of(typed.split("\\s+", -1)).allMatch(one.text()::contains);
    if (complete && reasons.isEmpty()) {
      reasons.add(Text.of("search.by-texts", typed));
    }
    if (asked.complaint().isPresent()
        && one.runbook().definition().id().equals(BareComplaint.FIRST_RUNBOOK)) {
      reasons.addFirst(Text.of("search.as-diagnosis"));
    }
    if (!asked.category().isEmpty()) {
      reasons.add(Text.of("search.by-category", asked.category()));
    }
    return new Scored(
        new Ranked(one.runbook(), named.size(), said.size(), complete, List.copyOf(reasons)),
        weights,
        about);
  }

  /** One kanji by itself is mostly the stem of a verb, and says little. */
  private static double share(String stem) {
    return stem.length() == 1 ? ONE_KANJI : Synonyms.isMeaning(stem) ? MEANING : 1;
  }

  /**
   * The inverse document frequency of BM25: close to zero for a word that most runbooks contain.
   */
  private double rarity(long having) {
    return Math.log1p((all.size() - having + 0.5) / (having + 0.5));
  }

  /** A trigger that takes any alert, or any but this one, does not name it. */
  private static boolean names(Trigger trigger, String alert) {
    return !trigger.otherwise() && holding(trigger, alert).compareTo(holding(trigger, "")) > 0;
  }

  private static Holding holding(Trigger trigger, String name) {
    Map<String, String> labels = Map.of("alertname", name);
    String failure = AlertFailure.of(Trigger.SERVED, labels).map(AlertFailure::word).orElse("");
    Bindings alert =
        Bindings.of(Map.of("alert", Map.of("name", name, "failure", failure, "labels", labels)));
    try {
      return Expressions.test(trigger.when(), alert) ? Holding.YES : Holding.NO;
    } catch (RunbookException needsMoreThanTheName) {
      return Holding.DEPENDS;
    }
  }
}
