package dev.tasuki.diagnosis.aws;

import dev.tasuki.catalogue.kubernetes.diagnosis.AwsResource;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortText;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the AWS resources that the workloads on the path use, and the errors that name them. */
public final class AwsResources {
  private static final int MOST = 10;
  private static final int ERROR = 200;

  /** Such an error points at the pod's role, though it may not name it. */
  private static final Pattern REFUSED_ROLE =
      Pattern.compile("AccessDenied|AssumeRoleWithWebIdentity|is not authorized to perform");

  private final Situation situation;
  private final Cluster cluster;
  private final Map<String, AwsResource> found = new LinkedHashMap<>();

  private AwsResources(Situation situation) {
    this.situation = situation;
    this.cluster = situation.cluster();
  }

  /** At most ten: first those that errors point at, then the nearest. */
  public static List<AwsResource> of(Situation situation) {
    AwsResources resources = new AwsResources(situation);
    situation.path().forEach(resources::usedBy);
    String asked = situation.cluster().snapshot().asked().of();
    Stream.concat(
            situation.subject().services().stream(),
            situation.cluster().find(situation.namespace(), asked).stream())
        .forEach(
            entry -> resources.add(entry.at("/status/loadBalancer").toString(), entry.id(), ""));
    return resources.found.values().stream()
        .sorted(Comparator.comparing(one -> one.error().isEmpty()))
        .limit(MOST)
        .toList();
  }

  private void usedBy(Workload workload) {
    String user = workload.toString();
    List<ErrorLine> errors = situation.errors(workload).reversed();
    errors.forEach(error -> add(error.text(), user, error.text()));
    for (Call call : situation.calls(workload)) {
      String error = call.fails() ? call.errors().getLast().text() : "";
      add(call.address().host(), user, error);
      call.service().ifPresent(service -> add(service.text("/spec/externalName"), user, error));
    }
    PodSetting.variables(cluster, workload).forEach(setting -> add(setting.value(), user, ""));
    String refusal =
        errors.stream()
            .map(ErrorLine::text)
            .filter(REFUSED_ROLE.asPredicate())
            .findFirst()
            .orElse("");
    for (Pod pod : workload.live()) {
      // EKS copies the role of the service account into each pod.
      pod.resource().at("/spec/containers").findParents("value").stream()
          .filter(variable -> variable.path("name").asText().equals("AWS_ROLE_ARN"))
          .forEach(variable -> add(variable.path("value").asText(), user, refusal));
      cluster.find("Node", "", pod.node()).ifPresent(this::instance);
      volumes(pod, user);
    }
  }

  private void instance(ApiObject node) {
    boolean down = node.condition("Ready", "True").isEmpty();
    add(node.text("/spec/providerID"), node.id(), down ? node.id() + ": NotReady" : "");
  }

  private void volumes(Pod pod, String user) {
    if (!pod.ready()) {
      cluster
          .events(pod.resource())
          .filter(event -> event.is("FailedAttachVolume") || event.is("FailedMount"))
          .forEach(event -> add(event.message(), user, event.message()));
    }
    cluster
        .volumes(pod.resource())
        .forEach(volume -> add(volume.text("/spec/csi/volumeHandle"), user, ""));
  }

  private void add(String text, String user, String error) {
    AwsNames.in(text, user, ShortText.of(error, ERROR))
        .forEach(one ->
            found.merge(
                one.type() + "/" + one.id(),
                one,
                (first, next) ->
                    first.error().isEmpty() && !next.error().isEmpty() ? next : first));
  }
}
