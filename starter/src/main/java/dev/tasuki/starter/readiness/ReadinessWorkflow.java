package dev.tasuki.starter.readiness;

import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.ReadinessReport.Obstacle;
import dev.tasuki.protocol.approval.RightsRequest;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One night: checks one pair of runbook and target after the other, and reports in the morning. */
@WorkflowInterface
public interface ReadinessWorkflow {
  String TYPE = "tasuki-readiness";

  @WorkflowMethod(name = TYPE)
  void run(Night night);

  @QueryMethod(name = "report")
  ReadinessReport report();

  /**
   * How far a night is.
   *
   * @param until no check begins after it
   * @param after key of the last pair that was checked
   */
  record Night(Instant morning, Instant until, String after, ReadinessReport report) {}

  /**
   * One runbook and target pair in a nightly check.
   *
   * @param rights the missing permissions reported by a worker; absent if none responded
   */
  record Turn(Instant night, String key, Optional<RightsRequest.Lacking> rights) {}

  /**
   * The next pair.
   *
   * @param key empty after the last one
   */
  record Next(String key, Optional<RightsRequest.Sent> rights) {}

  /** The result of checking one pair. */
  record Checked(boolean wasRun, List<Obstacle> found) {}

  /** The workflow's activities, which run on the starter. */
  @ActivityInterface
  interface Steps {
    @ActivityMethod(name = "tasuki.readiness.Next")
    Next next(Turn last);

    /** Fails until the run of the pair has got as far as it can. */
    @ActivityMethod(name = "tasuki.readiness.Check")
    Checked check(Turn turn);

    /** Cancels the run of the pair if it is open, and says whether it was. */
    @ActivityMethod(name = "tasuki.readiness.End")
    boolean end(Turn turn);

    /** False for a night that is not the last one. */
    @ActivityMethod(name = "tasuki.readiness.Tell")
    boolean tell(ReadinessReport report);
  }
}
