package dev.tasuki.starter.agent;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runbook.search.RunbookSearch;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.failure.OpenFailures;
import dev.tasuki.starter.failure.RunsAgain;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.output.LatestOutput;
import dev.tasuki.starter.output.RunOutputs;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.listing.RunFilter;
import dev.tasuki.starter.run.listing.RunIndex;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What each tool does, by the services that the API and Slack call too. */
@Singleton
final class AgentTools {
  private static final int FOUND = 5;
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

  private final TasukiConfiguration configuration;
  private final Runbooks runbooks;
  private final Runs runs;
  private final Incidents incidents;
  private final AgentStarts starts;
  private final RunsAgain again;
  private final OpenFailures failures;
  private final RunOutputs outputs;
  private final Clock clock;

  AgentTools(
      TasukiConfiguration configuration,
      Runbooks runbooks,
      Runs runs,
      Incidents incidents,
      AgentStarts starts,
      RunsAgain again,
      OpenFailures failures,
      RunOutputs outputs,
      Clock clock) {
    this.configuration = configuration;
    this.runbooks = runbooks;
    this.runs = runs;
    this.incidents = incidents;
    this.starts = starts;
    this.again = again;
    this.failures = failures;
    this.outputs = outputs;
    this.clock = clock;
  }

  Record call(Person agent, AgentTool tool, ToolInput in) {
    return switch (tool) {
      case LIST_FAILURES -> FindingAnswers.Failures.of(failures.of(agent, Locale.ENGLISH));
      case SEARCH_RUNBOOKS -> search(agent, in.required("query"));
      case DESCRIBE_RUNBOOK -> LibraryAnswers.Described.of(own(agent, in.required("runbook")));
      case PLAN -> LibraryAnswers.Plan.of(runs.plan(agent, request(agent, in, anyMode(agent))));
      case DIAGNOSE -> start(agent, in, request(agent, in, Mode.DIAGNOSE));
      case PROPOSE -> start(agent, in, request(agent, in, Mode.EXECUTE));
      case PROPOSE_COMMANDS ->
          started(agent, in, starts.start(agent, in.optional("member"), in.oneOff()));
      case RUN_AGAIN ->
          start(
              agent, in, again.identical(agent, in.required("run")).because(in.required("reason")));
      case GET_RUN -> settled(agent, runs.find(agent, in.required("run")), in, false);
      case GET_OUTPUT -> {
        RunPage page = runs.page(agent, runs.find(agent, in.required("run")));
        String step = in.optional("step").orElse("");
        yield OutputAnswer.of(
            LatestOutput.of(page.view(), outputs.of(page), step, Locale.ENGLISH), page.links());
      }
      case LIST_OPEN -> open(agent);
      case GET_INCIDENT ->
          ObservedAnswers.Incident.of(incidents.view(agent, in.required("incident")));
      case ADD_INCIDENT_NOTE -> {
        String incident = incidents.view(agent, in.required("incident")).id();
        starts.note(agent, incident, in.required("note"));
        yield new ObservedAnswers.Noted(incident);
      }
    };
  }

  private LibraryAnswers.Found search(Person agent, String text) {
    ApiSettings.Client client = client(agent);
    RunbookSearch search =
        new RunbookSearch(
            client.runbooks().stream()
                .flatMap(id -> runbooks.find(id).flatMap(StartableRunbook::source).stream())
                .toList());
    return new LibraryAnswers.Found(
        search.rank(RunbookSearch.alertNames(text), "", text).stream()
            .limit(FOUND)
            .map(one -> LibraryAnswers.Brief.of(runbooks.get(one.runbook().definition().id())))
            .toList(),
        client.targets());
  }

  private StartableRunbook own(Person agent, String id) {
    if (!client(agent).runbooks().contains(id)) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          Text.of("client.scope", agent.name(), Bounded.line(id, 100), "runbooks"));
    }
    return runbooks.get(id);
  }

  private StartRequest request(Person agent, ToolInput in, Mode mode) {
    List<String> targets = client(agent).targets();
    boolean needsOne = own(agent, in.required("runbook")).definition().target() != TargetKind.NONE;
    return in.start(
        mode, targets.stream().findFirst().filter(_ -> needsOne && targets.size() == 1));
  }

  /** Picks any mode that the agent may use, since the plan is the same in every mode. */
  private Mode anyMode(Person agent) {
    List<String> modes = client(agent).modes();
    return Stream.of(Mode.values())
        .filter(mode -> modes.contains(mode.word()))
        .findFirst()
        .orElse(Mode.DIAGNOSE);
  }

  private ObservedAnswers.Run start(Person agent, ToolInput in, StartRequest request) {
    return started(agent, in, starts.start(agent, in.optional("member"), request));
  }

  private ObservedAnswers.Run started(Person agent, ToolInput in, StartAnswer started) {
    try {
      return settled(agent, started.id(), in, started.joined());
    } catch (RunbookException e) {
      if (!e.error().category().passing()) {
        throw e;
      }
      throw new RunbookException(e.error(), Text.of("agent.started", started.id(), e.text()), e);
    }
  }

  /** The run once it has ended or needs somebody, or when the agent's time is up. */
  private ObservedAnswers.Run settled(Person agent, String id, ToolInput in, boolean joined) {
    Instant until = clock.instant().plus(in.patience());
    RunView view =
        WorkerPoll.until(
            () -> runs.page(agent, id).view(), AgentTools::isSettled, () -> pauseBefore(until));
    return ObservedAnswers.Run.of(view, joined);
  }

  private static boolean isSettled(RunView view) {
    return view.state().ended()
        || view.open().approvals().size() + view.open().forms().size() + view.open().held().size()
            > 0;
  }

  /** False, without a pause, once that time has come. */
  private boolean pauseBefore(Instant until) {
    if (!clock.instant().isBefore(until)) {
      return false;
    }
    Uninterruptibles.sleepUninterruptibly(BETWEEN_LOOKS);
    return true;
  }

  private ObservedAnswers.Open open(Person agent) {
    List<RunIndex.Page> pages =
        Stream.of(RunState.values())
            .filter(state -> !state.ended())
            .map(state -> runs.list(agent, inState(state)))
            .toList();
    return new ObservedAnswers.Open(
        pages.stream()
            .flatMap(page -> page.runs().stream())
            .sorted(Comparator.comparing(RunSummary::started).reversed())
            .map(ObservedAnswers.OpenRun::of)
            .toList(),
        pages.stream().noneMatch(RunIndex.Page::more) && runs.missing().isEmpty(),
        incidents.list(agent, false).stream().map(ObservedAnswers.OpenIncident::of).toList());
  }

  private static RunFilter inState(RunState state) {
    return new RunFilter(
        Optional.of(state),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        1);
  }

  private ApiSettings.Client client(Person agent) {
    return configuration
        .api()
        .client(agent.name())
        .orElseThrow(() ->
            new RunbookException(RunbookError.NOT_ALLOWED, Text.of("agent.only", agent.name())));
  }
}
