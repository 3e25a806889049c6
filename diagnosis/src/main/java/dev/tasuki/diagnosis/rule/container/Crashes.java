package dev.tasuki.diagnosis.rule.container;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * The container ends for no reason that the kubelet knows: the release's fault, or the program's.
 */
public final class Crashes implements PodRule {
  @Override
  public Optional<Suspect> check(Failure failure) {
    Container container = failure.container();
    if (container.end().isEmpty() || failure.workload().isJob()) {
      return Optional.empty();
    }
    String state = container.waiting().isEmpty() ? "" : container.waiting() + ", ";
    Text crashes =
        Text.of(
            "diagnosis.crashes", failure.where(), state, failure.exitCode(), container.restarts());
    Suspect suspect =
        failure
            .suspect(
                failure.release(Failure.ANY_FIELD).isPresent()
                    ? CauseKind.RELEASE
                    : CauseKind.CRASH,
                crashes)
            .because(
                failure.endMessage().isEmpty()
                    ? failure.log()
                    : Text.of("diagnosis.kubelet", Phrases.quoted(failure.endMessage())));
    // A new pod helps only against what the old one has left in its own volumes, or against chance.
    if (container.init() || failure.workload().resource().is("Pod")) {
      suspect.advise(Text.of("diagnosis.crash-advice"));
    } else {
      suspect.fix(
          ProposedFix.restart(failure.workload(), failure.situation().failing(failure.workload())));
    }
    return Optional.of(failure.orRelease(suspect, Failure.ANY_FIELD));
  }
}
