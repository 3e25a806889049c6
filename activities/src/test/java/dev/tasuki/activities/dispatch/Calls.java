package dev.tasuki.activities.dispatch;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Calls for tests: cluster {@code prod-a} in account {@code shop}. */
public final class Calls {
  public static final Target CLUSTER =
      new Target("prod-a", "cluster", "shop", "eu-west-1", "production", "");

  /** The run that was never reset began with this id. */
  public static final String RUN_ID = "run-1";

  private Calls() {}

  public static ActionCall of(SortedMap<String, Object> input) {
    return call(input, Mode.EXECUTE, Optional.empty(), Optional.empty());
  }

  public static ActionCall of(String name, Object value) {
    SortedMap<String, Object> input = new TreeMap<>();
    input.put(name, value);
    return of(input);
  }

  public static ActionCall diagnosing(ActionCall call) {
    return call(call.input(), Mode.DIAGNOSE, call.approvedFacts(), call.hint());
  }

  public static ActionCall approved(ActionCall call, SortedMap<String, Object> facts) {
    return call(call.input(), call.mode(), Optional.of(facts), call.hint());
  }

  public static ActionCall hinted(ActionCall call, SortedMap<String, Object> hint) {
    return call(call.input(), call.mode(), call.approvedFacts(), Optional.of(hint));
  }

  /** The attempt after a lost one. */
  public static ActionCall repeated(ActionCall call) {
    return copy(call, call.attempt() + 1, call.lineage(), call.cleared());
  }

  /** Of a run that began with another run id than it has now, or long ago. */
  public static ActionCall from(ActionCall call, Lineage lineage, List<String> cleared) {
    return copy(call, call.attempt(), lineage, cleared);
  }

  /** The call of a probe after a reset, when the run no longer knows its attempt group. */
  public static ActionCall afterReset(ActionCall call) {
    return with(call, "group", ActionCall.ANY_GROUP);
  }

  public static ActionCall with(ActionCall call, String field, Object value) {
    SortedMap<String, Object> fields = new TreeMap<>(Json.tree(call));
    fields.put(field, value);
    return Json.convert(fields, ActionCall.class);
  }

  private static ActionCall copy(
      ActionCall call, int attempt, Lineage lineage, List<String> cleared) {
    return new ActionCall(
        call.input(),
        call.target(),
        call.run(),
        call.mode(),
        call.step(),
        call.group(),
        attempt,
        call.approvedFacts(),
        call.hint(),
        call.approval(),
        call.risk(),
        lineage,
        cleared);
  }

  private static ActionCall call(
      SortedMap<String, Object> input,
      Mode mode,
      Optional<SortedMap<String, Object>> approved,
      Optional<SortedMap<String, Object>> hint) {
    return new ActionCall(
        input,
        CLUSTER,
        new RunReference("node-replace/prod-a/n1", "run-1", "node-replace"),
        mode,
        "step",
        1,
        1,
        approved,
        hint,
        Optional.empty(),
        Optional.empty(),
        new Lineage(Optional.of(RUN_ID), Instant.EPOCH),
        List.of());
  }
}
