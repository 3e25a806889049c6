package dev.tasuki.starter.incident;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.ListedIncident;
import dev.tasuki.protocol.journal.IncidentEntries;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.policy.GoneNames;
import dev.tasuki.protocol.policy.IncidentNames;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.run.Absences;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.incident.state.CommandBounds;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Opens, lists and shows incidents, and signs users' commands to them. An incident that a person
 * may not know of is answered like one that is not there.
 */
@Singleton
public final class Incidents implements IncidentService {
  /** Covers several attempts. An incident that has no channel by then may never get one. */
  private static final Duration CHANNEL_WITHIN = Duration.ofMinutes(5);

  private final TemporalIncidents temporal;
  private final Runs runs;
  private final Absences absences;
  private final IncidentViewers viewers;
  private final IncidentNames names;
  private final GoneNames gone;
  private final Signer signer;
  private final Verifier keys;
  private final Journal journal;
  private final Audit audit;
  private final Clock clock;

  Incidents(
      TasukiConfiguration configuration,
      TemporalIncidents temporal,
      Runs runs,
      Absences absences,
      Allowances allowances,
      Signer signer,
      Journal journal,
      Audit audit,
      Clock clock) {
    this.temporal = temporal;
    this.runs = runs;
    this.absences = absences;
    this.viewers = new IncidentViewers(allowances, new TargetLookup(configuration));
    this.names = new IncidentNames(configuration);
    this.gone = new GoneNames(configuration);
    this.signer = signer;
    this.keys = configuration.keys().verifier();
    this.journal = journal;
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * Opens an incident, which a person then commands.
   *
   * @param clickId the same one of the same person opens one incident
   * @throws RunbookException {@code NOT_ALLOWED}, {@code USAGE_WRONG}, {@code PARAMETER_INVALID},
   *     {@code INCIDENT_REFUSED}, {@code NO_WORKER}
   */
  @Override
  public IncidentView open(Person person, IncidentOpening opening, String clickId) {
    boolean restricted = !opening.restrictedTo().isEmpty();
    try {
      Decisions.checkClick(clickId);
      CommandBounds.check(opening, now());
      viewers.checkCommand(person, opening.targets());
      IncidentOrigin origin = names.origin(opening, person, clickId, now());
      if (restricted && !person.groups().contains(opening.restrictedTo())) {
        throw new RunbookException(
            RunbookError.NOT_ALLOWED,
            Text.of("incident.restricted-opening", opening.restrictedTo()));
      }
      Signed<IncidentOrigin> signed = signer.sign(origin);
      record(IncidentEntries.sent(signed, person, origin.at(), opening.title(), restricted, keys));
      return viewers.shown(person, temporal.view(temporal.open(signed)));
    } catch (RunbookException e) {
      refused(person, "", restricted, e);
      throw e;
    }
  }

  /**
   * Says something to an incident.
   *
   * @param id whole, or its number
   * @param clickId the same one of the same person counts once
   * @throws RunbookException {@code INCIDENT_UNKNOWN}, {@code NOT_ALLOWED}, {@code NO_WORKER}, or
   *     the incident's refusal
   */
  @Override
  public Answer order(Person person, String id, IncidentCommand command, String clickId) {
    IncidentView view = find(person, id);
    String only = view.opening().restrictedTo();
    try {
      Decisions.checkClick(clickId);
      CommandBounds.check(command, now());
      viewers.checkCommand(person, view.opening().targets(), command);
      // A fact may be the abort word, which is open to everybody.
      if (view.opening().drill() && !(command instanceof IncidentCommand.Fact)) {
        view.opening().targets().forEach(target -> absences.check(person, view.id(), target));
      }
      names.check(command, only, now());
      IncidentRecord order =
          new IncidentRecord(
              view.id(),
              command instanceof IncidentCommand.Join it ? join(person, view, it) : command,
              person,
              clickId,
              now(),
              gone.in(view, now()));
      Signed<IncidentRecord> signed = signer.sign(order);
      record(
          IncidentEntries.sent(
              signed,
              person,
              order.at(),
              Json.tree(command).get("type") + " · " + view.id(),
              !only.isEmpty(),
              keys));
      return temporal.order(signed);
    } catch (RunbookException e) {
      RunbookException said = viewers.said(person, view, e);
      refused(person, view.id(), !only.isEmpty(), said);
      throw said;
    }
  }

  /**
   * Resolves the full run id, and checks that everyone who can see the incident may know about the
   * run.
   */
  private IncidentCommand join(Person person, IncidentView view, IncidentCommand.Join join) {
    RunView run = runs.page(person, runs.find(person, join.run()), Optional.empty()).view();
    if (!List.of("", view.opening().restrictedTo()).contains(temporal.restrictionOfRun(run.id()))) {
      throw new RunbookException(RunbookError.INCIDENT_REFUSED, Text.of("incident.run-restricted"));
    }
    names.checkForDrill(view.opening(), run.target());
    return new IncidentCommand.Join(run.id());
  }

  /**
   * Writes asynchronously, so that a journal outage does not stop responders from answering a page.
   */
  private void record(JournalEntry entry) {
    var _ = journal.report(entry);
  }

  /** The words of a refusal may quote the incident, and logs are read by anybody. */
  private void refused(Person person, String id, boolean restricted, RunbookException why) {
    if (!restricted) {
      audit.refused("incident", person.name(), id, why);
    }
  }

  /**
   * One incident, as the person may see it.
   *
   * @param id whole, or its number: the newest of that number
   * @throws RunbookException {@code INCIDENT_UNKNOWN}, {@code NO_WORKER}
   */
  @Override
  public IncidentView view(Person person, String id) {
    return viewers.shown(person, find(person, id));
  }

  private IncidentView find(Person person, String id) {
    return IncidentIds.whole(id)
        .or(() ->
            listed(person)
                .map(ListedIncident::id)
                .filter(one -> IncidentIds.isNumberOf(id.strip(), one))
                .findFirst())
        .flatMap(whole -> visible(person, whole))
        .orElseThrow(() -> IncidentIds.unknown(id));
  }

  private Optional<IncidentView> visible(Person person, String id) {
    return temporal
        .restriction(person, id)
        .map(_ -> temporal.view(id))
        .filter(
            view -> view.visibleTo(person) && viewers.mayView(person, view.opening().targets()));
  }

  /**
   * The incidents that the person may know of, the newest first.
   *
   * @param all also those that were closed within 400 days
   */
  @Override
  public List<IncidentView> list(Person person, boolean all) {
    return views(person, one -> all || one.phase() != IncidentPhase.CLOSED).stream()
        .filter(view -> all || view.closed().isEmpty())
        .toList();
  }

  /** The same of those that were open at some time since then. */
  public List<IncidentView> since(Person person, Instant then) {
    return views(
        person, one -> one.phase() != IncidentPhase.CLOSED || !one.phaseSince().isBefore(then));
  }

  private List<IncidentView> views(Person person, Predicate<ListedIncident> wanted) {
    return listed(person)
        .filter(wanted)
        .flatMap(one -> visible(person, one.id()).stream())
        .sorted(Comparator.comparing(IncidentView::opened).reversed())
        .map(view -> viewers.shown(person, view))
        .toList();
  }

  /**
   * The id of the incident whose channel in Slack this is. Outside its incident, a run of a
   * restricted one would be shown to everybody and a run of a drill would be real; so where that
   * may be so, it refuses.
   *
   * @throws RunbookException {@code NOT_ALLOWED}, {@code INCIDENT_REFUSED}, {@code NO_WORKER}
   */
  @Override
  public Optional<String> inChannel(Person person, String channel) {
    if (channel.isEmpty()) {
      return Optional.empty();
    }
    List<ListedIncident> all = temporal.listed().reversed();
    Optional<ListedIncident> known =
        all.stream().filter(one -> one.channel().equals(channel)).findFirst();
    if (known.isEmpty()) {
      return inNewChannel(person, channel, all);
    }
    if (!mayKnow(person, known.get()) && isSetApart(known.get())) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, Text.of("incident.channel-of-others"));
    }
    return known.filter(one -> mayKnow(person, one)).map(ListedIncident::id);
  }

  /**
   * Finds the incident of a new channel. Responders join a channel before the incident records it,
   * and the register is updated later still.
   */
  private Optional<String> inNewChannel(Person person, String channel, List<ListedIncident> all) {
    boolean opening = false;
    for (ListedIncident one : all) {
      boolean mayBeBehind =
          one.phase() != IncidentPhase.CLOSED && (one.channel().isEmpty() || isSetApart(one));
      Optional<IncidentView> view =
          mayBeBehind && mayKnow(person, one) ? visible(person, one.id()) : Optional.empty();
      if (view.filter(it -> it.channel().equals(channel)).isPresent()) {
        return Optional.of(one.id());
      }
      opening |= isSetApart(one) && view.filter(this::awaitsChannel).isPresent();
    }
    if (opening) {
      throw new RunbookException(
          RunbookError.INCIDENT_REFUSED, Text.of("incident.channel-not-yet-known"));
    }
    return Optional.empty();
  }

  private boolean awaitsChannel(IncidentView view) {
    return view.channel().isEmpty() && view.opened().plus(CHANNEL_WITHIN).isAfter(now());
  }

  private static boolean isSetApart(ListedIncident one) {
    return !one.restrictedTo().isEmpty() || one.drill();
  }

  private Stream<ListedIncident> listed(Person person) {
    return temporal.listed().reversed().stream().filter(one -> mayKnow(person, one));
  }

  private boolean mayKnow(Person person, ListedIncident one) {
    return one.visibleTo(person) && viewers.mayView(person, one.targets());
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }
}
