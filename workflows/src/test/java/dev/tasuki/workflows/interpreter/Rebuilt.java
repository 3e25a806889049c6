package dev.tasuki.workflows.interpreter;

import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.protocol.SizeLimits;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The machine, rebuilt from its memory's JSON before every event, so that nothing it needs stands
 * outside.
 */
final class Rebuilt {
  private static final Lineage LINEAGE = new Lineage(Optional.empty(), World.BEGIN);

  private final PinnedRunbook runbook;
  private final Signed<StartRecord> start;
  private Interpreter machine;
  SizeLimits limits = SizeLimits.STANDARD;

  Rebuilt(
      PinnedRunbook runbook,
      Person requester,
      Mode mode,
      SortedMap<String, Object> parameters,
      Optional<AlertOrigin> alert,
      Optional<Occasion> occasion) {
    this(
        runbook,
        new Target("prod-a", "cluster", "prod", "eu-west-1", "production", "@sre"),
        requester,
        mode,
        parameters,
        alert,
        occasion);
  }

  Rebuilt(
      PinnedRunbook runbook,
      Target target,
      Person requester,
      Mode mode,
      SortedMap<String, Object> parameters,
      Optional<AlertOrigin> alert,
      Optional<Occasion> occasion) {
    this.runbook = runbook;
    this.start =
        Signed.unsigned(
            new StartRecord(
                World.ID,
                runbook.digest(),
                parameters,
                target,
                requester,
                mode,
                "it is ill",
                alert,
                World.BEGIN,
                Optional.of(World.BUNDLE),
                occasion));
    this.machine =
        new Interpreter(runbook, start, World.RUN, LINEAGE, new RunMemory(), World.BEGIN);
  }

  /** As it is until the next event. */
  Interpreter now() {
    return machine;
  }

  List<RunOrder> handle(Event event, Instant now) {
    // One that rests is in its last moments: it knows that, and its memory does not.
    if (!machine.resting()) {
      RunMemory memory = Json.read(Json.write(machine.memory()), RunMemory.class);
      machine = new Interpreter(runbook, start, World.RUN, LINEAGE, memory, now, limits);
    }
    return machine.handle(event, now);
  }
}
