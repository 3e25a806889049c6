package dev.tasuki.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.ManagedBy;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the cluster and Git add to a cause: who manages its object, and which commit brought it. */
final class CauseContext {
  private static final ManagedBy NOBODY = new ManagedBy("", "", "");

  private final Situation situation;
  private final Cluster cluster;

  /** The origins of the related causes whose fix a controller may revert. */
  private final IdentityHashMap<Suspect, FaultOrigin> origins = new IdentityHashMap<>();

  CauseContext(Situation situation) {
    this.situation = situation;
    this.cluster = situation.cluster();
  }

  void traced(Suspect suspect, FaultOrigin origin) {
    origins.put(suspect, origin);
  }

  FaultOrigin origin(Suspect suspect) {
    return origins.getOrDefault(suspect, FaultOrigin.UNKNOWN);
  }

  /** A reverted fix and the commit come before what the rule has found. */
  List<Text> evidence(Suspect suspect) {
    Stream<Text> added = Stream.of(revert(suspect).orElse(Text.EMPTY), origin(suspect).commit());
    return Stream.concat(added.filter(one -> !one.isEmpty()), suspect.evidence().stream()).toList();
  }

  /**
   * Says so if Tasuki has lately changed the object of this cause, and somebody has put it back.
   */
  Optional<Text> revert(Suspect suspect) {
    Fix fix = suspect.proposal().typed(Text.EMPTY);
    return Stream.of(
            cluster.find(suspect.namespace(), suspect.object()),
            fix.object().isEmpty()
                ? suspect.workload().map(Workload::resource)
                : cluster.find(fix.namespace(), fix.object()))
        .flatMap(Optional::stream)
        .flatMap(object -> Phrases.reverted(situation, object).stream())
        .findFirst();
  }

  ManagedBy manager(Suspect suspect) {
    Fix fix = suspect.proposal().typed(Text.EMPTY);
    return (fix.object().isEmpty()
            ? cluster.find(suspect.namespace(), suspect.object())
            : cluster.find(fix.namespace(), fix.object()))
        .map(object -> object.json().path(ApiObject.MANAGED_BY))
        .filter(JsonNode::isObject)
        .map(by -> Json.convert(by, ManagedBy.class))
        .orElse(NOBODY);
  }

  Text fix(Suspect suspect) {
    if (!origin(suspect).fix().isEmpty()) {
      return origin(suspect).fix();
    }
    ManagedBy by = manager(suspect);
    boolean lasting =
        EnumSet.of(Fix.Action.RESTART, Fix.Action.RERUN, Fix.Action.MANUAL)
            .contains(suspect.proposal().action());
    return by.tool().isEmpty() || lasting
        ? suspect.proposal().text()
        : Text.join(
            " ",
            suspect.proposal().text(),
            by.tool().equals("helm")
                ? Text.of("diagnosis.managed-by-helm", by.name())
                : Text.of("diagnosis.managed-by", controller(by)));
  }

  private static String controller(ManagedBy by) {
    return switch (by.tool()) {
      case "argocd" -> "Argo CD (%s)".formatted(by.name());
      case "flux" -> "Flux (%s)".formatted(by.name());
      default -> by.name();
    };
  }
}
