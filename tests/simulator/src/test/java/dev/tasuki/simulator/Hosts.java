package dev.tasuki.simulator;

import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ScriptLaunch;
import dev.tasuki.activities.script.ScriptObservation;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.testrunner.simulation.SimulatedClock;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The places of scripts, which keep the contract of {@link ScriptPlace}. */
final class Hosts {
  /** The file that generated scripts call. */
  static final String CALLED = "work.sh";

  static final String UNEDITED = "version 0";

  private final Scene scene;
  private final Map<String, Integer> edits = new TreeMap<>();
  private final Map<String, SortedMap<String, Script>> byAddress = new TreeMap<>();

  /** A reservation, which is unused while it has no state. */
  private final class Script {
    Optional<ScriptState> state = Optional.empty();
    Optional<Effect> effect = Optional.empty();

    /** Tells it from a later reservation of the same name, as a temporary folder or a UID does. */
    final String ticket = scene.click();

    void end(ScriptState how) {
      if (state.equals(Optional.of(new ScriptState.Running()))) {
        state = Optional.of(how);
        effect.ifPresent(it -> {
          it.ended = scene.now();
          scene.observer.scriptEnded(it);
          it.whole = how instanceof ScriptState.Ended ended && ended.exitCode() == 0;
        });
      }
    }

    ScriptState revoke() {
      state = state.or(() -> Optional.of(new ScriptState.NeverBegan()));
      return state.orElseThrow();
    }
  }

  Hosts(Scene scene) {
    this.scene = scene;
  }

  static String identity(int site) {
    return "deploy" + site;
  }

  /** The content of the file that scripts call. */
  String calledFile(String host) {
    return "version " + edits.getOrDefault(host, 0);
  }

  void editCalledFile(String host) {
    edits.merge(host, 1, Integer::sum);
  }

  void reboot(String host) {
    byAddress.forEach((address, scripts) -> {
      if (address.startsWith(host + ":")) {
        scripts.values().forEach(script -> script.end(new ScriptState.Stopped()));
        scripts.clear();
      }
    });
  }

  /** A responder logs in, and ends the scripts of this step. */
  void stopByHand(StepId step) {
    byAddress.values().stream()
        .flatMap(scripts -> scripts.values().stream())
        .filter(script -> script.effect.filter(it -> it.step().equals(step)).isPresent())
        .forEach(script -> script.end(new ScriptState.Stopped()));
  }

  ScriptPlace open(String host, int site) {
    return new Place(host, site);
  }

  private final class Place implements ScriptPlace {
    private final String host;
    private final int site;

    Place(String host, int site) {
      this.host = host;
      this.site = site;
    }

    private SortedMap<String, Script> connect() {
      scene.targets.connect(host);
      return byAddress.computeIfAbsent(host + ":" + site, _ -> new TreeMap<>());
    }

    private Optional<Script> script(Reservation reservation) {
      return Optional.ofNullable(connect().get(reservation.name()))
          .filter(it -> it.ticket.equals(reservation.ticket()));
    }

    @Override
    public PlaceDescription describe() {
      return new PlaceDescription(host + ":" + site, identity(site), Map.of());
    }

    @Override
    public List<String> digests(List<String> paths, Optional<Reservation> reservation) {
      new ApprovalChecks(scene).read(scene.worker.delivery().call());
      connect();
      return paths.stream().map(_ -> calledFile(host)).toList();
    }

    @Override
    public Reservation reserve(String name, Duration timeLimit) {
      new ApprovalChecks(scene).read(scene.worker.delivery().call());
      return new Reservation(name, connect().computeIfAbsent(name, _ -> new Script()).ticket);
    }

