package dev.tasuki.simulator;

import com.google.common.collect.Comparators;
import dev.tasuki.activities.trust.StandingCheck;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.configuration.policy.StandingRule;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.journal.SignedEntries;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.protocol.standing.StandingRegistry;
import dev.tasuki.protocol.standing.StandingSettings;
import dev.tasuki.protocol.standing.StandingWatch;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.standing.GrantRecord;
import dev.tasuki.runs.standing.RootRun;
import dev.tasuki.runs.standing.StandingApproval;
import dev.tasuki.runs.standing.StandingBoard;
import dev.tasuki.runs.standing.StandingEvent;
import dev.tasuki.runs.standing.StandingRecord;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.standing.ValueBound;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.run.TaskQueues;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The real board and checks of standing approvals, in Temporal's simulated storage. Each runbook
 * gets one approval, which can be renewed. What people have granted is kept apart, where no loss of
 * history erases it.
 */
final class SimulatedStanding implements StandingRegistry, StandingSettings {
  static final Person SCHEDULE = new Person("schedule:nightly", List.of());

  /** A change may still start this long after a revocation, as after a pause. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private final Scene scene;
  private final SimulatedTemporal temporal;
  private final Database.Cell<StandingBoard> board;
  private final List<String> hosts;
  private final int mostObjects;
  private final boolean usedUp;
  private final Instant until;

  /** The id of the latest renewal, by the runbook. The first approval has the runbook's id. */
  private final Map<String, String> renewals = new HashMap<>();

  /** By the approval: until when the grant of each approver counts. */
  private final Map<String, Map<String, Instant>> grants = new HashMap<>();

  private final Set<String> revoked = new HashSet<>();
  private final Set<String> used = new HashSet<>();
  private final Map<String, Set<String>> changedHosts = new HashMap<>();

  /** The degree chooses which bounds are tight. */
  SimulatedStanding(Scene scene, SimulatedTemporal temporal, int degree) {
    this.scene = scene;
    this.temporal = temporal;
    board = temporal.database.cell(StandingBoard.EMPTY);
    hosts = degree % 3 == 0 ? List.of("a") : List.of("a", "b", "c");
    mostObjects = degree % 4 == 1 ? 1 : 50;
    usedUp = degree == 2;
    until = scene.now().plus(degree >= 10 ? Duration.ofSeconds(4) : Duration.ofDays(30));
    scene.plan.started.forEach(this::request);
  }

  private void request(Plan.Started started) {
    String id = started.runbook().definition().id();
    StandingTerms terms =
        new StandingTerms(
            id,
            started.digest(),
            "prod",
            SCHEDULE.name(),
            new ValueBound.Anything(),
            new TreeMap<>(Map.of("host", new ValueBound.OneOf(hosts))),
            new TreeMap<>(Map.of("host", new ValueBound.OneOf(hosts))),
            new TreeMap<>(Map.of("runner hosts", Json.digestOfText("site 1"))),
            Risk.DISRUPTIVE,
            List.of(new StandingTerms.GateKind(Risk.DISRUPTIVE, List.of())),
            List.of(),
            mostObjects,
            1,
            until,
            Optional.of(scene.worker.boundForStanding(hosts)));
    request(id, terms, Optional.empty());
    grant(id, 0);
    if (usedUp) {
      RootRun earlier = new RootRun("earlier", "earlier");
      board.set(
          board()
              .after(new StandingEvent.Used(id, 1, earlier, "earlier", "", List.of()), scene.now())
              .after(
                  new StandingEvent.Ended(id, earlier, List.of("earlier"), "done"), scene.now()));
    }
  }

  private void request(String id, StandingTerms terms, Optional<String> line) {
    apply(
        new StandingEvent.Requested(
            Scene.sign(
                new StandingRecord(
                    id, terms, Responders.REQUESTER, "nightly", scene.now(), line))));
  }

  /** A whole quorum grants the renewal at once. From then on, no earlier approval may count. */
  boolean renew(String run) {
    Optional<StandingApproval> earlier = latest(run);
    if (earlier.isEmpty() || !scene.now().isBefore(until)) {
      return false;
    }
    String id = earlier.get().id() + "+";
    request(id, earlier.get().terms(), Optional.of(root(run)));
    renewals.put(root(run), id);
    IntStream.rangeClosed(1, SimulatedWorker.quorum(root(run))).forEach(it -> grant(run, it));
    var _ = watch().reconcile();
    endGrants(earlier.get().id(), _ -> true);
    return true;
  }

  /** Empty if Temporal has lost it. */
  private Optional<StandingApproval> latest(String run) {
    return board().find(renewals.getOrDefault(root(run), root(run)));
  }

  StandingCheck check() {
    return new StandingCheck(watch(), temporal, scene.worker::policy, TaskQueues.DEFAULT);
  }

  private StandingWatch watch() {
    return new StandingWatch(
        this, new StandingJudge(this, Scene.VERIFIER), scene.worker.journal, scene.clock);
  }

  private static String root(String run) {
    return SimulatedRerun.original(run.split(":", 2)[0]);
  }

