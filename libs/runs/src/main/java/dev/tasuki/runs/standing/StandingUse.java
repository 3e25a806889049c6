package dev.tasuki.runs.standing;

import dev.tasuki.values.json.LeavesOutEmpty;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The use of a standing approval by one run and its children.
 *
 * @param number counts the uses of this approval, from 1
 * @param revision of the approval when the run first used it
 * @param runs the ids of the run and of those children that have used it; empty once all have ended
 * @param requests the digests of the approval requests that it has answered
 * @param objects see {@link BoundedChange#objects}
 * @param result how the run has ended, as {@code RunState.shown} says it; empty until then
 */
@LeavesOutEmpty
public record StandingUse(
    int number,
    int revision,
    RootRun run,
    Instant at,
    List<String> runs,
    List<String> requests,
    List<String> objects,
    String result) {
  public boolean open() {
    return !runs.isEmpty();
  }

  public int objectCount() {
    return BoundedChange.count(objects);
  }

  StandingUse with(StandingEvent.Used used) {
    return new StandingUse(
        number,
        revision,
        run,
        at,
        union(runs, List.of(used.by())),
        union(requests, List.of(used.request())),
        union(objects, used.objects()),
        result);
  }

  StandingUse endedAs(String state) {
    return new StandingUse(number, revision, run, at, List.of(), List.of(), List.of(), state);
  }

  private static List<String> union(List<String> known, List<String> more) {
    return Stream.concat(known.stream(), more.stream()).distinct().toList();
  }
}
