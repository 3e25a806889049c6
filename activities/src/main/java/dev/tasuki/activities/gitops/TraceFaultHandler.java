package dev.tasuki.activities.gitops;

import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.gitops.compare.Renderings;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.gitops.TraceFault;
import java.time.InstantSource;

/** Tells a runbook the commit behind a fault, and the way to fix it. */
public record TraceFaultHandler(Renderings renderings, InstantSource clock)
    implements ReadingHandler<TraceFault.Input, TraceFault.Output> {
  /**
   * After this many attempts, the trace continues without Git, so that a failing Git server does
   * not block other fixes.
   */
  private static final int ATTEMPTS_WITH_GIT = 2;

  @Override
  public TraceFault.Output read(TraceFault.Input input, Attempt attempt) {
    Tracer tracer = new Tracer(renderings, attempt.call(), clock);
    try {
      return tracer.trace(input, true);
    } catch (SystemFailure e) {
      if (!(e.how() instanceof TargetFailure.Refused)
          && attempt.readAttempt() < ATTEMPTS_WITH_GIT) {
        throw e;
      }
      return tracer.without(input, e);
    }
  }
}
