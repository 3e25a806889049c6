package dev.tasuki.starter.console.inbox;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.RunIndex;
import dev.tasuki.workflows.run.memo.Waiting;
import io.micronaut.scheduling.annotation.Scheduled;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The runs that wait for users, as Temporal's visibility lists them, and the views of a few. */
@Singleton
@ConsoleOn
public final class WaitingRuns {
  private static final Logger LOG = LoggerFactory.getLogger(WaitingRuns.class);
  private static final Executor BACKGROUND = Thread::startVirtualThread;

  /** A listing or a row's view that takes longer comes with the page's next update. */
  private static final Duration PATIENCE = Duration.ofMillis(100);

  private static final Duration FIRST_PATIENCE = Duration.ofSeconds(3);

  private final TemporalRuns temporal;
  private final SharedRead<Listing> listing;
  private final Cache<String, SharedRead<RunView>> views =
      CacheBuilder.newBuilder().maximumSize(200).build();

  /**
   * A run that waits, with its memo decoded.
   *
   * @param audience the same for runs that the same members may view
   */
  record Row(
      ListedRun listed,
      RunSummary summary,
      String environment,
      Optional<String> incident,
      List<Waiting> waits,
      List<Object> audience) {
    Instant since() {
      return waits.stream()
          .map(Waiting::since)
          .max(Comparator.naturalOrder())
          .orElse(summary.started());
    }
  }

  /**
   * The newest first.
   *
   * @param cut whether there are more than were read
   */
  record Listing(List<Row> rows, boolean cut) {}

  WaitingRuns(RunIndex index, TemporalRuns temporal) {
    this.temporal = temporal;
    this.listing =
        new SharedRead<>(
            _ -> list(index),
            Duration.ofSeconds(3),
            Duration.ofSeconds(20),
            System::nanoTime,
            BACKGROUND);
  }

  /** After an order to a run, so that the inbox does not offer it again. */
  public void changed(String run) {
    views.invalidate(run);
  }

  /** A thousand runs take Temporal longer to list than the first reader should wait. */
  @Scheduled(initialDelay = "30s", fixedDelay = "30s")
  void renew() {
    var _ =
        listing
            .get()
            .exceptionally(failure -> {
              LOG.debug("the inbox is not renewed; a reader will get the failure", failure);
              return null;
            });
  }

  LastKnown<Listing> all() {
    return listing.lastKnown(listing.hasAnswered() ? PATIENCE : FIRST_PATIENCE).join();
  }

  /** The views that are there in time, by id. */
  Map<String, RunView> views(List<Row> rows) {
    Map<String, CompletableFuture<RunView>> asked = new HashMap<>();
    rows.forEach(row ->
        asked.put(
            row.summary().id(),
            views.asMap().computeIfAbsent(row.summary().id(), this::view).get()));
    CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
        .exceptionally(failure -> {
          LOG.debug("a row of the inbox is shown without its details", failure);
          return null;
        })
        .completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    return asked.entrySet().stream()
        .filter(one -> one.getValue().state() == Future.State.SUCCESS)
        .collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().resultNow()));
  }

  private SharedRead<RunView> view(String id) {
    return new SharedRead<>(
        _ -> temporal.folded(id),
        Duration.ofSeconds(10),
        Duration.ofSeconds(30),
        System::nanoTime,
        BACKGROUND);
  }

  private static Listing list(RunIndex index) {
    List<ListedRun> found = index.waitingOrHeld();
    return new Listing(
        found.stream()
            .map(WaitingRuns::row)
            .filter(row -> row.summary().waitsFor().equals(Optional.of(RunSummary.WaitsFor.PEOPLE)))
            .sorted(Comparator.comparing(Row::since).reversed())
            .toList(),
        found.size() >= RunIndex.SEARCHED);
  }

  private static Row row(ListedRun run) {
    RunSummary summary = run.summary();
    String environment = run.environment().orElseGet(Target.none()::environment);
    List<Object> audience =
        List.of(
            summary.runbook(),
            summary.target(),
            environment,
            run.restrictedTo(),
            RestrictedIds.areIn(run.id()));
    return new Row(run, summary, environment, run.incident(), run.waits(), audience);
  }
}
