package dev.tasuki.starter.failure;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.alert.RecentAlerts;
import dev.tasuki.starter.alert.heartbeat.AlertHeartbeats;
import dev.tasuki.starter.alert.heartbeat.AlertPolls;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.library.RunbookTitles;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.RunFilter;
import dev.tasuki.starter.run.listing.RunIndex;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the failures that alerts and triage found in the last day, except those whose alert has
 * resolved or whose fix succeeded.
 */
@Singleton
public final class OpenFailures {
  private static final Logger LOG = LoggerFactory.getLogger(OpenFailures.class);
  private static final Duration LATELY = Duration.ofDays(1);
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final int MOST = 30;

  private final Runs runs;
  private final RunIndex index;
  private final ListedViews views;
  private final RecentAlerts alerts;
  private final AlertHeartbeats heartbeats;
  private final AlertPolls polls;
  private final Incidents incidents;
  private final Allowances allowances;
  private final RunbookTitles titles;
  private final Clock clock;

  OpenFailures(
      Runs runs,
      RunIndex index,
      ListedViews views,
      RecentAlerts alerts,
      AlertHeartbeats heartbeats,
      AlertPolls polls,
      Incidents incidents,
      Allowances allowances,
      RunbookTitles titles,
      Clock clock) {
    this.runs = runs;
    this.index = index;
    this.views = views;
    this.alerts = alerts;
    this.heartbeats = heartbeats;
    this.polls = polls;
    this.incidents = incidents;
    this.allowances = allowances;
    this.titles = titles;
    this.clock = clock;
  }

  /**
   * Some failures, the newest first.
   *
   * @param cut whether there may be more
   * @param unheard for each integration whose alerts do not arrive, a sentence that says why
   */
  public record Found(List<OpenFailure> failures, boolean cut, List<String> unheard) {}

  /** Those that the person may view. */
  public Found of(Person person, Locale language) {
    return of(person, language, _ -> {});
  }

  /**
   * The same for a reader who cannot wait.
   *
   * @param meanwhile gets what is known without a worker, if a worker has to be asked
   */
  public Found of(Person person, Locale language, Consumer<Found> meanwhile) {
    // Readers within the same minute make the same query, and so can share a listing.
    RunFilter lately =
        new RunFilter(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(clock.instant().minus(LATELY).truncatedTo(ChronoUnit.MINUTES)),
            Optional.empty(),
            1);
    RunIndex.Found listed = index.all(lately, run -> run.visibleTo(person, allowances));
    List<FailureRows.Listed> all = listed.runs().stream().map(OpenFailures::listed).toList();
    List<FailureRows.Listed> open =
        FailureRows.open(all, alerts.resolved(), polls.ended(), isActive(person, all));
    List<FailureRows.Listed> newest = open.stream().limit(MOST).toList();
    boolean cut = listed.cut() || open.size() > MOST;
    Function<Map<String, RunView>, Found> found =
        read ->
            new Found(
                new FailureRows(all, checked(person, read), language, id -> titles.of(id, language))
                    .of(newest),
                cut,
                unheard(language));
    List<RunSummary> wanted = newest.stream().map(FailureRows.Listed::summary).toList();
    Map<String, RunView> kept = views.of(wanted, Duration.ZERO);
    if (kept.values().stream().filter(it -> it.state().ended()).count() < wanted.size()) {
      meanwhile.accept(found.apply(kept));
    }
    return found.apply(views.of(wanted, PATIENCE));
  }

  private Map<String, RunView> checked(Person person, Map<String, RunView> read) {
    Map<String, RunView> checked = new HashMap<>(read);
    checked.replaceAll((_, view) -> runs.withCheckedOffers(person, view));
    return checked;
  }

  private List<String> unheard(Locale language) {
    return Stream.concat(heartbeats.silent().stream(), polls.unread().stream())
        .map(why -> Text.of("alerts.unheard", why).in(language))
        .toList();
  }

  private static FailureRows.Listed listed(ListedRun run) {
    return new FailureRows.Listed(
        run.summary(),
        run.environment().orElse(""),
        run.subject(),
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
}
