package dev.tasuki.diagnosis.rule.admission;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.WorkedWithout;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests and limits that a quota demands, and that the pods of a workload do not declare.
 *
 * @param names as the quota has them, such as {@code limits.cpu}
 * @param containers those that lack any of them
 */
record DemandedResources(Workload workload, List<String> names, List<String> containers) {
  /** Such as {@code must specify limits.cpu for: api,proxy; limits.memory for: api}. */
  private static final Pattern DEMAND =
      Pattern.compile("(?:must specify |; )([-\\w./]+) for: ([-a-z0-9,]+)");

  static Optional<DemandedResources> of(Workload workload, String refusal) {
    List<String> names = DEMAND.matcher(refusal).results().map(one -> one.group(1)).toList();
    List<String> containers =
        DEMAND
            .matcher(refusal)
            .results()
            .flatMap(one -> Stream.of(one.group(2).split(",", -1)))
            .distinct()
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(new DemandedResources(workload, names, containers));
  }

  ProposedFix fix(Situation situation, ApiObject quota) {
    Optional<ProposedFix> fix =
        new WorkedWithout(situation, quota.created()).isShownFor(workload)
            ? removeFrom(quota).map(removal -> removal.thenRestart(workload))
            : setLimits(quota);
    return fix.orElseGet(() -> ProposedFix.manual(advice(quota)));
  }

  private Optional<ProposedFix> removeFrom(ApiObject quota) {
    if (names.size() == 1) {
      return Optional.of(
          ProposedFix.restore(
              quota, "/spec/hard" + ApiFields.step(names.getFirst()), MissingNode.getInstance()));
    }
    Map<String, String> hard = ApiFields.map(quota.at("/spec/hard"));
    names.forEach(hard::remove);
    return ProposedFix.suggest(
        quota,
        "/spec/hard",
        Json.mapper().valueToTree(hard),
        Text.of("fix-title.remove", String.join(", ", names), quota),
        Text.of("diagnosis.fix-remove", String.join(", ", names), quota));
  }

  /**
   * Suggests twice the request, or what the quota has room for. Without a request, nothing says
   * what the container needs.
   */
  private Optional<ProposedFix> setLimits(ApiObject quota) {
    ApiObject object = workload.resource();
    Optional<String> resources = resourcesField();
    if (resources.isEmpty() || !(object.is("Deployment") || object.is("StatefulSet"))) {
      return Optional.empty();
    }
    Map<String, String> limits = ApiFields.map(object.at(resources.get() + "/limits"));
    List<String> shown = new ArrayList<>();
    for (String name : names) {
      String resource = name.substring(name.indexOf('.') + 1);
      double request =
          ApiFields.quantity(object.text(resources.get() + "/requests" + ApiFields.step(resource)));
      String limit =
          roundedDown(
              name, Math.min(2 * request, roomPerPod(quota, name) - declaredLimits(resource)));
      if (!name.startsWith("limits.") || request == 0 || ApiFields.quantity(limit) < request) {
        return Optional.empty();
      }
      limits.put(resource, limit);
      shown.add(name + "=" + limit);
    }
    return ProposedFix.suggest(
        object,
        resources.get() + "/limits",
        Json.mapper().valueToTree(limits),
        Text.of("fix-title.set", String.join(", ", names), workload),
        Text.of(
            "diagnosis.fix-declare", String.join(", ", shown), containers.getFirst(), workload));
  }

  /**
   * Absent for several containers, since a fix sets one field, and for a container that a webhook
   * injects.
   */
  private Optional<String> resourcesField() {
    for (String list :
        List.of("/spec/template/spec/containers", "/spec/template/spec/initContainers")) {
      int index = ApiFields.names(workload.resource().at(list)).indexOf(containers.getFirst());
      if (index >= 0 && containers.size() == 1) {
        return Optional.of(list + "/" + index + "/resources");
      }
    }
    return Optional.empty();
  }

  private double declaredLimits(String resource) {
    return workload.containers().stream()
        .mapToDouble(one -> ApiFields.quantity(one.at("/resources/limits").path(resource).asText()))
        .sum();
  }

  /** It counts one more pod, so that a rollout has room too. */
  private double roomPerPod(ApiObject quota, String name) {
    return FullQuota.left(quota, name) / (workload.desired() + 1);
  }

  private Text advice(ApiObject quota) {
    String room =
        names.stream()
            .map(name -> name + "=" + roundedDown(name, roomPerPod(quota, name)))
            .collect(Collectors.joining(", "));
    return Text.of(
        "diagnosis.quota-declare",
        String.join(", ", names),
        workload,
        Phrases.some(containers),
        room);
  }

  private static String roundedDown(String name, double amount) {
    long millionths =
        Math.round(Math.max(0, name.endsWith("cpu") ? amount : amount / (1 << 20)) * 1e6);
    return name.endsWith("cpu") ? millionths / 1000 + "m" : millionths / 1_000_000 + "Mi";
  }
}
