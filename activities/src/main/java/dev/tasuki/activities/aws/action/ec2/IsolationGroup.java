package dev.tasuki.activities.aws.action.ec2;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsTags;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The security group that isolates one instance in one VPC. It is not shared, since opening it
 * would open all that are in it.
 */
record IsolationGroup(AwsStep step, String instance, String vpc) {
  static final Duration PATIENCE = Duration.ofMinutes(10);

  private static final List<String> DIRECTIONS = List.of("Ingress", "Egress");

  /** Notes the descriptions of the rules that an attempt has added or taken over. */
  private static final String MARKS = "marks";

  private static final String MARK = "Opened briefly by ";

  /** All traffic: where the rules of a group show it, and the rule that allows it. */
  private enum Everywhere {
    IPV4("ipRanges", "cidrIp", "0.0.0.0/0"),
    IPV6("ipv6Ranges", "cidrIpv6", "::/0");

    private final String ranges;
    private final String field;
    private final String all;

    Everywhere(String ranges, String field, String all) {
      this.ranges = ranges;
      this.field = field;
      this.all = all;
    }

    boolean allowedBy(AwsAnswer rule) {
      return rule.text("ipProtocol").equals("-1") && rule.texts(ranges + "." + field).contains(all);
    }

    Map<String, Object> rule(String mark) {
      return Map.of("ipProtocol", "-1", ranges, List.of(Map.of(field, all, "description", mark)));
    }

    /** Leaves out the other sources that EC2 lists in the same rule. */
    Stream<AwsAnswer> rangesIn(AwsAnswer group, String direction) {
      return rules(group, direction).stream()
          .filter(this::allowedBy)
          .flatMap(rule -> rule.items(ranges).stream())
          .filter(range -> range.text(field).equals(all));
    }
  }

  static String name(String instance) {
    return "tasuki-isolation-" + instance;
  }

  static List<IsolationGroup> of(
      AwsStep step, String instance, List<InstanceInterface> interfaces) {
    return interfaces.stream()
        .map(InstanceInterface::vpc)
        .distinct()
        .map(vpc -> new IsolationGroup(step, instance, vpc))
        .toList();
  }

  private Optional<AwsAnswer> find() {
    return step
        .readAll(
            AwsCall.of(
                "ec2",
                "DescribeSecurityGroups",
                AwsTags.filter("group-name", List.of(name(instance)))))
        .items("securityGroups")
        .stream()
        .filter(group -> group.text("vpcId").equals(vpc))
        .findFirst();
  }

  private AwsAnswer await(Predicate<AwsAnswer> wanted) {
    return step.await(name(instance), PATIENCE, () -> find().filter(wanted));
  }

  /** Makes it if it is not there, and returns its id. */
  String create() {
    return find()
        .orElseGet(() -> {
          step.tryChange(
              AwsCall.of(
                  "ec2",
                  "CreateSecurityGroup",
                  Map.of(
                      "groupName",
                      name(instance),
                      "vpcId",
                      vpc,
                      "description",
                      "Isolates " + instance)),
              "InvalidGroup.Duplicate");
          return await(_ -> true);
        })
        .text("groupId");
  }

  /** Allows everything. EC2 does not track such connections, so they end with the rules. */
  void open(boolean ipv6) {
    AwsAnswer group = await(_ -> true);
    step.note(MARKS, Stream.concat(marks(group).stream(), Stream.of(mark())).toList());
    step.opening(
        LeftOpen.Kind.ACCESS, vpc, Text.of("left-open.group", group.text("groupId"), instance));
    for (String direction : DIRECTIONS) {
      send(
          "Authorize",
          direction,
          group,
          lacking(group, direction, ipv6),
          "InvalidPermission.Duplicate");
    }
    // Closing removes the rules that it sees, so it must not read the group as it was before.
    await(
        now -> DIRECTIONS.stream().allMatch(direction -> lacking(now, direction, ipv6).isEmpty()));
  }

