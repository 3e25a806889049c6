package dev.tasuki.simulator;

import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.ActionActivity;
import dev.tasuki.activities.dispatch.ActivityTask;
import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.dispatch.Heartbeats;
import dev.tasuki.activities.dispatch.SharedActivity;
import dev.tasuki.activities.dispatch.StoreEvidence;
import dev.tasuki.activities.dispatch.UnansweredHeartbeat;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.recipient.TaskHandler;
import dev.tasuki.activities.script.output.ScriptRecorder;
import dev.tasuki.activities.script.run.ScriptFiles;
import dev.tasuki.activities.script.run.ScriptFolders;
import dev.tasuki.activities.script.run.ScriptPlaces;
import dev.tasuki.activities.script.run.ScriptServices;
import dev.tasuki.activities.script.secret.HandedSecrets;
import dev.tasuki.activities.script.secret.ScriptSecrets;
import dev.tasuki.activities.trust.RunnerAccess;
import dev.tasuki.activities.trust.StandingCheck;
import dev.tasuki.activities.trust.Trust;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.OneOffRule;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.CancelledRun;
import dev.tasuki.protocol.activity.Canceller;
import dev.tasuki.protocol.activity.SharedAnswer;
import dev.tasuki.protocol.activity.SharedCall;
import dev.tasuki.protocol.activity.TargetRequest;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.binding.ConfiguredDestinations;
import dev.tasuki.protocol.binding.Destinations;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.protocol.oneoff.OneOffBounds;
import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.protocol.standing.StandingClaim;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.binding.FleetFiles;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.payload.PayloadMemory;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.common.converter.EncodedValues;
import io.temporal.failure.ApplicationFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The worker's real dispatch, trust, fence and script handlers, connected to the simulated world.
 */
final class SimulatedWorker {
  static final Duration APPROVAL_LASTS = Duration.ofMinutes(20);

  private static final List<TasukiConfiguration> SITES = List.of(runners(1), runners(2));

  /** It names no action that undoes another, since a change brings its own along. */
  static final OneOffBounds ONE_OFF =
      new OneOffBounds(
          List.of(
              new OneOffRule(
                  List.of("requester"),
                  List.of("prod"),
                  SimulatedActions.ALL.keySet().stream()
                      .filter(it -> !it.endsWith("-back"))
                      .toList(),
                  List.of(),
                  new TreeMap<>(
                      Map.of("hosts", new OneOffRule.Scripts(Optional.empty(), List.of()))),
                  List.of("@sre"),
                  false)),
          SITES.getFirst().runners(),
          SimulatedActions.CATALOGUE);

  private static final HistoryKey KEY =
      new HistoryKey("key", HistoryKey.newText(), Optional.empty());
  private static final Optional<HistoryKeys> KEYS =
      Optional.of(new HistoryKeys(KEY, List.of(KEY), Optional.empty()));

  /** It gets only the empty texts of previews, so all stories can share it. */
  private static final PayloadFolder STORE =
      new PayloadFolder(Path.of("target/previews-" + UUID.randomUUID()).toAbsolutePath());

  private static final ScriptFiles FILES =
      new ScriptFiles(
          new FileStore(Optional.of(STORE), () -> KEYS), Journal.NONE, InstantSource.system());

  /** A preview may return a secret file, so it does not start without a key. */
  private static final ScriptRecorder RECORDER =
      new ScriptRecorder(
          Optional.empty(),
          Journal.NONE,
          new HandedSecrets(Optional.of(STORE), KEYS),
          InstantSource.system());

  private static final ScriptSecrets NO_SECRETS =
      new ScriptSecrets(
          Secrets.of(Map.of()),
          SdkCalls.NONE,
          new ConfiguredClusters(new TreeMap<>()),
          HandedSecrets.NONE);

  /** The approvers who have left their group. */
  final Set<String> departed = new HashSet<>();

  /** {@link Journal#NONE} in a story that has no journal. */
  Journal journal = new SurvivingJournal();

