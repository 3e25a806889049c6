package dev.tasuki.diagnosis.rule.workload;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Address;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.network.IdleOnPurpose;
import dev.tasuki.diagnosis.rule.network.ScaledToZero;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A workload that fetches its own work was scaled to zero. No request fails to show that. */
public final class ConsumerStopped implements ClusterRule {
  private static final Pattern MONITORING = Pattern.compile(".*(metrics|prom|monitor|health).*");

  @Override
  public Stream<Suspect> check(Situation situation) {
    return situation.workloads().stream()
        .filter(one -> one.namespace().equals(situation.namespace()) && one.isScaledToZero())
        .filter(one -> isOfInterest(situation, one) && isAConsumer(situation, one))
        .flatMap(one -> check(situation, one).stream());
  }

  /** An alert about a backlog names the broker. */
  private static boolean isOfInterest(Situation situation, Workload workload) {
    return situation.depth(workload) >= 0
        || situation.calls(workload).stream()
            .flatMap(call -> situation.backends(call).stream())
            .anyMatch(one -> situation.depth(one) == 0);
  }

  /** It takes no requests, and has settings that can name a source of work. */
  private static boolean isAConsumer(Situation situation, Workload workload) {
    boolean serves =
        situation.services().of(workload).stream().anyMatch(ConsumerStopped::takesRequests);
    return !serves
        && (situation.asksAbout(workload)
            || !situation.calls(workload).isEmpty()
            || !PodSetting.sources(workload).isEmpty()
            || workload.containers().stream().anyMatch(one -> one.has("env"))
            || namesAService(situation, workload));
  }

  private static boolean takesRequests(ApiObject service) {
    return service.list("/spec/ports").stream()
        .map(port -> service.name() + " " + port.path("name").asText())
        .anyMatch(MONITORING.asMatchPredicate().negate());
  }

  private static boolean namesAService(Situation situation, Workload workload) {
    return workload.containers().stream()
        .flatMap(one ->
            Stream.of((one.path("command") + " " + one.path("args")).split("[^-a-z0-9]+", -1)))
        .anyMatch(
            word -> situation.cluster().find("Service", workload.namespace(), word).isPresent());
  }

  private static Optional<Suspect> check(Situation situation, Workload workload) {
    Optional<Instant> stopped =
        stopped(situation, workload)
            .filter(at -> situation.recent(at) || situation.asksAbout(workload));
    if (stopped.isEmpty() || isIntended(situation, workload, stopped.get())) {
      return Optional.empty();
    }
    Optional<Long> before = ScaledToZero.scaledDown(situation, workload);
    List<Address> sources = situation.calls(workload).stream().map(Call::address).toList();
    return Optional.of(
        new Suspect(
                CauseKind.SCALED_TO_ZERO,
                workload.resource(),
                Text.of("diagnosis.consumer-zero", workload, situation.age(stopped.get())))
            .reason("consumer")
            .in(workload)
            .because(
                sources.isEmpty()
                    ? Text.EMPTY
                    : Text.of("diagnosis.consumer-sources", Phrases.some(sources)))
            .because(Phrases.scaled(situation, workload))
            .because(Text.of("diagnosis.mark-idle"))
            .fix(ProposedFix.scale(workload, before.orElse(1L), before.isPresent())));
  }

  /** Absent if nothing shows that it had pods. Events last an hour, and its status stays. */
  private static Optional<Instant> stopped(Situation situation, Workload workload) {
    ApiObject object = workload.resource();
    return situation
        .cluster()
        .events(object)
        .filter(event -> event.message().startsWith("Scaled down") || event.is("SuccessfulDelete"))
        .map(ApiEvent::at)
        .findFirst()
        .or(() -> Writes.editOfOnly(object, "spec.replicas").map(Change::at))
        .or(() -> Writes.earlier(object, "/spec/replicas").map(_ -> object.written()));
  }

  private static boolean isIntended(Situation situation, Workload workload, Instant stopped) {
    ApiObject object = workload.resource();
    boolean declared =
        object.json().path(ApiObject.LAST_APPLIED).at("/spec/replicas").asLong(1) == 0;
    return (declared && !situation.asksAbout(workload))
        || !object.owner().isEmpty()
        || object.deleted().isPresent()
        || IdleOnPurpose.by(situation, workload).isPresent()
        || wasStoppedByARun(object, stopped)
        || situation.workloads().stream().anyMatch(other -> replaces(other, workload));
  }

  private static boolean wasStoppedByARun(ApiObject object, Instant stopped) {
    return !object.json().has(ApiObject.REVERTED)
        && object.list("/metadata/managedFields").stream()
            .anyMatch(entry ->
                Writes.writer(entry).equals(Writes.TASUKI)
                    && ApiFields.time(entry.path("time")).plusSeconds(60).isAfter(stopped));
  }

  /** As after a renaming, or a switch from blue to green. */
  private static boolean replaces(Workload other, Workload stopped) {
    return other.namespace().equals(stopped.namespace())
        && other.available() > 0
        && other.programs().equals(stopped.programs())
        && other.agreesWith(stopped, "command", "args", "ports")
        && (listens(stopped) || other.agreesWith(stopped, "env", "envFrom"));
  }

  private static boolean listens(Workload workload) {
    return workload.containers().stream()
        .flatMap(one -> ApiFields.list(one.path("ports")).stream())
        .anyMatch(port -> !MONITORING.matcher(port.path("name").asText()).matches());
  }
}
