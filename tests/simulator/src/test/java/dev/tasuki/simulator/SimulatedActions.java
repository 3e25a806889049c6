package dev.tasuki.simulator;

import com.google.common.collect.Maps;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.declared.UndoLinks;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.values.type.ValueType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The contracts of the simulated targets. {@code store.*} stands for shipped actions, and {@code
 * plugin.*} for a team's own. Each has a change of every repeat class, and an undo that needs its
 * receipt.
 */
final class SimulatedActions {
  static final SortedMap<String, DeclaredAction> ALL = declare();
  static final Catalogue CATALOGUE = catalogue();

  private SimulatedActions() {}

  static boolean changes(String action) {
    DeclaredAction declared = ALL.get(action);
    return declared == null
        ? action.equals(RunScript.NAME) || action.equals("people.task")
        : declared.risk().changes();
  }

  static boolean hasLog(String action) {
    return action.startsWith("store.") && ALL.containsKey(action);
  }

  static Repeat repeat(String action) {
    return CATALOGUE.find(action).orElseThrow().repeat();
  }

  private static Catalogue catalogue() {
    Catalogue catalogue = StandardCatalogue.get();
    for (DeclaredAction action : ALL.values()) {
      catalogue = catalogue.with(action.contract());
    }
    return catalogue;
  }

  private static SortedMap<String, DeclaredAction> declare() {
    List<DeclaredAction> all = new ArrayList<>();
    for (String system : List.of("store.", "plugin.")) {
      for (Repeat repeat : List.of(Repeat.SAFE, Repeat.TOKEN, Repeat.PROBE, Repeat.ASK)) {
        String name = system + repeat.name().toLowerCase(Locale.ROOT);
        // No shipped undo takes an output.
        String taken = system.equals("plugin.") ? "receipt" : "value";
        DeclaredAction undo = action(name + "-back", Risk.REVERSIBLE, repeat, "host", taken);
        all.add(undo);
        all.add(UndoLinks.link(action(name, Risk.REVERSIBLE, repeat, "host", "value"), undo));
      }
    }
    all.add(action("store.get", Risk.READ, Repeat.SAFE, "host"));
    all.add(action("store.find", Risk.READ, Repeat.SAFE, "host", "value"));
    return new TreeMap<>(Maps.uniqueIndex(all, DeclaredAction::name));
  }

  private static DeclaredAction action(String name, Risk risk, Repeat repeat, String... inputs) {
    Timing timing =
        risk.changes() ? Timing.ofChange(Duration.ofSeconds(3), Duration.ZERO) : Timing.ofRead();
    List<ContractSchema.Input> outputs =
        new ArrayList<>(
            risk.changes()
                ? outputsOfChange(name)
                : List.of(text("text"), DeclaredAction.field("ready", new ValueType.Bool())));
    if (name.startsWith("store.")) {
      outputs.add(DeclaredAction.field("log", new ValueType.Maybe(new ValueType.Text())));
    }
    return new DeclaredAction(
        name,
        "Works on a simulated target.",
        name.startsWith("store.") ? TargetKind.CLUSTER : TargetKind.NONE,
        risk,
        repeat,
        repeat == Repeat.TOKEN ? timing.remembering(Targets.TOKEN_LIFE) : timing,
        new Inverse.Unknown(),
        List.of(),
        risk.changes() ? List.of("version") : List.of(),
        List.of(),
        Stream.of(inputs).map(SimulatedActions::text).toList(),
        outputs,
        name.startsWith("store.")
            ? new ActionOrigin.Bundled(risk.changes() ? "store.Change" : "store.Read")
            : new ActionOrigin.PluginJar(Path.of("plugin.jar"), "sha256:0", "Change"));
  }

  /** Whether the change can report a failure in its output. */
  static boolean hasFlag(String action) {
    return action.matches("store\\.(token|probe|safe)(-back)?");
  }

  private static List<ContractSchema.Input> outputsOfChange(String name) {
    return hasFlag(name)
        ? List.of(text("receipt"), DeclaredAction.field("ok", new ValueType.Bool()))
        : List.of(text("receipt"));
  }

  private static ContractSchema.Input text(String name) {
    return DeclaredAction.field(name, new ValueType.Text());
  }
}
