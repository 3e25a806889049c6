package dev.tasuki.starter.oneoff;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.OneOffRule;
import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.oneoff.OneOffBounds;
import dev.tasuki.protocol.oneoff.OneOffRunbook;
import dev.tasuki.protocol.oneoff.Proposer;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runbook.draft.pasted.PastedCommands;
import dev.tasuki.runbook.draft.pasted.RefusedLineException;
import dev.tasuki.runbook.draft.pasted.ScriptPlaces;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.RunOccasions;
import dev.tasuki.starter.run.RunPages;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.RunIndex;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans and starts the runs whose steps a caller proposes. */
@Singleton
public final class OneOffRuns {
  private static final int LONGEST_REASON = 1_000;

  private final TasukiConfiguration configuration;
  private final Runs runs;
  private final TemporalRuns temporal;
  private final RunIndex index;
  private final RunOccasions occasions;
  private final ConfiguredTargets targets;
  private final Allowances allowances;
  private final Audit audit;

  public OneOffRuns(
      TasukiConfiguration configuration,
      Runs runs,
      RunPages pages,
      ConfiguredTargets targets,
      Audit audit) {
    this.configuration = configuration;
    this.runs = runs;
    this.temporal = pages.temporal();
    this.index = pages.index();
    this.occasions = pages.occasions();
    this.allowances = pages.allowances();
    this.targets = targets;
    this.audit = audit;
  }

  /** The rules that name the proposer, from which a form takes its targets and runners. */
  public List<OneOffRule> rulesOf(Proposer proposer) {
    return OneOffBounds.of(configuration).rulesOf(proposer);
  }

  /**
   * The steps that a proposal becomes. Nothing is read from the target, and nothing is started.
   *
   * @throws RunbookException {@code NOT_ALLOWED}, {@code PARAMETER_INVALID}, {@code USAGE_WRONG}
   */
  public OneOffPlan plan(Proposer proposer, OneOffRequest request) {
    return audited(
        proposer,
        () -> {
          Proposal proposal = proposal(proposer, request);
          StartableOneOff runbook = new StartableOneOff(proposal.runbook().pin(List.of()));
          return new OneOffPlan(
              proposal.digest(),
              proposal.reason(),
              proposal.incident(),
              runbook.calls(),
              proposal.notes(),
              runs.plan(proposer.requester(), start(proposer, proposal, runbook, "")));
        });
  }

  /**
   * Starts a plan that the proposer has confirmed. The run begins with its approval request.
   *
   * @param request as {@link OneOffRequest#confirmed} gives it
   * @param requestId the caller's own id of this request; sent again, it is the same run
   * @throws RunbookException as {@link #plan}; {@code RUNBOOK_CHANGED} if the digest differs
   */
  public StartAnswer start(Proposer proposer, OneOffRequest request, Optional<String> requestId) {
    RunStart start = allowed(proposer, request, requestId);
    return audited(proposer, () -> runs.start(proposer.requester(), start));
  }

