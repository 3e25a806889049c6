package dev.tasuki.diagnosis.rule.workload;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/** A Deployment is paused while it has pods to replace or to create. */
public final class RolloutPaused implements WorkloadRule {
  @Override
  public Optional<Suspect> check(Situation situation, Workload workload) {
    ApiObject object = workload.resource();
    long updated = object.number("/status/updatedReplicas");
    if (!object.at("/spec/paused").asBoolean() || updated >= workload.desired()) {
      return Optional.empty();
    }
    Text summary = Text.of("diagnosis.paused", workload, updated, workload.desired());
    Suspect suspect =
        new Suspect(CauseKind.ROLLOUT_PAUSED, object, summary)
            .in(workload)
            .because(Phrases.edited(situation, object, "spec.paused"));
    String run = object.annotation(Rollout.PAUSED_BY).split(" ", 2)[0];
    return Optional.of(
        run.isEmpty()
            ? suspect.fix(ProposedFix.restore(object, "/spec/paused", MissingNode.getInstance()))
            : suspect.advise(Text.of("diagnosis.paused-by-run", run)));
  }
}
