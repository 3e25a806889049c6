package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The workload behind a Service has no replicas. */
public final class ScaledToZero implements ServiceRule {
  private static final Pattern DOWN =
      Pattern.compile("^Scaled down .*?(?:to 0 from (\\d{1,6})|from (\\d{1,6}) to 0)$");

  @Override
  public Optional<Suspect> check(Situation situation, Call call, ApiObject service) {
    List<Workload> backends = situation.backends(call);
    if (backends.isEmpty() || !backends.stream().allMatch(Workload::isScaledToZero)) {
      return Optional.empty();
    }
    Workload workload = backends.getFirst();
    Optional<String> controller = IdleOnPurpose.by(situation, workload);
    if (!call.fails()
        && (workload.intends("idle")
            || controller.filter(_ -> !mayHideErrors(situation, call)).isPresent()
            || idle(situation, workload, service))) {
      return Optional.empty();
    }
    Text summary = Text.of("diagnosis.zero", workload, service);
    Suspect suspect =
        new Suspect(CauseKind.SCALED_TO_ZERO, workload.resource(), summary)
            .in(workload)
            .because(Phrases.scaled(situation, workload));
    if (controller.isPresent()) {
      return Optional.of(
          suspect.advise(Text.of("diagnosis.zero-intended", controller.get(), workload)));
    }
    Optional<Long> before = scaledDown(situation, workload);
    return Optional.of(
        suspect.fix(ProposedFix.scale(workload, before.orElse(1L), before.isPresent())));
  }

  /** Its caller has errors that name no address. */
  private static boolean mayHideErrors(Situation situation, Call call) {
    return call.caller().filter(caller -> !situation.otherErrors(caller).isEmpty()).isPresent();
  }

  /** It was not asked about, and has no part in any request. */
  private static boolean idle(Situation situation, Workload workload, ApiObject service) {
    if (!situation.isOfWholeNamespace() && situation.depth(workload) == 0) {
      return false;
    }

    boolean used =
        !service.text("/spec/type").equals("ClusterIP")
            || situation.services().isRoutedTo(service)
            || situation.calls(workload).stream().anyMatch(call -> call.service().isPresent())
            || situation.calls().stream()
                .anyMatch(call ->
                    call.caller().isPresent() && call.service().equals(Optional.of(service)));
    return !used;
  }

  /** How many replicas it had, if an event says that it was scaled to none. */
  public static Optional<Long> scaledDown(Situation situation, Workload workload) {
    return situation
        .cluster()
        .events(workload.resource())
        .filter(event -> workload.desired() == 0 && situation.recent(event.at()))
        .flatMap(event -> DOWN.matcher(event.message()).results())
        .map(match -> Long.parseLong(match.group(1) == null ? match.group(2) : match.group(1)))
        .findFirst();
  }
}