    @Override
    public void start(Reservation reservation, ScriptLaunch launch, Runnable fence) {
      SortedMap<String, Script> scripts = connect();
      fence.run();
      Delivery delivery = scene.worker.delivery();
      Effect.Request request =
          scene.request(RunScript.NAME, host, site, launch.variables().getOrDefault("VALUE", ""));
      Supplier<Optional<Script>> unused =
          () ->
              Optional.ofNullable(scripts.get(reservation.name()))
                  .filter(it -> it.state.isEmpty() && it.ticket.equals(reservation.ticket()));
      switch (launch.text().split(" ", 2)[0]) {
        case "change" ->
            scene.targets.send(
                request, () -> unused.get().ifPresent(it -> change(it, request, delivery, launch)));
        case "check" ->
            unused.get().ifPresent(it -> it.state = Optional.of(probe(request, delivery)));
        case "preview" -> unused.get().ifPresent(it -> it.state = Optional.of(preview(request)));
        default ->
            unused
                .get()
                .ifPresent(it -> it.state = Optional.of(new ScriptState.Ended(0, "", false)));
      }
    }

    private void change(
        Script script, Effect.Request request, Delivery delivery, ScriptLaunch launch) {
      Effect effect = scene.targets.record(request, false);
      effect.ended = Instant.MAX;
      script.effect = Optional.of(effect);
      script.state = Optional.of(new ScriptState.Running());
      boolean silent = delivery.has(Fault.FAILS_WITHOUT_OUTPUT);
      ScriptState end =
          new ScriptState.Ended(
              silent || delivery.has(Fault.FAILS_HALFWAY) ? 1 : 0,
              silent ? "" : "receipt=" + effect.receipt,
              false);
      Duration takes =
          delivery.has(Fault.SCRIPT_SLOW)
              ? Duration.ofSeconds(8L * delivery.degree())
              : SimulatedClock.LATENCY;
      scene.clock.after(takes, () -> script.end(end));
      scene.clock.after(launch.timeLimit(), () -> script.end(new ScriptState.Stopped()));
    }

    /** Its summary says how often the change has acted, so that an outdated preview shows. */
    private ScriptState preview(Effect.Request request) {
      StepId step = request.step();
      List<Effect> found =
          scene.targets.of(new StepId(step.run(), step.path().replaceAll("Preview$", ""))).toList();
      boolean done = found.stream().anyMatch(it -> it.whole);
      return new ScriptState.Ended(
          0, "summary=%d\nnothing=%b\ndestroyed=0".formatted(found.size(), done), false);
    }

    /** A probe that may fail, but never states anything wrong. */
    private ScriptState probe(Effect.Request request, Delivery delivery) {
      String point = Delivery.point("", "script.run/probe fails", delivery.input);
      if (scene.choices.at(point, 0.4, List.of(Fault.PROBE_FAILS)).isPresent()) {
        scene.occurred(Fault.PROBE_FAILS, point);
        return new ScriptState.Ended(1, "", false);
      }
      List<Effect> found = scene.targets.like(request).toList();
      return found.size() == 1 && found.getFirst().whole
          ? new ScriptState.Ended(0, "receipt=" + found.getFirst().receipt, false)
          : new ScriptState.Ended(0, found.isEmpty() ? "happened=false" : "happened=partly", false);
    }

    @Override
    public ScriptObservation observe(
        Reservation reservation, long stdout, long stderr, Duration wait) {
      return new ScriptObservation(
          script(reservation)
              .map(Script::revoke)
              .orElseGet(() -> new ScriptState.Lost(Text.literal("The host has no trace of it."))));
    }

    @Override
    public boolean stop(Reservation reservation) {
      script(reservation)
          .filter(it -> it.revoke() instanceof ScriptState.Running)
          .ifPresent(it -> it.end(new ScriptState.Stopped()));
      return true;
    }

    @Override
    public List<Reservation> find(String prefix) {
      return connect().keySet().stream()
          .filter(name -> name.startsWith(prefix))
          .map(name -> reserve(name, Duration.ZERO))
          .toList();
    }

    @Override
    public void cleanUp(Reservation reservation) {
      script(reservation).ifPresent(_ -> connect().remove(reservation.name()));
    }

    @Override
    public void close() {}
  }
}