  /** Removes rules until the group shows none. */
  void close() {
    await(group -> {
      boolean closed = true;
      for (String direction : DIRECTIONS) {
        List<?> rules = rules(group, direction).stream().map(AwsAnswer::fields).toList();
        send("Revoke", direction, group, rules, "InvalidPermission.NotFound");
        closed &= rules.isEmpty();
      }
      return closed;
    });
    step.closed(vpc);
  }

  /** Removes the rules that allow everything, unless a later attempt has opened the group again. */
  void closeUnfenced() {
    // A read may not show a new rule yet, so one answer without it proves nothing.
    step.confirm(
        name(instance),
        () -> {
          if (revokeOwn()) {
            return false;
          }
          step.pause(Duration.ofSeconds(1));
          return !revokeOwn();
        });
  }

  /** Returns whether there was a rule to revoke. */
  private boolean revokeOwn() {
    Optional<AwsAnswer> group =
        find().filter(it -> step.notes().texts(MARKS).containsAll(marks(it)));
    if (group.isEmpty()) {
      return false;
    }
    List<AwsCall> requests =
        DIRECTIONS.stream()
            .flatMap(direction ->
                request("Revoke", direction, group.get(), openRules(group.get(), direction))
                    .stream())
            .toList();
    List<AwsError> refusals = new ArrayList<>();
    for (AwsCall call : requests) {
      try {
        step.stop(call, "InvalidPermission.NotFound");
      } catch (AwsError e) {
        // The other direction needs another permission, and may still be closed.
        refusals.add(e);
      }
    }
    if (!refusals.isEmpty()) {
      throw refusals.getFirst();
    }
    return !requests.isEmpty();
  }

  private static List<?> openRules(AwsAnswer group, String direction) {
    return Stream.of(Everywhere.values())
        .flatMap(family ->
            family
                .rangesIn(group, direction)
                .map(range -> Map.of("ipProtocol", "-1", family.ranges, List.of(range.fields()))))
        .toList();
  }

  private String mark() {
    return MARK + step.call().token() + "." + step.call().attempt();
  }

  private static List<String> marks(AwsAnswer group) {
    return Stream.of(Everywhere.values())
        .flatMap(
            family -> DIRECTIONS.stream().flatMap(direction -> family.rangesIn(group, direction)))
        .map(range -> range.text("description"))
        .filter(description -> description.startsWith(MARK))
        .distinct()
        .toList();
  }

  /** While something else is in it, such as a detached interface, it stays, without rules. */
  void delete() {
    find()
        .ifPresent(group -> {
          close();
          step.tryChange(
              AwsCall.of("ec2", "DeleteSecurityGroup", Map.of("groupId", group.text("groupId"))),
              "DependencyViolation",
              "InvalidGroup.NotFound");
        });
  }

  private static List<AwsAnswer> rules(AwsAnswer group, String direction) {
    return group.items(direction.equals("Ingress") ? "ipPermissions" : "ipPermissionsEgress");
  }

  private List<Map<String, Object>> lacking(AwsAnswer group, String direction, boolean ipv6) {
    return Stream.of(Everywhere.values())
        .filter(family -> ipv6 || family == Everywhere.IPV4)
        .filter(family -> rules(group, direction).stream().noneMatch(family::allowedBy))
        .map(family -> family.rule(mark()))
        .toList();
  }

  private void send(
      String verb, String direction, AwsAnswer group, List<?> rules, String doneAlready) {
    request(verb, direction, group, rules).ifPresent(call -> step.tryChange(call, doneAlready));
  }

  private static Optional<AwsCall> request(
      String verb, String direction, AwsAnswer group, List<?> rules) {
    return rules.isEmpty()
        ? Optional.empty()
        : Optional.of(
            AwsCall.of(
                "ec2",
                verb + "SecurityGroup" + direction,
                Map.of("groupId", group.text("groupId"), "ipPermissions", rules)));
  }
}
