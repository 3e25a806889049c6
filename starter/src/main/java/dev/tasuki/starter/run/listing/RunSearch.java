package dev.tasuki.starter.run.listing;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookException;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds runs by a host or an object. Those names are as secret as the rest of a history, so they
 * are in no search attribute, and are read from each run that the reader may view.
 */
@Singleton
public final class RunSearch {
  private static final Logger LOG = LoggerFactory.getLogger(RunSearch.class);
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final Duration FOR_ONE = Duration.ofSeconds(5);
  private static final int AT_ONCE = 8;
  private static final int KEPT_NAMES = 200_000;

  private final RunIndex index;
  private final TemporalRuns temporal;
  private final Allowances allowances;
  private final Cache<String, List<String>> ofEnded =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(KEPT_NAMES)
          .<String, List<String>>weigher((_, names) -> names.size() + 1)
          .build();

  RunSearch(RunIndex index, TemporalRuns temporal, Allowances allowances) {
    this.index = index;
    this.temporal = temporal;
    this.allowances = allowances;
  }

  /**
   * The runs that were found, the newest first.
   *
   * @param cut whether the filter takes more runs than were searched
   * @param unread how many could not be read in time; a further search begins where this one ended
   */
  public record Found(List<ListedRun> runs, boolean cut, int unread) {}

  private enum Match {
    YES,
    NO,
    UNREAD
  }

  /**
   * The runs of a filter that have every one of these words.
   *
   * @param listed whether a run's line in a list has a word, so that the run need not be read
   */
  public Found find(
      Person person, RunFilter filter, List<String> words, BiPredicate<ListedRun, String> listed) {
    RunIndex.Found all = index.all(filter, run -> run.visibleTo(person, allowances));
    List<ListedRun> runs =
        all.runs().stream().sorted(Comparator.comparing(ListedRun::started).reversed()).toList();
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<Match, List<ListedRun>> sorted =
        runs.stream()
            .gather(
                Gatherers.mapConcurrent(
                    AT_ONCE,
                    (ListedRun run) -> {
                      List<String> lacking =
                          words.stream().filter(word -> !listed.test(run, word)).toList();
                      return Map.entry(match(run, lacking, deadline), run);
                    }))
            .collect(
                Collectors.groupingBy(
                    Map.Entry::getKey,
                    Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    return new Found(
        sorted.getOrDefault(Match.YES, List.of()),
        all.cut(),
        sorted.getOrDefault(Match.UNREAD, List.of()).size());
  }

  private Match match(ListedRun run, List<String> words, long deadline) {
    if (words.isEmpty()) {
      return Match.YES;
    }
    return names(run, deadline)
        .map(names -> words.stream().allMatch(word -> has(names, word)) ? Match.YES : Match.NO)
        .orElse(Match.UNREAD);
  }

  private Optional<List<String>> names(ListedRun run, long deadline) {
    String execution = run.run().getExecution().getRunId();
    List<String> kept = ofEnded.getIfPresent(execution);
    if (kept != null || System.nanoTime() - deadline > 0) {
      return Optional.ofNullable(kept);
    }
    try {
      List<String> names = temporal.within(FOR_ONE, () -> temporal.objects(run));
      if (run.run().getCloseTime() != null) {
        ofEnded.put(execution, names);
      }
      return Optional.of(names);
    } catch (RunbookException e) {
      LOG.debug("a run is not searched: {}", e.error().id());
      return Optional.empty();
    }
  }

  /**
   * Whether a name is the word, or has it as a part: {@code web-1} finds {@code web-1.example.com}
   * and {@code Pod/web-1}, but not {@code web-10}.
   */
  static boolean has(List<String> names, String word) {
    Pattern whole =
        Pattern.compile(
            "(?:^|[/:@])" + Pattern.quote(word) + "(?:$|[/:@.])", Pattern.CASE_INSENSITIVE);
    return names.stream().anyMatch(whole.asPredicate());
  }
}
