package dev.tasuki.diagnosis.rule.workload;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An object was deleted, and a finalizer keeps it. */
public final class FinalizerHolds implements ClusterRule {
  /** These go away by themselves once nothing uses the object. */
  private static final Pattern BUILT_IN =
      Pattern.compile("foregroundDeletion|orphan|.*(kubernetes|k8s)\\.io/.*");

  @Override
  public Stream<Suspect> check(Situation situation) {
    return situation.cluster().snapshot().objects().stream()
        .filter(one ->
            one.namespace().equals(situation.namespace())
                || one.id().equals("Namespace/" + situation.namespace()))
        .filter(one ->
            situation.subject().wide()
                || situation.path().stream()
                    .anyMatch(workload ->
                        workload.resource().equals(one) || workload.pods().contains(new Pod(one))))
        .flatMap(one -> one.deleted().flatMap(at -> check(situation, one, at)).stream());
  }

  private static Optional<Suspect> check(Situation situation, ApiObject object, Instant deleted) {
    List<String> finalizers = ApiFields.texts(object.at("/metadata/finalizers"));
    boolean own = finalizers.stream().allMatch(BUILT_IN.asMatchPredicate());
    if (finalizers.isEmpty()
        || situation.within(own ? Duration.ofMinutes(10) : Duration.ofSeconds(2), deleted)) {
      return Optional.empty();
    }
    Text summary =
        Text.of("diagnosis.finalizer", object, situation.age(deleted), Phrases.some(finalizers));
    return Optional.of(
        new Suspect(CauseKind.FINALIZER, object, summary)
            .because(Text.of("diagnosis.finalizer-why"))
            .advise(
                Text.of(own ? "diagnosis.finalizer-advice" : "diagnosis.finalizer-controller")));
  }
}