  private final Scene scene;
  private final NavigableSet<String> journalled = new TreeSet<>();
  private final List<String> inOrder = new ArrayList<>();
  private Optional<ActionActivity> dispatch = Optional.empty();
  private Optional<Delivery> delivery = Optional.empty();
  private int site = 1;

  SimulatedWorker(Scene scene) {
    this.scene = scene;
  }

  /** The attempt that is running. */
  Delivery delivery() {
    return delivery.orElseThrow();
  }

  int site() {
    return site;
  }

  Destinations destinations() {
    return destinations(site);
  }

  /** The plug-in has no jar, so its settings are not among those of the site. */
  static Destinations destinations(int site) {
    Destinations configured =
        new ConfiguredDestinations(SITES.get(site - 1), _ -> Optional.empty());
    return new Destinations() {
      @Override
      public List<BoundPart> namedBy(
          ActionContract<?, ?> contract, Map<String, ?> input, Target target) {
        return configured.namedBy(contract, input, target).stream()
            .filter(it -> !it.name().equals("store"))
            .toList();
      }

      @Override
      public Optional<String> valueOf(BoundPart part) {
        return part.kind().equals("plugin")
            ? Optional.of("site " + site)
            : configured.valueOf(part);
      }
    };
  }

  /** How a request shows the site of a script or of a plug-in's change. */
  static String shown(String action, int site) {
    return action.equals(RunScript.NAME)
        ? "kind: ssh, user: deploy, port: " + site
        : "site " + site;
  }

  /** What a survey finds at the first site, before any file is edited. */
  List<BoundPart> boundForStanding(List<String> hosts) {
    Stream<BoundPart> places =
        Stream.of(
                BoundPart.named("account", "main", "prod"),
                BoundPart.named("runner", "hosts/deploy", "prod"),
                BoundPart.named("runner", "hosts/look", "prod"),
                BoundPart.named("plugin", "plugin", "prod"))
            .map(it -> it.withValue(destinations(1).valueOf(it).orElseThrow()));
    Stream<BoundPart> files =
        hosts.stream()
            .map(host ->
                new BoundPart(
                    BoundPart.FILE, "hosts/deploy:" + Hosts.CALLED, "prod", host, Hosts.UNEDITED));
    return FleetFiles.packed(Stream.concat(places, files).toList());
  }

  void changeSettings() {
    site = 3 - site;
    dispatch = Optional.empty();
  }

  private boolean store(JournalEntry entry) {
    return journalled.add(entry.id()) && inOrder.add(entry.id());
  }

  /** Loses up to so many of the journal's latest entries. */
  void loseJournal(int entries) {
    for (int i = 0; i < entries && !inOrder.isEmpty(); i++) {
      journalled.remove(inOrder.removeLast());
    }
  }

  /** Returns the answer or the {@link ApplicationFailure}, or nothing if the worker has died. */
  Optional<Object> execute(ActivityTask task, Delivery attempt) {
    if (attempt.has(Fault.CALL_FORGED)
        && attempt.call().approval().filter(it -> !it.deferred().containsKey("host")).isPresent()) {
      SortedMap<String, Object> copy = Json.tree(attempt.input);
      SortedMap<String, Object> input = new TreeMap<>(attempt.call().input());
      input.put("host", "e");
      copy.put("input", input);
      var _ =
          run(task, new Delivery(Json.convert(copy, ActionCall.class), Optional.empty(), Set.of()));
    }
    if (attempt.input instanceof ActionCall call
        && OneOff.is(call.run().runbook())
        && ActionPhase.of(task.name()) == ActionPhase.ACT) {
      // The worker also gets each call of a one-off run without its approval.
      SortedMap<String, Object> copy = Json.tree(call);
      copy.remove("approval");
      var _ =
          run(task, new Delivery(Json.convert(copy, ActionCall.class), Optional.empty(), Set.of()));
    }
    attempt.dead = attempt.has(Fault.WORKER_DIES_AT_ONCE);
    return Optional.of(attempt)
        .filter(it -> !it.dead)
        .map(it -> run(task, it))
        .filter(_ -> !attempt.dead && !attempt.has(Fault.WORKER_DIES_BEFORE_IT_REPORTS));
  }

