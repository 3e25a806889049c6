package dev.tasuki.catalogue.aws.state;

import static dev.tasuki.catalogue.aws.state.AnswerFields.only;
import static dev.tasuki.catalogue.aws.state.AnswerFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.aws.state.ComposedRequest.Call;
import dev.tasuki.catalogue.aws.state.ReadRuleDrift.Input;
import dev.tasuki.catalogue.aws.state.ReadRuleDrift.Output;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Compares the rules that EC2 has with those that AWS Config recorded. */
final class RuleDrift {
  private static final Call PAST = new Call("past", "config", "GetResourceConfigHistory", 1);
  private static final Call GROUP = new Call("group", "ec2", "DescribeSecurityGroups");
  private static final Call ACL = new Call("acl", "ec2", "DescribeNetworkAcls");
  private static final Call TABLE = new Call("table", "ec2", "DescribeRouteTables");
  static final List<ComposedRequest> REQUESTS = List.of(PAST, GROUP, ACL, TABLE);

  private RuleDrift() {}

  /** {@code ids} is the parameter of its read, and {@code list} is the field of the answer. */
  private record Kind(
      String type,
      Call read,
      String ids,
      String list,
      Function<JsonNode, List<NetworkRule>> rules,
      Function<String, NetworkRule> parser) {
    static Kind of(String resource) {
      return switch (resource.substring(0, resource.indexOf('-'))) {
        case "sg" ->
            new Kind(
                "SecurityGroup",
                GROUP,
                "groupIds",
                "securityGroups",
                GroupPermission::of,
                GroupPermission::parse);
        case "acl" ->
            new Kind(
                "NetworkAcl", ACL, "networkAclIds", "networkAcls", AclEntry::of, AclEntry::parse);
        default ->
            new Kind(
                "RouteTable",
                TABLE,
                "routeTableIds",
                "routeTables",
                TableRoute::of,
                TableRoute::parse);
      };
    }
  }

  static Output read(Input input, AwsReads aws) {
    String id = input.resource();
    Kind kind = Kind.of(id);
    Optional<JsonNode> recorded = recorded(kind, input, aws);
    JsonNode found = aws.call(kind.read(), input.region(), Map.of(kind.ids(), List.of(id)));
    List<NetworkRule> present = kind.rules().apply(only(found, kind.list(), id));
    List<NetworkRule> past = recorded.map(kind.rules()).orElse(present);
    List<NetworkRule> lost = without(past, present, input.only());
    List<NetworkRule> added = without(present, past, input.only());
    List<NetworkRule> denials =
        added.stream()
            .filter(rule -> rule instanceof AclEntry entry && entry.denies())
            .filter(rule -> past.stream().noneMatch(old -> old.place().equals(rule.place())))
            .toList();
    return new Output(
        recorded.isPresent(),
        lines(present),
        lines(lost),
        lines(added),
        lines(denials),
        inWords(lost, Text.of("aws-state.rule.none-lost")),
        inWords(added, Text.of("aws-state.rule.none-added")));
  }

  static PlanRuleFix.Output fix(PlanRuleFix.Input input) {
    Function<String, NetworkRule> parser = Kind.of(input.resource()).parser();
    NetworkRule rule = parser.apply(input.rule());
    Optional<String> inItsPlace =
        input.present().stream().filter(line -> line.startsWith(rule.place() + " ")).findFirst();
    return rule.fix(input.resource(), inItsPlace.map(parser));
  }

  /** Empty if AWS Config refuses, or has no item of that time with a configuration. */
  private static Optional<JsonNode> recorded(Kind kind, Input input, AwsReads aws) {
    Map<String, Object> params =
        Map.of(
            "resourceType",
            "AWS::EC2::" + kind.type(),
            "resourceId",
            input.resource(),
            "laterTime",
            input.goodAt());
    JsonNode history;
    try {
      history = aws.call(PAST, input.region(), params);
    } catch (RuntimeException e) {
      var _ = aws.lastingRefusal(e);
      return Optional.empty();
    }
    return Optional.of(text(history, "configurationItems/0/configuration"))
        .filter(json -> json.startsWith("{"))
        .map(json -> Json.read(json, JsonNode.class));
  }

  private static List<NetworkRule> without(
      List<NetworkRule> rules, List<NetworkRule> others, String only) {
    return rules.stream()
        .filter(one -> !others.contains(one) && one.line().contains(only))
        .toList();
  }

  private static List<String> lines(List<NetworkRule> rules) {
    return rules.stream().map(NetworkRule::line).toList();
  }

  private static Text inWords(List<NetworkRule> rules, Text none) {
    return rules.isEmpty()
        ? none
        : Text.join(", ", rules.stream().map(NetworkRule::inWords).toList());
  }
}
