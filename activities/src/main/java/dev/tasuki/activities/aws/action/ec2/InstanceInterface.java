package dev.tasuki.activities.aws.action.ec2;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsTags;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A network interface of an instance.
 *
 * @param groups its security groups, sorted
 * @param inIsolationGroup whether the instance's isolation group is among them
 * @param saved the groups that its tags name
 */
record InstanceInterface(
    String id,
    String vpc,
    boolean ipv6,
    List<String> groups,
    boolean inIsolationGroup,
    List<String> saved) {
  /** An interface can have 16 groups, and the value of a tag has room for 12. */
  private static final List<String> TAGS =
      List.of("tasuki:groups-before", "tasuki:more-groups-before");

  private static final int IN_A_TAG = 12;

  /** Those that are attached, and the branch interfaces of its pods. */
  static List<InstanceInterface> of(String instance, AwsStep step) {
    List<AwsAnswer> attached = find(step, "attachment.instance-id", List.of(instance));
    if (attached.isEmpty()) {
      throw AwsStep.missing(instance);
    }
    List<String> trunks =
        attached.stream()
            .filter(one -> one.text("interfaceType").equals("trunk"))
            .map(one -> one.text("networkInterfaceId"))
            .toList();
    List<AwsAnswer> branches =
        trunks.isEmpty() ? List.of() : find(step, "tag:vpcresources.k8s.aws/trunk-eni-id", trunks);
    return Stream.concat(attached.stream(), branches.stream())
        .map(one -> read(one, instance))
        .sorted(Comparator.comparing(InstanceInterface::id))
        .toList();
  }

  private static List<AwsAnswer> find(AwsStep step, String filter, List<String> values) {
    return step.readAll(
            AwsCall.of("ec2", "DescribeNetworkInterfaces", AwsTags.filter(filter, values)))
        .items("networkInterfaces");
  }

  private static InstanceInterface read(AwsAnswer one, String instance) {
    Map<String, String> tags = AwsTags.read(one, "tagSet");
    return new InstanceInterface(
        one.text("networkInterfaceId"),
        one.text("vpcId"),
        one.find("ipv6Addresses").isPresent() || one.find("ipv6Prefixes").isPresent(),
        one.texts("groups.groupId").stream().sorted().toList(),
        one.texts("groups.groupName").contains(IsolationGroup.name(instance)),
        TAGS.stream()
            .flatMap(key -> Stream.of(tags.getOrDefault(key, "").split(" ", -1)))
            .filter(group -> !group.isEmpty())
            .toList());
  }

  /** The same before, during and after an isolation or a release. */
  static Map<String, List<String>> usualGroups(List<InstanceInterface> all) {
    Map<String, List<String>> groups = new TreeMap<>();
    all.forEach(one -> groups.put(one.id, one.inIsolationGroup ? one.saved : one.groups));
    return groups;
  }

  boolean isolated() {
    return inIsolationGroup && groups.size() == 1;
  }

  AwsCall moveTo(List<String> others) {
    return AwsCall.of(
        "ec2",
        "ModifyNetworkInterfaceAttribute",
        Map.of("networkInterfaceId", id, "groups", others));
  }

  AwsCall save() {
    int half = Math.min(IN_A_TAG, groups.size());
    Map<String, String> tags =
        Map.of(
            TAGS.getFirst(),
            String.join(" ", groups.subList(0, half)),
            TAGS.getLast(),
            String.join(" ", groups.subList(half, groups.size())));
    return AwsCall.of(
        "ec2", "CreateTags", Map.of("resources", List.of(id), "tags", AwsTags.written(tags)));
  }

  AwsCall forget() {
    return AwsCall.of(
        "ec2",
        "DeleteTags",
        Map.of(
            "resources",
            List.of(id),
            "tags",
            TAGS.stream().map(key -> Map.of("key", key)).toList()));
  }
}
