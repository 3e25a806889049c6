package dev.tasuki.starter.agent;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.oneoff.Proposer;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.client.ClientStarts;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.oneoff.OneOffRuns;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Starts an agent's runs and adds its notes. The signed start names the agent, and by that the run
 * and the worker have every change approved.
 */
@Singleton
final class AgentStarts {
  /** A proposal that is repeated so soon after its run has ended is taken for a retry. */
  private static final Duration SAME_FOR = Duration.ofMinutes(10);

  private static final int MOST_REPEATS = 100;

  private final TasukiConfiguration configuration;
  private final Runs runs;
  private final TemporalRuns temporal;
  private final ClientStarts clients;
  private final Incidents incidents;
  private final OneOffRuns oneOff;
  private final AgentRates rates;
  private final Audit audit;
  private final Clock clock;

  AgentStarts(
      TasukiConfiguration configuration,
      Runs runs,
      TemporalRuns temporal,
      ClientStarts clients,
      Incidents incidents,
      OneOffRuns oneOff,
      AgentRates rates,
      Audit audit,
      Clock clock) {
    this.configuration = configuration;
    this.runs = runs;
    this.temporal = temporal;
    this.clients = clients;
    this.incidents = incidents;
    this.oneOff = oneOff;
    this.rates = rates;
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * Starts what the agent, and the member that it acts for, may both start.
   *
   * @throws RunbookException as {@link Runs#start(RunStart)}; {@code NOT_ALLOWED}, {@code
   *     AGENT_RATE}
   */
  StartAnswer start(Person agent, Optional<String> member, StartRequest request) {
    return audited(
        agent,
        request.runbook(),
        () -> counted(agent, () -> join(allowed(agent, member, request)), run -> !run.joined()));
  }

  /**
   * Starts a one-off run that a rule lets both the agent and its member propose. An agent confirms
   * no plan: the answer has the steps, and nothing runs before their approval.
   *
   * @throws RunbookException as {@link OneOffRuns#plan}; {@code AGENT_RATE}
   */
  StartAnswer start(Person agent, Optional<String> member, OneOffRequest request) {
    Proposer proposer =
        new Proposer(
            audited(agent, OneOff.ID, () -> requester(agent, member)), Optional.of(agent.name()));
    OneOffRequest confirmed = request.confirmed(oneOff.plan(proposer, request));
    RunStart start = oneOff.allowed(proposer, confirmed, Optional.of("agent"));
    return audited(agent, OneOff.ID, () -> counted(agent, () -> join(start), run -> !run.joined()));
  }

  private <T> T audited(Person agent, String runbook, Supplier<T> work) {
    try {
      return work.get();
    } catch (RunbookException e) {
      audit.refused("start", agent.name(), runbook, e);
      throw e;
    }
  }

  /** The same note within a minute is one. */
  void note(Person agent, String incident, String text) {
    String once = Json.digest(List.of(text, minute())).substring("sha256:".length(), 40);
    IncidentCommand note = new IncidentCommand.Fact(text, Optional.empty());
    var _ = counted(agent, () -> incidents.order(agent, incident, note, once), _ -> true);
  }

  private <T> T counted(Person agent, Supplier<T> work, Predicate<T> counts) {
    return rates.within(agent.name(), settings(agent).perHour(), work, counts);
  }

  private RunStart allowed(Person agent, Optional<String> member, StartRequest request) {
    // An incident that it may not know of must not pass as a label.
    request.incident().ifPresent(id -> incidents.view(agent, id));
    RunStart own = runs.allowed(agent, request, Optional.empty());
    clients.checkNamedTargets(agent, request);
    if (own.mode() == Mode.EXECUTE) {
      checkAllCanBeApproved(own.runbook().pin());
    }
    Person requester = requester(agent, member);
    var _ = runs.allowed(requester, request, Optional.empty());
    String parameters = Json.digest(own.runbook().parameters(own.parameters()));
    String fresh = own.mode() == Mode.DIAGNOSE ? minute() : "";
    return new RunStart(
        own.runbook(),
        own.target(),
        own.parameters(),
        requester,
        own.mode(),
        own.reason(),
        Optional.empty(),
        List.of("agent", agent.name(), requester.name(), own.mode().word(), parameters, fresh),
        own.severity(),
        Optional.of(own.occasion().orElse(new Occasion("", false)).proposedBy(agent.name())));
  }

  private static void checkAllCanBeApproved(PinnedRunbook pinned) {
    Stream.concat(Stream.of(pinned.definition()), pinned.runbooks().values().stream())
        .filter(runbook -> !runbook.cover().lastly().isEmpty())
        .findFirst()
        .ifPresent(runbook -> {
          throw new RunbookException(
              RunbookError.NOT_ALLOWED, Text.of("agent.finally", runbook.id()));
        });
  }

  /** An agent that acts for members always names one, so that this member cannot approve. */
  private Person requester(Person agent, Optional<String> named) {
    List<String> allowed = settings(agent).actsFor();
    if (allowed.isEmpty() && named.isEmpty()) {
      return agent;
    }
    String name = named.orElse(allowed.size() == 1 ? allowed.getFirst() : "");
    List<String> groups = configuration.people().groupsOf(name, clock.instant());
    if (!configuration.people().members().containsKey(name)
        || !(allowed.contains(name) || groups.stream().anyMatch(allowed::contains))) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          allowed.isEmpty()
              ? Text.of("agent.no-member", agent.name())
              : Text.of(
                  "agent.member",
                  agent.name(),
                  Bounded.line(named.orElse(""), 60),
                  String.join(", ", allowed)));
    }
    return new Person(name, groups);
  }

  /** The run of the same proposal if that is open or has just ended, else a further one. */
  private StartAnswer join(RunStart start) {
    Instant recently = clock.instant().minus(SAME_FOR);
    for (int number = 0; number < MOST_REPEATS; number++) {
      StartAnswer answer = runs.start(start.further(number));
      if (!answer.joined()
          || Optional.ofNullable(temporal.describe(answer.id()).getCloseTime())
              .filter(recently::isAfter)
              .isEmpty()) {
        return answer;
      }
    }
    throw new RunbookException(RunbookError.AGENT_RATE, Text.of("agent.repeats", MOST_REPEATS));
  }

  private String minute() {
    return clock.instant().truncatedTo(ChronoUnit.MINUTES).toString();
  }

  private ApiSettings.Agent settings(Person agent) {
    return configuration
        .api()
        .agent(agent.name())
        .orElseThrow(() ->
            new RunbookException(RunbookError.NOT_ALLOWED, Text.of("agent.only", agent.name())));
  }
}
