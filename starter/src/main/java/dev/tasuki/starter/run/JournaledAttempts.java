package dev.tasuki.starter.run;

import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalSegment;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the journal says of the changes whose outcome a run never heard. A worker writes the outcome
 * there also when the run was terminated meanwhile.
 *
 * @param store opens the journal's store; absent where none is configured
 */
public record JournaledAttempts(Optional<Supplier<JournalStore>> store) {
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  /** An attempt may end long after its run. */
  private static final Duration LATEST_OUTCOME = Duration.ofDays(1);

  private static final int MOST_NOTES = 10;

  /**
   * What was found.
   *
   * @param changed paths of the steps whose last attempt is recorded to have changed its target
   */
  record Found(Set<String> changed, List<Text> notes) {
    static Found only(Text note) {
      return new Found(Set.of(), List.of(note));
    }
  }

  /** A journal that cannot be read in time leaves them unknown, and a note says why. */
  Found ofUncertain(RunView run, Instant closed) {
    List<String> paths =
        run.changes().stream().filter(it -> !it.certain()).map(RunChange::path).toList();
    if (store.isEmpty() || paths.isEmpty()) {
      return new Found(Set.of(), List.of());
    }
    FutureTask<Found> search = new FutureTask<>(() -> search(run, closed, paths));
    Thread.ofVirtual().name("journal-search").start(search);
    try {
      return search.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      return unread(CauseText.ofFile(e));
    } catch (TimeoutException e) {
      return unread(CauseText.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unread(CauseText.of(e));
    } finally {
      search.cancel(true);
    }
  }

  private static Found unread(Text why) {
    return Found.only(Text.of("journal.attempts-unread", why));
  }

  private Found search(RunView run, Instant closed, List<String> paths) throws IOException {
    JournalSearch search =
        new JournalSearch(
            run.start().at(),
            closed.plus(LATEST_OUTCOME),
            List.of("intent", "outcome", "probe"),
            "",
            "",
            "",
            run.id());
    try (JournalStore opened = store.orElseThrow().get();
        Stream<JournalRow> rows = search.in(opened)) {
      SortedMap<String, JournalRow> last = new TreeMap<>();
      rows.filter(row -> row.run().equals(run.id()) && paths.contains(row.step()))
          .forEachOrdered(row -> last.put(row.step(), row));
      Set<String> changed = new TreeSet<>();
      List<Text> notes = new ArrayList<>();
      for (JournalRow row : last.values()) {
        if (isChange(opened, row)) {
          changed.add(row.step());
        }
        notes.add(
            Text.of(
                "journal.last-entry",
                row.step(),
                row.number(),
                row.kind(),
                Bounded.line(row.text(), 300)));
      }
      if (notes.size() > MOST_NOTES) {
        notes.subList(MOST_NOTES, notes.size()).clear();
        notes.add(Text.of("journal.has-more", run.id()));
      }
      return new Found(changed, notes);
    }
  }

  private static boolean isChange(JournalStore store, JournalRow row) throws IOException {
    return JournalSegment.read(store, row.segment()).entries().stream()
        .anyMatch(it -> it.number() == row.number() && it.named("result").contains("changed"));
  }
}
