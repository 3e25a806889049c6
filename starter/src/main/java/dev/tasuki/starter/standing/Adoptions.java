package dev.tasuki.starter.standing;

import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import io.micronaut.scheduling.annotation.Scheduled;
import io.temporal.client.WorkflowClient;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Binds the standing approvals that release 0.6.0 has stored to the places and files of today. */
@Singleton
final class Adoptions {
  private static final Logger LOG = LoggerFactory.getLogger(Adoptions.class);

  private final StandingApprovals approvals;
  private final WorkerSurvey survey;
  private final Clock clock;
  private volatile boolean done;

  Adoptions(StandingApprovals approvals, WorkflowClient client, Signer signer, Clock clock) {
    this.approvals = approvals;
    this.survey = new WorkerSurvey(client, signer, clock);
    this.clock = clock;
  }

  /** It needs a worker, which may start later than the starter. */
  @Scheduled(initialDelay = "5s", fixedDelay = "15s")
  void adoptAll() {
    if (done) {
      return;
    }
    try {
      approvals.reconcile().approvals().stream()
          .filter(it -> it.bound().isEmpty() && it.whyOver(clock.instant()).isEmpty())
          .forEach(it -> approvals.adopt(it, steps -> partsOf(steps, it.terms())));
      done = true;
    } catch (RunbookException e) {
      LOG.info("The standing approvals of earlier releases are bound later: {}", e.getMessage());
    }
  }

  private List<BoundPart> partsOf(GatedSteps steps, StandingTerms terms) {
    try {
      WorkerSurvey.checkBindable(steps);
      return survey.of(steps, terms);
    } catch (RunbookException e) {
      if (e.error() != RunbookError.PARAMETER_INVALID) {
        throw e;
      }
      LOG.warn(
          "Runs of {} ask until its standing approval is renewed: {}",
          terms.runbook(),
          e.getMessage());
      return List.of();
    }
  }
}
