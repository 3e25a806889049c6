package dev.tasuki.activities.script.run;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.values.json.Json;
import java.util.UUID;

/** Derives the names of scripts at their places, as idempotency tokens are derived. */
final class ScriptNames {
  private ScriptNames() {}

  /** What all executions of a step begin with. The step's path includes its loop items. */
  static String prefix(ActionCall call) {
    return "tasuki-" + digits(call.run().firstRunId() + "/" + call.step(), 24) + "-";
  }

  /** A run that was reset uses its numbers again, so the reset is part of the name. */
  static String of(ActionCall call, Execution execution) {
    String name = prefix(call) + call.group() + "-" + execution.number();
    return call.cleared().isEmpty() ? name : name + "-" + digits(call.cleared(), 6);
  }

  /** A probe is never attached to again, since it must see the present. */
  static String ofProbe(ActionCall call) {
    return probePrefix(call) + digits(UUID.randomUUID().toString(), 12);
  }

  static String probePrefix(ActionCall call) {
    return "tasuki-probe-" + digits(prefix(call), 24) + "-";
  }

  static String digits(Object value, int count) {
    String digest = Json.digest(value);
    return digest.substring(digest.length() - count);
  }
}
