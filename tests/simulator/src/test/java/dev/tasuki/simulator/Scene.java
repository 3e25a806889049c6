package dev.tasuki.simulator;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.Comparators;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.Target;
import dev.tasuki.testrunner.simulation.SimulatedClock;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunTags;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The world of one story around Temporal: targets, worker, people, and what interrupts them. */
final class Scene {
  private static final SigningKeys KEYS = SigningKeys.make("simulator");
  private static final Signer SIGNER = KEYS.signer();
  static final Verifier VERIFIER = KEYS.verifier();

  /** Signing is slow, and the stories of one plan begin with the same start and decisions. */
  private static final LoadingCache<Record, Signed<Record>> SIGNED =
      CacheBuilder.newBuilder().maximumSize(200).build(CacheLoader.from(SIGNER::sign));

  final Plan plan;
  final Choices choices;
  final SimulatedClock clock;
  final Engine engine;
  final Targets targets = new Targets(this);
  final Hosts hosts = new Hosts(this);
  final SimulatedDiagnoses diagnoses = new SimulatedDiagnoses(this);
  final SimulatedWorker worker = new SimulatedWorker(this);
  final Responders responders = new Responders(this);
  final Statements statements = new Statements(this);
  final TimedChecks timed = new TimedChecks(this);
  final SimulatedFailover failover;
  final SimulatedSwitches switches;

  /** The faults and the commands so far, in order. */
  final List<Deviation> occurred = new ArrayList<>();

  Observer observer = new Observer() {};

  /** Until when a fault or a person keeps the runs from going on. */
  Instant disturbedUntil;

  /** Whether two loop items already share an activity, as only more do in a real run. */
  boolean sharesCalls;

  /** Present if a schedule starts the runs. */
  Optional<SimulatedStanding> standing = Optional.empty();

  private final Instant begins;
  private final List<Supplier<String>> account = new ArrayList<>();
  private int clicks;

  /** Is told what reaches the targets. */
  interface Observer {
    default void sent(Effect.Request request, Delivery delivery) {}

    default void happened(Effect effect) {}

    default void scriptEnded(Effect effect) {}
  }

  Scene(Plan plan, Choices choices, Instant begins, Function<Scene, Engine> engine) {
    this.plan = plan;
    this.choices = choices;
    this.clock = new SimulatedClock(begins);
    this.begins = now();
    this.disturbedUntil = now();
    this.failover = new SimulatedFailover(this);
    this.switches = new SimulatedSwitches(this);
    this.engine = engine.apply(this);
  }

  static <T extends Record> Signed<T> sign(T body) {
    Signed<Record> signed = SIGNED.getUnchecked(body);
    return new Signed<>(body, signed.keyId(), signed.signature());
  }

  static Target target(String name) {
    return new Target(name, "cluster", "main", "eu-west-1", "production", "@sre");
  }

  void startRuns() {
    if (choices.at("the installation", 0.5, List.of(Fault.NO_JOURNAL)).isPresent()) {
      occurred(Fault.NO_JOURNAL, "the installation");
      worker.journal = Journal.NONE;
    }
    sharesCalls = choices.at("the loops", 0.6, List.of(Fault.CALLS_SHARED)).isPresent();
    if (sharesCalls) {
      occurred(Fault.CALLS_SHARED, "the loops");
    }
    standing =
        choices
            .at("the schedule", 0.3, List.of(Fault.UNATTENDED))
            .map(it -> new SimulatedStanding(this, (SimulatedTemporal) engine, it.degree()));
    standing.ifPresent(_ -> occurred(Fault.UNATTENDED, "the schedule"));
    Person requester = standing.isPresent() ? SimulatedStanding.SCHEDULE : Responders.REQUESTER;
    for (Plan.Started one : plan.started) {
      start(one.runbook().definition().id(), one, requester, Optional.empty());
    }
    plan.oneOff.ifPresent(one -> start(OneOff.ID, one, Responders.REQUESTER, Optional.empty()));
  }

  void start(String id, Plan.Started one, Person requester, Optional<Occasion> occasion) {
    StartRecord start =
        new StartRecord(
            id,
            one.digest(),
            new TreeMap<>(OneOff.is(id) ? Map.of() : Map.of("host", "a")),
            target("prod"),
            requester,
            Mode.EXECUTE,
            "a story",
            Optional.empty(),
            now(),
            Optional.empty(),
            occasion);
    RunTags tags = RunTags.of(false, one.runbook().definition(), start, "");
    engine.start(new RunInput(sign(start), one.runbook(), false, Optional.of(tags)));
  }

  /** Chooses what interrupts a run at this point, if anything does. The caller lets it happen. */
  Optional<Runnable> interruption(String run, String point, double chance) {
    return choices
        .at(
            point,
            chance,
            standing.isPresent() ? Interruptions.ALL : Interruptions.WITHOUT_STANDING)
        .map(it -> () -> new Interruptions(this, run, it.degree()).cause(it.what(), point));
  }

  /** The request that the running attempt would send now. */
  Effect.Request request(String action, String host, int site, String value) {
    ActionCall call = worker.delivery().call();
    return new Effect.Request(StepId.of(call), action, host, site, value, call.token(), now());
  }

  void occurred(Deviation what, Object where) {
    occurred.add(what);
    disturbFor(Duration.ZERO);
    say("%s: %s", what, where);
  }

  boolean wasSetBack() {
    return occurred.contains(Fault.RESET)
        || occurred.contains(Fault.HISTORY_LOST)
        || failover.last().isPresent();
  }

  void disturbFor(Duration time) {
    disturbedUntil = Comparators.max(disturbedUntil, now().plus(time));
  }

  Instant now() {
    return clock.instant();
  }

  long nanos() {
    return Duration.between(begins, now()).toNanos();
  }

  String click() {
    clicks++;
    return "click-" + clicks;
  }

  /** Adds a line to the account, which is only written out if somebody reads it. */
  @com.google.errorprone.annotations.FormatMethod
  void say(String format, Object... arguments) {
    long at = nanos();
    account.add(
        () -> String.format(Locale.ROOT, "%9.3f  %s", at / 1e9, String.format(format, arguments)));
  }

  List<String> account() {
    return account.stream().map(Supplier::get).toList();
  }
}
