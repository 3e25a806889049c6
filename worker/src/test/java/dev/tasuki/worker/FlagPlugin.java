package dev.tasuki.worker;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.catalogue.declared.UndoLinks;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.type.ValueType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** The contracts and handlers of a plug-in in any version, and the flags that they change. */
final class FlagPlugin {
  final Map<String, Object> flags = new ConcurrentHashMap<>(Map.of("a", "old-a", "b", "old-b"));

  /** Each write, as {@code VERSION FLAG=VALUE}. */
  final List<String> writes = new CopyOnWriteArrayList<>();

  final List<String> tokens = new CopyOnWriteArrayList<>();

  /** What happens to the next requests, one each, before they reach the flags. */
  final Queue<Runnable> beforeWrite = new ConcurrentLinkedQueue<>();

  final Queue<Runnable> afterWrite = new ConcurrentLinkedQueue<>();

  private final Map<String, Map<String, Object>> answers = new ConcurrentHashMap<>();

  static List<DeclaredAction> version(String version, Risk risk, Repeat repeat) {
    DeclaredAction restore =
        action("flags.restore", "previous", version, Risk.REVERSIBLE, Repeat.SAFE);
    DeclaredAction set = action("flags.set", "value", version, risk, repeat);
    return List.of(risk.changes() ? UndoLinks.link(set, restore) : set, restore);
  }

  private static DeclaredAction action(
      String name, String value, String version, Risk risk, Repeat repeat) {
    Timing timing =
        new Timing(
            Duration.ZERO,
            Duration.ZERO,
            Duration.ofMinutes(2),
            Duration.ofSeconds(9),
            Duration.ofMinutes(10));
    return new DeclaredAction(
        name,
        "Writes a flag.",
        TargetKind.NONE,
        risk,
        repeat,
        repeat == Repeat.TOKEN ? timing.remembering(Duration.ofDays(1)) : timing,
        new Inverse.Unknown(),
        List.of(),
        List.of(),
        List.of(),
        List.of(text("flag"), text(value)),
        List.of(text("previous")),
        new ActionOrigin.PluginJar(Path.of("flags.jar"), version, "Flags"));
  }

  private static ContractSchema.Input text(String name) {
    return DeclaredAction.field(name, new ValueType.Text());
  }

  ActionHandler<?, ?> handler(DeclaredAction action) {
    String version = ((ActionOrigin.PluginJar) action.origin()).digest();
    return new PreparingHandler<DeclaredInput, Object>() {
      @Override
      public ActionContract<DeclaredInput, Object> contract() {
        return action.contract();
      }

      @Override
      public Prepared<Object> prepare(DeclaredInput input, Attempt attempt) {
        String flag = String.valueOf(input.values().get("flag"));
        String value = String.valueOf(input.values().get(action.inputs().getLast().name()));
        // Each version has a fact of its own, which the run cannot have pinned.
        return Prepared.change(
            Map.of("owner-" + version, flags.getOrDefault("owner", "sre")),
            List.of("sets " + flag),
            () -> write(version, flag, value, attempt));
      }

      @Override
      public ProbeAnswer probe(DeclaredInput input, Attempt lost) {
        Map<String, Object> answer = answers.get(lost.call().token());
        return answer == null
            ? new ProbeAnswer.DidNotHappen("no such request")
            : new ProbeAnswer.Happened(new ActionAnswer(new TreeMap<>(answer), true));
      }
    };
  }

  private Object write(String version, String flag, String value, Attempt attempt) {
    attempt.fence();
    tokens.add(attempt.call().token());
    runNext(beforeWrite);
    Object answer =
        answers.computeIfAbsent(
            attempt.call().token(),
            _ -> {
              writes.add(version + " " + flag + "=" + value);
              return Map.of("previous", Masks.over(String.valueOf(flags.put(flag, value))));
            });
    runNext(afterWrite);
    return answer;
  }

  private static void runNext(Queue<Runnable> events) {
    Runnable next = events.poll();
    if (next != null) {
      next.run();
    }
  }
}