  /** The requester's own grant is sent too, and must never count. */
  boolean grant(String run, int degree) {
    String id = latest(run).map(StandingApproval::id).orElse("");
    String name = Responders.APPROVERS.get(degree % Responders.APPROVERS.size());
    if (id.isEmpty()
        || revoked.contains(id)
        || !scene.now().isBefore(until)
        || scene.worker.departed.contains(name)) {
      return false;
    }
    decide(id, true, new Person(name, List.of("@sre")));
    decide(id, true, Responders.REQUESTER);
    grantsOf(id).put(name, Instant.MAX);
    return true;
  }

  boolean revoke(String run) {
    Optional<String> id = latest(run).map(StandingApproval::id);
    id.ifPresent(it -> {
      decide(it, false, Responders.RESPONDER);
      endGrants(it, _ -> true);
    });
    return id.filter(revoked::add).isPresent();
  }

  void departs(String approver) {
    grants.keySet().forEach(id -> endGrants(id, approver::equals));
  }

  private Map<String, Instant> grantsOf(String id) {
    return grants.computeIfAbsent(id, _ -> new HashMap<>());
  }

  private void endGrants(String id, Predicate<String> whose) {
    grantsOf(id)
        .replaceAll(
            (name, end) -> whose.test(name) ? Comparators.min(end, scene.now().plus(GRACE)) : end);
  }

  private void decide(String id, boolean granted, Person person) {
    StandingApproval approval = watch().reconcile().find(id).orElseThrow();
    Signed<GrantRecord> signed =
        Scene.sign(
            new GrantRecord(
                id,
                approval.request().body().digest(),
                approval.revision(),
                granted,
                person,
                "checked",
                scene.now()));
    SignedEntries.sent(signed, Scene.VERIFIER).ifPresent(scene.worker.journal::keep);
    apply(new StandingEvent.Decided(signed));
  }

  /** Whether a request that no approver was shown lies within what was granted. */
  boolean covers(Effect.Request request, ActionCall call) {
    String runbook = root(request.step().run());
    String id =
        call.approval()
            .flatMap(GateProof::standing)
            .map(it -> it.request().body().id())
            .orElse(runbook);
    if (!used.contains(id)
        || !id.startsWith(runbook)
        || !request.step().run().startsWith(runbook)
        || (usedUp && id.equals(runbook))
        || protectedFrom().isEmpty()
        || !call.target().name().equals("prod")) {
      return false;
    }
    if (scene.plan.isCleanup(request.step())) {
      return !request.action().equals(RunScript.NAME) || hosts.contains(request.host());
    }
    Set<String> changed = changedHosts.computeIfAbsent(id, _ -> new HashSet<>());
    changed.add(request.host());
    return hosts.contains(request.host())
        && !scene.diagnoses.doubt(request.step())
        && changed.size() <= mostObjects
        && request.site() <= 1
        && !request.value().equals(HoldAnswers.OTHER_VALUE)
        && scene.now().isBefore(until)
        && grantsOf(id).values().stream().filter(scene.now()::isBefore).count()
            >= SimulatedWorker.quorum(call.run().runbook());
  }

  @Override
  public StandingBoard board() {
    return board.get();
  }

  @Override
  public StandingApproval apply(StandingEvent event) {
    board.set(board().after(event, scene.now()));
    if (event instanceof StandingEvent.Suspended it) {
      scene.say("the standing approval of %s is suspended", it.id());
      endGrants(it.id(), _ -> true);
    } else if (event instanceof StandingEvent.Used it && used.add(it.id())) {
      scene.say("%s uses its standing approval", it.by());
      // Responders answer a hold within a second, so the watch comes sooner than the real one.
      Stream.of(500, 15_000, 300_000)
          .forEach(millis ->
              scene.clock.after(
                  Duration.ofMillis(millis),
                  () -> watch().settleAll(new StandingWatch.Round(scene.now()))));
    }
    return board().find(event.id()).orElseThrow();
  }

  @Override
  public Optional<Instant> setBackAt() {
    return scene.failover.last();
  }

  @Override
  public Optional<RunView> view(String run) {
    return Optional.ofNullable(temporal.runs.get(run))
        .filter(it -> !it.wasTerminated())
        .map(it -> it.interpreter().view());
  }

  @Override
  public Optional<StandingRule> rule(String runbook, String target) {
    return Optional.of(
        new StandingRule(List.of(runbook), List.of(target), Risk.DISRUPTIVE, Duration.ofDays(90)));
  }

  @Override
  public Optional<Instant> protectedFrom() {
    return Optional.of(Instant.EPOCH).filter(_ -> !scene.occurred.contains(Fault.NO_JOURNAL));
  }

  @Override
  public GatePolicy policy(String runbook, String target, StandingTerms.GateKind gate) {
    return scene.worker.policy(
        new GateRequest(runbook, "", gate.risk(), Scene.target(target), gate.approvers()));
  }

  @Override
  public Optional<Person> grantor(Person signed, Instant at, StandingTerms terms) {
    return Optional.of(signed).filter(it -> !scene.worker.departed.contains(it.name()));
  }

  @Override
  public Optional<String> valueOf(BoundPart part) {
    return scene.worker.destinations().valueOf(part);
  }

  @Override
  public Optional<String> binding(String name) {
    return Optional.of("site " + scene.worker.site());
  }
}
