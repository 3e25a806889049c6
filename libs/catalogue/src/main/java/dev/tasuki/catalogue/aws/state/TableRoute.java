package dev.tasuki.catalogue.aws.state;

import static dev.tasuki.catalogue.aws.state.AnswerFields.items;
import static dev.tasuki.catalogue.aws.state.AnswerFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A route that somebody created. Local and propagated routes come and go by themselves. */
record TableRoute(String destination, String target) implements NetworkRule {
  private static final List<String> DESTINATIONS =
      List.of("destinationCidrBlock", "destinationIpv6CidrBlock", "destinationPrefixListId");
  private static final List<String> TARGETS =
      List.of(
          "gatewayId",
          "natGatewayId",
          "transitGatewayId",
          "vpcPeeringConnectionId",
          "networkInterfaceId",
          "egressOnlyInternetGatewayId",
          "localGatewayId",
          "carrierGatewayId",
          "coreNetworkArn");

  static List<NetworkRule> of(JsonNode table) {
    return items(table, "routes")
        .filter(route -> text(route, "origin").equals("CreateRoute"))
        .<NetworkRule>map(
            route -> new TableRoute(first(route, DESTINATIONS), first(route, TARGETS)))
        .toList();
  }

  private static String first(JsonNode route, List<String> fields) {
    return fields.stream()
        .map(field -> text(route, field))
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }

  static NetworkRule parse(String line) {
    List<String> words = NetworkRule.words(line, "\\S+ \\S+", "DESTINATION TARGET");
    return new TableRoute(words.getFirst(), words.getLast());
  }

  @Override
  public String line() {
    return destination + " " + target;
  }

  @Override
  public String place() {
    return destination;
  }

  @Override
  public Text inWords() {
    return Text.of("aws-state.rule.route", destination, target);
  }

  @Override
  public PlanRuleFix.Output fix(String table, Optional<NetworkRule> present) {
    // A gateway endpoint makes its own route.
    if (destination.startsWith("pl-") && target.startsWith("vpce-")) {
      return new PlanRuleFix.Output(
          "ModifyVpcEndpoint",
          "",
          Map.of("vpcEndpointId", target, "addRouteTableIds", List.of(table)),
          Map.of("vpcEndpointId", target, "removeRouteTableIds", List.of(table)));
    }
    return present.orElse(null) instanceof TableRoute other
        ? new PlanRuleFix.Output("ReplaceRoute", other.line(), whole(table), other.whole(table))
        : new PlanRuleFix.Output(
            "CreateRoute",
            "",
            whole(table),
            Map.of("routeTableId", table, destinationField(), destination));
  }

  private Map<String, Object> whole(String table) {
    return Map.of("routeTableId", table, destinationField(), destination, targetField(), target);
  }

  private String destinationField() {
    if (destination.startsWith("pl-")) {
      return "destinationPrefixListId";
    }
    return destination.contains(":") ? "destinationIpv6CidrBlock" : "destinationCidrBlock";
  }

  /** Answers have an endpoint as {@code gatewayId}, and requests as {@code vpcEndpointId}. */
  private String targetField() {
    return switch (target.split("-", 2)[0]) {
      case "igw", "vgw" -> "gatewayId";
      case "vpce" -> "vpcEndpointId";
      case "nat" -> "natGatewayId";
      case "tgw" -> "transitGatewayId";
      case "pcx" -> "vpcPeeringConnectionId";
      case "eni" -> "networkInterfaceId";
      case "eigw" -> "egressOnlyInternetGatewayId";
      case "lgw" -> "localGatewayId";
      case "cagw" -> "carrierGatewayId";
      default -> "coreNetworkArn";
    };
  }
}
