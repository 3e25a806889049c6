package dev.tasuki.starter.failure;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The views of runs in a list. Those of runs that are over are kept, since reading one replays its
 * history. The last view of an open run stands in for one that cannot be read.
 *
 * <p>A read outlasts a reader who stops waiting, and the next one gets its answer. Otherwise a busy
 * worker would replay the same history again and again, each time too late.
 */
@Singleton
public final class ListedViews {
  private static final Logger LOG = LoggerFactory.getLogger(ListedViews.class);
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final int AT_ONCE = 4;

  private final Function<String, RunView> views;
  private final Executor background;
  private final Duration forOneRead;
  private final Map<RunSummary, CompletableFuture<Optional<RunView>>> underWay = new HashMap<>();
  private final Cache<List<Object>, RunView> kept =
      CacheBuilder.newBuilder().maximumSize(200).build();

  @Inject
  ListedViews(TemporalRuns temporal) {
    this(temporal::view, Thread::startVirtualThread, PATIENCE);
  }

  ListedViews(Function<String, RunView> views, Executor background, Duration forOneRead) {
    this.views = views;
    this.background = background;
    this.forOneRead = forOneRead;
  }

  /**
   * By id, without those that cannot be read, or whose turn does not come within {@code patience}.
   */
  public Map<String, RunView> of(List<RunSummary> runs, Duration patience) {
    long deadline = System.nanoTime() + patience.toNanos();
    return runs.stream()
        .gather(Gatherers.mapConcurrent(AT_ONCE, run -> view(run, deadline)))
        .flatMap(Optional::stream)
        .collect(Collectors.toMap(RunView::id, view -> view, (first, _) -> first));
  }

  private Optional<RunView> view(RunSummary run, long deadline) {
    Optional<RunView> last = Optional.ofNullable(kept.getIfPresent(key(run)));
    if (last.filter(it -> it.state().ended()).isPresent()) {
      return last;
    }
    Optional<RunView> fresh = System.nanoTime() - deadline < 0 ? await(run) : Optional.empty();
    return fresh.or(() -> last.filter(_ -> run.ended().isEmpty()));
  }

  private Optional<RunView> await(RunSummary run) {
    return sharedRead(run)
        .copy()
        .completeOnTimeout(Optional.empty(), forOneRead.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  /** A run that is listed differently by now is read anew. */
  private synchronized CompletableFuture<Optional<RunView>> sharedRead(RunSummary run) {
    underWay.values().removeIf(CompletableFuture::isDone);
    return underWay.computeIfAbsent(
        run, _ -> CompletableFuture.supplyAsync(() -> read(run), background));
  }

  private Optional<RunView> read(RunSummary run) {
    try {
      RunView view = views.apply(run.id());
      kept.put(key(run), view);
      return Optional.of(view);
    } catch (RunbookException e) {
      LOG.debug("a run is listed without its finding: {}", e.error().id());
      return Optional.empty();
    }
  }

  /** An id may be used again once Temporal has forgotten its run. */
  private static List<Object> key(RunSummary run) {
    return List.of(run.id(), run.started());
  }
}
