package dev.tasuki.activities.script.run;

import dev.tasuki.activities.script.Reservation;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;

/**
 * What a run records of a reservation.
 *
 * @param place as it was described then
 * @param settings the digest of the runner's settings that say where to look for the script
 */
record ScriptHandle(Reservation reservation, String place, String settings) {
  Execution.Reserved write() {
    return new Execution.Reserved(Json.write(this));
  }

  /** Refuses the reservation of another step or run, whose output this one may not read. */
  static ScriptHandle of(ActionCall call) {
    return call.execution()
        .flatMap(Execution::reservation)
        .map(reserved -> Json.read(reserved.handle(), ScriptHandle.class))
        .filter(handle -> handle.reservation().name().startsWith(ScriptNames.prefix(call)))
        .orElseThrow(() -> missing(call));
  }

  static RunbookException missing(ActionCall call) {
    return new RunbookException(
        RunbookError.RUN_UNPROVEN, Text.of("execution.not-reserved", call.step()));
  }
}
