package dev.tasuki.starter.alert.source;

import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.sender.PostedJson;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A finding of GuardDuty, in EventBridge's envelope. Repeats and the administrator's copy are the
 * same alert.
 */
final class GuardDutySource implements AlertSource {
  static final String SOURCE = "aws.guardduty";
  private static final String OWNED_BY = "kubernetes.io/cluster/";

  @Override
  public AlertBatch read(AlertDelivery post) {
    return AlertBatch.of(alert(post.json()));
  }

  static AlertBuilder alert(PostedJson event) {
    PostedJson finding = EventBridgeSource.detailOf(SOURCE, event);
    PostedJson resource = finding.at("/resource");
    PostedJson workload = resource.at("/kubernetesDetails/kubernetesWorkloadDetails");
    String account = finding.required("/accountId");
    // An attack sequence has no resource of its own.
    PostedJson sequence = finding.at("/service/detection/sequence");
    Optional<PostedJson> actor = onlyUser(sequence, account);
    Optional<PostedJson> pod =
        sequence.items("/resources").stream()
            .filter(one -> one.text("/data/kubernetesWorkload/type").matches("(?i)pods?"))
            .findFirst();
    Stream<String> own =
        Stream.of(
                "/eksClusterDetails/arn",
                "/instanceDetails/instanceId",
                "/accessKeyDetails/accessKeyId",
                "/s3BucketDetails/0/arn",
                "/rdsDbInstanceDetails/dbInstanceArn",
                "/lambdaDetails/functionArn",
                "/ecsClusterDetails/arn")
            .map(resource::text);
    List<String> resources =
        Stream.concat(own, sequence.items("/resources").stream().map(one -> one.text("/uid")))
            .filter(id -> !id.isEmpty())
            .toList();
    return new AlertBuilder(
            "guardduty",
            finding.required("/type"),
            account + "/" + finding.required("/id"),
            finding.time("/createdAt"))
        .oneEpisode()
        .status(
            finding.text("/service/archived").equals("true")
                ? Alert.Status.IGNORED
                : Alert.Status.FIRING)
        .atAws(account, finding.text("/region"), resources)
        .label("source", SOURCE)
        .label("severity", severity(finding.at("/severity").node().asDouble()).word())
        .label("findingId", finding.text("/id"))
        .label("detectorId", finding.text("/service/detectorId"))
        .label("sample", finding.text("/service/additionalInfo/sample"))
        .label("resourceType", resource.text("/resourceType"))
        .label("accessKeyId", resource.text("/accessKeyDetails/accessKeyId"))
        .label("userName", resource.text("/accessKeyDetails/userName"))
        .label("userType", resource.text("/accessKeyDetails/userType"))
        .label("userName", actor.map(user -> user.text("/name")).orElse(""))
        .label("userType", actor.map(user -> user.text("/type")).orElse(""))
        .label("instanceId", resource.text("/instanceDetails/instanceId"))
        .label("bucket", resource.text("/s3BucketDetails/0/name"))
        .label("cluster", resource.text("/eksClusterDetails/name"))
        .label("cluster", clusterInTags(resource.items("/instanceDetails/tags")))
        .label("namespace", workload.text("/namespace"))
        .label("workload", workload.text("/name"))
        .label("workloadKind", workload.text("/type"))
        .label("pod", workload.text("/type").matches("(?i)pods?") ? workload.text("/name") : "")
        .label(
            "namespace", pod.map(one -> one.text("/data/kubernetesWorkload/namespace")).orElse(""))
        .label("pod", pod.map(one -> one.text("/name")).orElse(""))
        .annotation("summary", finding.text("/title"))
        .annotation("description", finding.text("/description"))
        .detail(finding);
  }

  /** EKS, Karpenter and self-managed groups each tag their instances in their own way. */
  private static String clusterInTags(List<PostedJson> tags) {
    return tags.stream()
        .map(tag ->
            tag.text("/key").startsWith(OWNED_BY)
                ? tag.text("/key").substring(OWNED_BY.length())
                : tag.text("/key").matches("(aws:)?eks:(eks-)?cluster-name")
                    ? tag.text("/value")
                    : "")
        .filter(name -> !name.isEmpty())
        .distinct()
        .reduce((_, _) -> "")
        .orElse("");
  }

  /**
   * The only user in the sequence. Empty if there are several, or if the user is in another
   * account, since the name could mean a different user here.
   */
  private static Optional<PostedJson> onlyUser(PostedJson sequence, String account) {
    List<PostedJson> users =
        sequence.items("/actors").stream()
            .filter(actor -> actor.has("/user"))
            .map(actor -> actor.at("/user"))
            .toList();
    boolean one =
        users.stream()
                    .map(user -> List.of(user.text("/type"), user.text("/name")))
                    .distinct()
                    .count()
                == 1
            && users.stream()
                .map(user -> user.text("/account/uid"))
                .allMatch(id -> id.isEmpty() || id.equals(account));
    return one ? Optional.of(users.getFirst()) : Optional.empty();
  }

  private static AlertSeverity severity(double score) {
    if (score >= 7) {
      return score >= 9 ? AlertSeverity.CRITICAL : AlertSeverity.HIGH;
    }
    return score >= 4 ? AlertSeverity.MEDIUM : AlertSeverity.LOW;
  }
}
