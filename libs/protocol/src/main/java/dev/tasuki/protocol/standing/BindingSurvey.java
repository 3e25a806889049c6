package dev.tasuki.protocol.standing;

import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.runs.standing.ValueBound;
import dev.tasuki.runs.start.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/**
 * Asks a worker where the gated steps of a runbook would go, and which files they would call.
 *
 * @param hosts the hosts on which a standing approval allows changes
 */
@SignedAs("BindingSurvey")
public record BindingSurvey(
    String runbook, Target target, List<Step> steps, ValueBound hosts, Instant at) {
  public static final String ACTIVITY = "tasuki.binding-survey";
  public static final Duration PATIENCE = Duration.ofMinutes(1);

  /**
   * One step, with the inputs that are written out.
   *
   * @param onEachHost whether it calls files on a host that the run chooses
   */
  public record Step(String action, SortedMap<String, Object> input, boolean onEachHost) {}

  /** The request under the starter's signature. */
  public record Call(Signed<BindingSurvey> request) {}

  /** What the worker has found. */
  public record Found(List<BoundPart> parts) {}
}
