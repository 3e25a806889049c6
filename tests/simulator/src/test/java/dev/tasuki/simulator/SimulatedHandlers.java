package dev.tasuki.simulator;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.plugin.PluginWithoutJar;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.configuration.plugin.PluginSettings;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Failure;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Probe;
import dev.tasuki.sdk.Refusal;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The code of the {@link SimulatedActions}, written as the manual tells authors to. */
public final class SimulatedHandlers {
  /** The inputs of a plug-in's change or undo. */
  public record Input(String host, Optional<String> value, Optional<String> receipt) {}

  /** Its output. */
  public record Output(String receipt) {}

  private SimulatedHandlers() {}

  static PluginSettings settings(int site) {
    return new PluginSettings(new TreeMap<>(Map.of("site", "" + site)), new TreeMap<>(), List.of());
  }

  static ActionHandler<?, ?> of(DeclaredAction action, Scene scene, int site) {
    if (action.plugin().equals("plugin")) {
      return PluginWithoutJar.handler(
          action, new PluginChange(action.name(), scene, site), Input.class, settings(site));
    }
    return action.risk().changes()
        ? new StoreChange(action.contract(), scene)
        : new StoreRead(action.contract(), scene);
  }

  private static Effect.Request connect(Scene scene, String action, int site) {
    Map<String, Object> input = scene.worker.delivery().call().input();
    String host = String.valueOf(input.get("host"));
    scene.targets.connect(host);
    return scene.request(
        action,
        host,
        site,
        String.valueOf(input.getOrDefault("value", input.getOrDefault("receipt", ""))));
  }

  private record StoreRead(ActionContract<DeclaredInput, Object> contract, Scene scene)
      implements ReadingHandler<DeclaredInput, Object> {
    @Override
    public Object read(DeclaredInput input, Attempt attempt) {
      Delivery delivery = scene.worker.delivery();
      new ApprovalChecks(scene).read(delivery.call());
      List<Effect> found = scene.targets.like(connect(scene, contract.name(), 0)).toList();
      if (delivery.has(Fault.REQUEST_LOST)) {
        throw Targets.error(RunbookError.TARGET_TRANSIENT);
      }
      if (delivery.has(Fault.REFUSED) || found.stream().anyMatch(it -> !it.whole)) {
        throw Targets.error(RunbookError.TARGET_DENIED);
      }
      boolean ready =
          contract.name().equals("store.find") ? !found.isEmpty() : !delivery.has(Fault.NOT_READY);
      return delivery.withLog(Map.of("text", "v" + scene.targets.version, "ready", ready));
    }
  }

  /** Its probe looks for the step's token. */
  private record StoreChange(ActionContract<DeclaredInput, Object> contract, Scene scene)
      implements PreparingHandler<DeclaredInput, Object> {
    @Override
    public Prepared<Object> prepare(DeclaredInput input, Attempt attempt) {
      Effect.Request request = connect(scene, contract.name(), 0);
      return Prepared.change(
          Map.of("version", scene.targets.version),
          List.of("It changes."),
          () -> {
            attempt.fence();
            Delivery delivery = scene.worker.delivery();
            if (delivery.has(Fault.PAUSED_MIDWAY)) {
              scene.targets.send(request, () -> scene.targets.apply(request, false));
              scene.switches.pauseMidway(
                  attempt.call().target().name(), Interruptions.length(delivery.degree()));
              attempt.fence();
            }
            if (SimulatedActions.hasFlag(contract.name())
                && delivery.has(Fault.FAILS_HALFWAY)
                && delivery.degree() % 2 == 0) {
              Effect effect = scene.targets.answerTo(request);
              return output(effect.receipt, effect.whole);
            }
            return delivery.withLog(output(scene.targets.change(request), true));
          });
    }

    @Override
    public Look values(DeclaredInput input, Attempt attempt) {
      if (scene.worker.delivery().has(Fault.REFUSED)) {
        throw Targets.error(RunbookError.TARGET_DENIED);
      }
      return PreparingHandler.super.values(input, attempt);
    }

    private Map<String, Object> output(String receipt, boolean ok) {
      return SimulatedActions.hasFlag(contract.name())
          ? Map.of("receipt", receipt, "ok", ok)
          : Map.of("receipt", receipt);
    }

    @Override
    public ProbeAnswer probe(DeclaredInput input, Attempt lost) {
      List<Effect> found =
          scene
              .targets
              .like(connect(scene, contract.name(), 0))
              .filter(it -> lost.call().made(it.request.token()))
              .toList();
      if (found.isEmpty()) {
        return new ProbeAnswer.DidNotHappen("The target has no such token.");
      }
      return found.size() == 1 && found.getFirst().whole
          ? new ProbeAnswer.Happened(
              new ActionAnswer(Json.tree(output(found.getFirst().receipt, true)), true))
          : new ProbeAnswer.CannotTell("The target is in between.");
    }
  }

  /** Its probe looks at the target's state. */
  private record PluginChange(String action, Scene scene, int site)
      implements Change<Input, Output> {
    @Override
    public Preview preview(Input input, Context context) {
      Effect.Request request = connect(scene, action, site);
      boolean touched =
          scene.targets.like(request).anyMatch(it -> it.request.token().equals(request.token()));
      return Preview.of("It changes.")
          .fact("version", scene.targets.version)
          .fact("touched", touched);
    }

    @Override
    public Output apply(Input input, Context context) {
      try {
        String receipt = scene.targets.change(connect(scene, action, site));
        // As a previous value would be, the output is wrong if "before" already shows the change.
        boolean stale =
            SimulatedActions.repeat(action) == Repeat.SAFE
                && context.before().get("touched").asBoolean()
                && !scene.wasSetBack();
        return new Output(stale ? "stale" : receipt);
      } catch (RunbookException e) {
        throw switch (e.error().category()) {
          case DENIED, THROTTLED, CONFLICT ->
              new Refusal(Failure.Kind.valueOf(e.error().category().name()), "It was refused.");
          default -> e;
        };
      }
    }

    @Override
    public Probe<Output> probe(Input input, Context context) {
      List<Effect> found = scene.targets.like(connect(scene, action, site)).toList();
      if (found.isEmpty()) {
        return Probe.didNotHappen();
      }
      return found.size() == 1 && found.getFirst().whole
          ? Probe.happened(new Output(found.getFirst().receipt))
          : Probe.cannotTell("The target is in between.");
    }
  }
}