  /** The same for a shared activity. Its calls run in turn, and a death ends all that follow. */
  Optional<Object> execute(ActivityTask task, Object input, List<Delivery> attempts) {
    SharedActivity.Threads inTurn =
        calls ->
            IntStream.range(0, calls.size())
                .mapToObj(i -> {
                  delivery = Optional.of(attempts.get(i));
                  delivery().dead = delivery().has(Fault.WORKER_DIES_AT_ONCE);
                  return attempts.stream().anyMatch(it -> it.dead)
                      ? SharedAnswer.Result.PUT_OFF
                      : calls.get(i).get();
                })
                .toList();
    return Optional.of(
            run(task, attempts.getFirst(), Json.read(Json.write(input), SharedCall.class), inTurn))
        .filter(_ ->
            attempts.stream()
                .noneMatch(it -> it.dead || it.has(Fault.WORKER_DIES_BEFORE_IT_REPORTS)));
  }

  private Object run(ActivityTask task, Delivery attempt) {
    // Reads that share an activity run on threads, against the real clock.
    Object input =
        attempt.input instanceof ActionCall call && !call.next().isEmpty()
            ? call.followedBy(List.of())
            : attempt.input;
    return run(task, attempt, input, _ -> List.of());
  }

  private Object run(
      ActivityTask task, Delivery attempt, Object input, SharedActivity.Threads threads) {
    delivery = Optional.of(attempt);
    dispatch = dispatch.or(() -> Optional.of(start()));
    ActivityTask faulty =
        new ActivityTask(
            task.name(),
            task.caller(),
            task.attempt(),
            task.startToClose(),
            task.heartbeat(),
            new Fences(task.heartbeats(), this::delivery),
            task.lines(),
            task.encoder(),
            () -> scene.nanos() + delivery().delay.toNanos());
    try {
      return dispatch.orElseThrow().execute(faulty, new EncodedValues(input), threads);
    } catch (ApplicationFailure failure) {
      return failure;
    }
  }

  private record Fences(Heartbeats temporal, Supplier<Delivery> running) implements Heartbeats {
    @Override
    public Heartbeats.Standing beat(SortedMap<String, Object> details) {
      Delivery delivery = running.get();
      delivery.diesIf(Fault.WORKER_DIES_BEFORE_THE_FENCE);
      if (delivery.delay.isPositive()) {
        return Heartbeats.Standing.GONE;
      }
      if (delivery.has(Fault.FENCE_SLOW)) {
        delivery.delay = Duration.ofSeconds(30);
      }
      return delivery.has(Fault.FENCE_UNANSWERED)
          ? UnansweredHeartbeat.standing()
          : temporal.beat(details);
    }

    /** A simulated attempt takes no time, so only its fences send heartbeats. */
    @Override
    public void keepSending(String step, Runnable loop) {}
  }

  private final class SurvivingJournal implements Journal {
    @Override
    public void append(List<JournalEntry> entries) {
      entries.forEach(SimulatedWorker.this::store);
    }

    @Override
    public boolean appendFirst(JournalEntry entry) {
      if (delivery().has(Fault.JOURNAL_DOWN)) {
        throw Targets.error(RunbookError.JOURNAL_UNREACHABLE);
      }
      return store(entry);
    }

    @Override
    public void keep(JournalEntry entry) {
      store(entry);
    }

    @Override
    public Set<String> recentIds(String prefix) {
      return journalled.subSet(prefix, prefix + Character.MAX_VALUE);
    }

    @Override
    public CompletableFuture<Void> report(JournalEntry entry) {
      if (!delivery().dead) {
        store(entry);
      }
      return CompletableFuture.allOf();
    }
  }