  /** The start that {@link #start} would make. */
  public RunStart allowed(Proposer proposer, OneOffRequest request, Optional<String> requestId) {
    return audited(
        proposer,
        () -> {
          Proposal proposal = proposal(proposer, request);
          if (request.digest().isEmpty()) {
            throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("one-off.no-digest"));
          }
          if (!request.digest().get().equals(proposal.digest())) {
            throw new RunbookException(
                RunbookError.RUNBOOK_CHANGED, Text.of("one-off.plan-outdated"));
          }
          List<String> open =
              index.openBeside(
                  "", proposal.target().name(), run -> allMayView(proposer, proposal, run));
          return start(
              proposer,
              proposal,
              new StartableOneOff(proposal.runbook().pin(open)),
              requestId.orElseGet(() -> UUID.randomUUID().toString()));
        });
  }

  /** A request that the policy allows, with what it has left out filled in. */
  private record Proposal(
      OneOffRunbook runbook,
      List<Text> notes,
      Target target,
      String reason,
      Optional<Occasion> occasion) {
    Optional<String> incident() {
      return occasion.map(Occasion::incident).filter(id -> !id.isEmpty());
    }

    /** It leaves out the open runs, which may change between a plan and its start. */
    String digest() {
      return Json.digest(List.of(runbook.pin(List.of()).digest(), target, reason, incident()));
    }
  }

  private Proposal proposal(Proposer proposer, OneOffRequest request) {
    ProposedText.check(request);
    OneOffBounds bounds = OneOffBounds.of(configuration);
    Optional<RunView> earlier = request.after().map(id -> earlier(proposer, id));
    Target target =
        target(
            bounds, proposer, request.target().or(() -> earlier.map(run -> run.target().name())));
    String reason =
        Bounded.whole(
            "reason",
            request.reason().or(() -> earlier.map(run -> run.start().reason())).orElse(""),
            LONGEST_REASON);
    if (reason.isEmpty()) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("one-off.no-reason"));
    }
    PastedCommands.Steps steps = steps(proposer, request, target);
    OneOffRunbook runbook =
        OneOffRunbook.of(bounds, proposer, target, steps.yaml(), configuration.language());
    targets.checkStart(runbook.pin(List.of()), target, Mode.EXECUTE);
    String incident =
        request
            .incident()
            .or(() -> earlier.flatMap(run -> temporal.known(run.id()).incident()))
            .orElse("");
    return new Proposal(
        runbook, steps.notes(), target, reason, occasion(proposer, incident, target));
  }

  private Optional<Occasion> occasion(Proposer proposer, String incident, Target target) {
    List<Optional<Occasion>> known =
        proposer.all().stream()
            .map(person -> occasions.of(person, incident, false, target))
            .distinct()
            .toList();
    // An agent must not reach an incident through its member that it may not know of itself.
    if (known.size() > 1) {
      throw IncidentIds.unknown(incident);
    }
    return proposer
        .agent()
        .map(agent -> known.getFirst().orElse(new Occasion("", false)).proposedBy(agent))
        .or(known::getFirst);
  }

  private RunView earlier(Proposer proposer, String id) {
    // An agent must be allowed to see the run itself, and not only through its member.
    return proposer.all().stream()
        .map(person -> runs.page(person, runs.find(person, id)).view())
        .toList()
        .getLast();
  }

  private Target target(OneOffBounds bounds, Proposer proposer, Optional<String> named) {
    List<String> allowed =
        bounds.rulesOf(proposer).stream()
            .flatMap(rule -> rule.targets().stream())
            .distinct()
            .toList();
    if (named.isEmpty() && allowed.size() > 1) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID, Text.of("one-off.no-target", String.join(", ", allowed)));
    }
    String name = named.orElse(allowed.isEmpty() ? "TARGET" : allowed.getFirst());
    if (!allowed.contains(name)) {
      throw bounds.noRule(proposer, Bounded.line(name, 100));
    }
    proposer.all().forEach(person -> allowances.checkTarget(person, name));
    return name.equals(Target.none().name()) ? Target.none() : targets.named(name).orElseThrow();
  }

  private PastedCommands.Steps steps(Proposer proposer, OneOffRequest request, Target target) {
    if (request.steps().isPresent()) {
      return new PastedCommands.Steps(request.steps().get(), List.of());
    }
    Set<String> runners =
        rulesOf(proposer).stream()
            .filter(rule -> rule.targets().contains(target.name()))
            .flatMap(rule -> rule.runners().keySet().stream())
            .collect(Collectors.toSet());
    try {
      return PastedCommands.read(
          request.commands().orElseThrow(),
          target,
          new ScriptPlaces(request.runner(), request.host(), runners),
          configuration.language());
    } catch (RefusedLineException e) {
      throw new RunbookException(RunbookError.PARAMETER_INVALID, e.text(), e);
    }
  }

  /** The approval request is shown to all of them, so it names only what each may see. */
  private boolean allMayView(Proposer proposer, Proposal proposal, ListedRun run) {
    return run.restrictedTo().isEmpty()
        && Stream.concat(
                proposer.all().stream(),
                proposal.runbook().approvers().stream()
                    .map(group -> new Person(group, List.of(group))))
            .allMatch(person -> run.visibleTo(person, allowances));
  }

  private static RunStart start(
      Proposer proposer, Proposal proposal, StartableOneOff runbook, String requestId) {
    return new RunStart(
        runbook,
        proposal.target(),
        new TreeMap<>(),
        proposer.requester(),
        Mode.EXECUTE,
        proposal.reason(),
        Optional.empty(),
        List.of(
            OneOff.ID,
            proposer.requester().name(),
            proposer.agent().orElse(""),
            requestId,
            proposal.digest()),
        "",
        proposal.occasion());
  }

  private <T> T audited(Proposer proposer, Supplier<T> work) {
    try {
      return work.get();
    } catch (RunbookException e) {
      audit.refused("start", proposer.all().getFirst().name(), OneOff.ID, e);
      throw e;
    }
  }
}
