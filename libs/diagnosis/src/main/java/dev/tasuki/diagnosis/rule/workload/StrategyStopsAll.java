package dev.tasuki.diagnosis.rule.workload;

import static dev.tasuki.diagnosis.change.TemplateFields.ANY;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.stream.Stream;

/** A rolling update was allowed to stop every pod before a new one was Ready. */
public final class StrategyStopsAll implements ClusterRule {
  private static final String FIELD = "/spec/strategy/rollingUpdate";

  @Override
  public Stream<Suspect> check(Situation situation) {
    return situation.examined().stream()
        .filter(one -> one.lacksPods() && one.available() == 0 && stopsAll(one))
        .filter(
            one -> Failure.of(situation, one).flatMap(failure -> failure.release(ANY)).isPresent())
        .map(one -> suspect(situation, one));
  }

  private static Suspect suspect(Situation situation, Workload workload) {
    ApiObject object = workload.resource();
    Text summary = Text.of("diagnosis.strategy", workload, object.text(FIELD + "/maxUnavailable"));
    JsonNode defaults =
        Json.mapper().createObjectNode().put("maxSurge", "25%").put("maxUnavailable", "25%");
    return new Suspect(CauseKind.ROLLOUT_STRATEGY, object, summary)
        .in(workload)
        .because(Phrases.edited(situation, object, "spec.strategy"))
        .fix(ProposedFix.restore(object, FIELD, defaults));
  }

  private static boolean stopsAll(Workload workload) {
    String most = workload.resource().text(FIELD + "/maxUnavailable");
    return most.equals("100%") || ApiFields.quantity(most) >= workload.desired();
  }
}