  private ActionActivity start() {
    List<ActionHandler<?, ?>> handlers =
        new ArrayList<>(List.of(new TaskHandler(), scene.diagnoses));
    SimulatedActions.ALL
        .values()
        .forEach(action -> handlers.add(SimulatedHandlers.of(action, scene, site)));
    ScriptPlaces places = (_, input, _) -> scene.hosts.open(input.host().orElseThrow(), site);
    handlers.addAll(
        new ScriptServices(
                new RunnerAccess(SITES.get(site - 1)),
                places,
                NO_SECRETS,
                RECORDER,
                FILES,
                ScriptFolders.besideRunbooks(FileStore.NONE))
            .handlers(0));
    Trust trust =
        new Trust(
                Scene.VERIFIER,
                scene.engine,
                this::policy,
                (signed, _, _, _) ->
                    Optional.of(signed).filter(it -> !departed.contains(it.name())),
                Optional.empty(),
                name -> Optional.of(Scene.target(name)),
                _ -> Optional.empty(),
                (_, _, _, _, _) -> {},
                TaskQueues.DEFAULT,
                scene.clock)
            .within(() -> ONE_OFF);
    Optional<StandingCheck> standing = scene.standing.map(SimulatedStanding::check);
    Optional<PayloadStore> store = Optional.of(new PayloadMemory());
    return new ActionActivity(
        new HandlerList(handlers, Set.of()).goingTo(destinations()),
        List.of(
            EngineActivity.of(ActivityNames.GATE_POLICY, GateRequest.class, this::policy),
            EngineActivity.of(
                ActivityNames.TARGET, TargetRequest.class, it -> Scene.target(it.name())),
            EngineActivity.of(ActivityNames.LOCK, LockRequest.class, scene.engine::requestLock),
            EngineActivity.of(ActivityNames.SWITCHES, SwitchWait.class, scene.switches::await),
            EngineActivity.of(
                ActivityNames.PAGE, PageRequest.class, it -> new Paged(it.groups(), List.of())),
            EngineActivity.of(
                ActivityNames.CANCELLER, RunReference.class, _ -> new Canceller("operator")),
            EngineActivity.of(
                ActivityNames.PAUSE_CANCELLED, CancelledRun.class, scene.switches::turn),
            EngineActivity.of(
                ActivityNames.STANDING_CLAIM,
                StandingClaim.class,
                it -> standing.orElseThrow().claim(it)),
            new StoreEvidence(store)),
        standing.map(trust::with).orElse(trust),
        scene.switches.watch,
        List.of(),
        store,
        Optional.empty(),
        journal);
  }

  /** A child's gates need two approvers. */
  static int quorum(String runbook) {
    return runbook.equals("child") ? 2 : 1;
  }

  GatePolicy policy(GateRequest request) {
    return new GatePolicy(
        Collections.nCopies(quorum(request.runbook()), List.of("@sre")),
        Duration.ofMinutes(15),
        APPROVAL_LASTS,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        scene.standing.isPresent() && !OneOff.is(request.runbook()));
  }

  private static TasukiConfiguration runners(int site) {
    String yaml =
        """
        accounts:
          main: { id: "123456789012", regions: [eu-west-1] }
        clusters:
          prod: { account: main }
          other: { account: main }
        runners:
          hosts:
            ssh: { hosts: [a, b, c, d, e], port: %d, known-hosts: known_hosts }
            identities:
              deploy: { user: deploy, key: env:DEPLOY }
              look: { user: look, key: env:LOOK, reads: true }
            runbooks: [first, second, child]
            targets: [prod, other]
            ungated: ["%s", "%s"]
        """
            .formatted(
                site,
                new ScriptCode("look", Optional.empty(), Optional.empty(), List.of(), List.of())
                    .digest(),
                new ScriptCode(
                        "preview", Optional.empty(), Optional.empty(), List.of("VALUE"), List.of())
                    .digest());
    try {
      Path file = Files.writeString(Files.createTempFile("tasuki", ".yml"), yaml);
      var loaded = ConfigurationReader.read(file, new TreeMap<>());
      Files.delete(file);
      return loaded
          .configuration()
          .orElseThrow(() -> new IllegalStateException(loaded.problems().toString()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
