package dev.tasuki.starter.run;

import com.google.common.collect.Lists;
import dev.tasuki.starter.run.listing.ListedRun;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists and counts workflows in Temporal's visibility store, which may lag behind them. */
public final class TemporalVisibility {
  /** The most runs that a list skips because its reader may not view them. */
  private static final long HIDDEN = 20_000;

  private static final int IDS_IN_A_QUERY = 1_000;
  private static final Pattern QUOTABLE = Pattern.compile("[\\w:.\\[\\]-]+");

  private final WorkflowClient client;
  private final SharedListings<WorkflowExecutionMetadata> listings;

  TemporalVisibility(WorkflowClient client) {
    this.client = client;
    this.listings =
        new SharedListings<>(
            query -> client.listExecutions(query).iterator(), Thread::startVirtualThread);
  }

  /** At most {@code limit} workflows, in the order of the store. */
  public List<WorkflowExecutionMetadata> list(String query, int limit) {
    return found(query, all -> all.limit(limit).toList());
  }

  /**
   * The wanted runs, in the order of the store.
   *
   * @param searched the most runs to examine
   * @param limit the most runs to return
   */
  public List<ListedRun> list(String query, int searched, Predicate<ListedRun> wanted, int limit) {
    return found(
        query, all -> all.limit(searched).map(ListedRun::new).filter(wanted).limit(limit).toList());
  }

  /** The same among the runs that a user may view. Hidden runs do not count as examined. */
  public List<ListedRun> list(
      String query,
      Predicate<ListedRun> visible,
      int searched,
      Predicate<ListedRun> wanted,
      int limit) {
    return found(
        query,
        all ->
            all.limit(searched + HIDDEN)
                .map(ListedRun::new)
                .filter(visible)
                .limit(searched)
                .filter(wanted)
                .limit(limit)
                .toList());
  }

  /**
   * Those of these runs that are listed as open, by id. An id that no query can hold is left out.
   */
  public Map<String, ListedRun> open(List<String> ids) {
    Map<String, ListedRun> open = new HashMap<>();
    List<String> quotable = ids.stream().filter(QUOTABLE.asMatchPredicate()).distinct().toList();
    for (List<String> some : Lists.partition(quotable, IDS_IN_A_QUERY)) {
      String query =
          "ExecutionStatus = 'Running' AND WorkflowId IN ('" + String.join("', '", some) + "')";
      list(query, IDS_IN_A_QUERY).stream()
          .map(ListedRun::new)
          .forEach(run -> open.putIfAbsent(run.id(), run));
    }
    return open;
  }

  /** The ids of all workflows that match, in the order of the store. */
  public List<String> ids(String query) {
    return all(query, _ -> true, ListedRun::id);
  }

  /**
   * A part of every wanted run, in the order of the store. A listed run takes kilobytes, so a list
   * without a limit should keep only what its caller needs.
   */
  public <T> List<T> all(String query, Predicate<ListedRun> wanted, Function<ListedRun, T> part) {
    return found(query, all -> all.map(ListedRun::new).filter(wanted).map(part).toList());
  }

  private <T> T found(String query, Function<Stream<WorkflowExecutionMetadata>, T> read) {
    try (Stream<WorkflowExecutionMetadata> found = listings.of(query)) {
      return read.apply(found);
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, "");
    }
  }

  public long count(String query) {
    try {
      return client.countWorkflows(query).getCount();
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, "");
    }
  }
}
