package dev.tasuki.runs.binding;

import dev.tasuki.values.json.LeavesOutEmpty;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Where a call may go, and which files its script may call. The run sends it with the call, and the
 * worker compares it with what it finds.
 *
 * @param parts those that were approved, and those that the changes which it takes back have
 *     reached. A name with two values matches nothing
 * @param complete whether it is also a difference if the call needs a part that is not listed
 * @param accepted the differences that an approver has accepted
 */
@LeavesOutEmpty
public record Binding(List<BoundPart> parts, boolean complete, List<Rebinding> accepted) {
  /** The key under which an attempt's heartbeats and its failure list the parts that it reaches. */
  public static final String REACHED = "tasuki.reached";

  public Binding {
    parts = List.copyOf(parts);
    accepted = List.copyOf(accepted);
  }

  /**
   * Lists what differs among the parts that a call needs.
   *
   * @param present gives today's value of a part; empty if it is gone, so that no call can use it
   */
  public List<Rebinding> differences(
      List<BoundPart> needed, Function<BoundPart, Optional<String>> present) {
    return needed.stream()
        .flatMap(this::boundFor)
        .distinct()
        .flatMap(bound ->
            present
                .apply(bound)
                .filter(now -> !now.equals(bound.value()))
                .map(now -> new Rebinding(bound, now))
                .stream())
        .filter(it -> !accepted.contains(it.onAnyHost()))
        .toList();
  }

  private Stream<BoundPart> boundFor(BoundPart needed) {
    List<BoundPart> bound = parts.stream().filter(needed::overlaps).toList();
    return bound.isEmpty() && complete
        ? Stream.of(needed.withValue(BoundPart.UNREAD))
        : bound.stream();
  }
}
