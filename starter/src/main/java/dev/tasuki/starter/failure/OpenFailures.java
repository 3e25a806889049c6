package dev.tasuki.starter.failure;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.alert.RecentAlerts;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.library.RunbookTitles;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.RunFilter;
import dev.tasuki.starter.run.listing.RunIndex;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists what is broken now: what alerts and triages have found within a day, unless the alert is
 * over or a fix has worked.
 */
@Singleton
public final class OpenFailures {
  private static final Logger LOG = LoggerFactory.getLogger(OpenFailures.class);
  private static final Duration LATELY = Duration.ofDays(1);
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final int MOST = 30;
  private static final int AT_ONCE = 5;

  private final RunIndex index;
  private final TemporalRuns temporal;
  private final RecentAlerts alerts;
  private final Incidents incidents;
  private final Allowances allowances;
  private final RunbookTitles titles;
  private final Clock clock;

  /** Of runs that are over, by their id and start. */
  private final Cache<List<Object>, RunView> ended =
      CacheBuilder.newBuilder().maximumSize(200).build();

  OpenFailures(
      RunIndex index,
      TemporalRuns temporal,
      RecentAlerts alerts,
      Incidents incidents,
      Allowances allowances,
      RunbookTitles titles,
      Clock clock) {
    this.index = index;
    this.temporal = temporal;
    this.alerts = alerts;
    this.incidents = incidents;
    this.allowances = allowances;
    this.titles = titles;
    this.clock = clock;
  }

  /**
   * Some failures, the newest first.
   *
   * @param cut whether there may be more
   */
  public record Found(List<OpenFailure> failures, boolean cut) {}

  /** Those that the person may view. */
  public Found of(Person person, Locale language) {
    RunFilter lately =
        new RunFilter(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(clock.instant().minus(LATELY)),
            Optional.empty(),
            1);
    RunIndex.Found listed = index.all(lately, run -> run.visibleTo(person, allowances));
    List<FailureRows.Listed> all = listed.runs().stream().map(OpenFailures::listed).toList();
    List<FailureRows.Listed> open = FailureRows.open(all, alerts.resolved(), isActive(person, all));
    Map<String, RunView> views =
        open.stream()
            .limit(MOST)
            .gather(Gatherers.mapConcurrent(AT_ONCE, run -> view(run.summary())))
            .flatMap(Optional::stream)
            .collect(Collectors.toMap(RunView::id, view -> view, (first, _) -> first));
    return new Found(
        new FailureRows(all, views, language, id -> titles.of(id, language))
            .of(open.stream().limit(MOST).toList()),
        listed.cut() || open.size() > MOST);
  }

  private static FailureRows.Listed listed(ListedRun run) {
    return new FailureRows.Listed(
        run.summary(),
        run.environment().orElse(""),
        run.since(),
        run.alert(),
        run.incident().filter(_ -> run.isOfTriage()),
        run.fixOf());
  }

  /** While no worker says which incidents go on, all of them count. */
  private Predicate<String> isActive(Person person, List<FailureRows.Listed> all) {
    if (all.stream().allMatch(run -> run.triaged().isEmpty())) {
      return _ -> false;
    }
    try {
      return incidents.list(person, false).stream()
              .filter(it -> it.phase().active())
              .map(IncidentView::id)
              .collect(Collectors.toSet())
          ::contains;
    } catch (RunbookException e) {
      LOG.warn("it is not known which incidents go on: {}", e.error().id());
      return _ -> true;
    }
  }

  /** A run that cannot be read is listed without its finding. */
  private Optional<RunView> view(RunSummary run) {
    List<Object> key = List.of(run.id(), run.started());
    try {
      RunView view =
          Optional.ofNullable(ended.getIfPresent(key))
              .orElseGet(() -> temporal.within(PATIENCE, () -> temporal.view(run.id())));
      if (view.state().ended()) {
        ended.put(key, view);
      }
      return Optional.of(view);
    } catch (RunbookException e) {
      LOG.debug("a failure is listed without its finding: {}", e.error().id());
      return Optional.empty();
    }
  }
}
