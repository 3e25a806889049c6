package dev.tasuki.activities.aws.action.path;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Applies the rules of both ends to one connection, in the order in which its packets meet them.
 */
final class PathRules {
  /** Linux takes the port of a client from this range. */
  private static final int[] CLIENT_PORTS = IntStream.rangeClosed(32_768, 60_999).toArray();

  private static final long DEFAULT_ENTRY = 32_767;
  private static final List<String> NEXT_HOPS =
      List.of(
          "gatewayId",
          "natGatewayId",
          "transitGatewayId",
          "vpcPeeringConnectionId",
          "networkInterfaceId",
          "localGatewayId",
          "carrierGatewayId",
          "coreNetworkArn");

  private final VpcReads reads;
  private final Set<String> protocols;
  private final int port;
  private final String service;
  private final List<Obstacle> obstacles = new ArrayList<>();
  private final Set<Text> unchecked = new LinkedHashSet<>();

  record Obstacle(List<String> resources, Text why) {}

  record Verdict(List<Obstacle> obstacles, List<Text> unchecked) {}

  PathRules(VpcReads reads, String protocol, int port) {
    this.reads = reads;
    this.protocols = Set.of("-1", protocol, protocol.equals("tcp") ? "6" : "17");
    this.port = port;
    this.service = protocol.toUpperCase(Locale.ROOT) + " " + port;
  }

  Verdict follow(PathEnd from, PathEnd to) {
    checkGroups(from, to, true);
    boolean leavesSubnet = !from.subnet().equals(to.subnet());
    if (leavesSubnet) {
      checkAcl(from, to, true, new int[] {port});
      checkRoute(from, to);
      checkAcl(to, from, false, new int[] {port});
    }
    checkGroups(to, from, false);
    // A security group remembers a connection. An ACL judges its answers anew.
    if (leavesSubnet) {
      checkAcl(to, from, true, CLIENT_PORTS);
      checkRoute(to, from);
      checkAcl(from, to, false, CLIENT_PORTS);
    }
    Stream.of(from, to)
        .filter(end -> !end.isKnown())
        .forEach(end -> unchecked.add(Text.of("vpc-path.outside", end.address())));
    return new Verdict(List.copyOf(obstacles), List.copyOf(unchecked));
  }

  private void checkGroups(PathEnd end, PathEnd peer, boolean outbound) {
    // Pods that share an interface reach each other within their node.
    if (end.groups().isEmpty() || end.networkInterface().equals(peer.networkInterface())) {
      return;
    }
    List<AwsAnswer> rules =
        reads
            .groups(end)
            .items(outbound ? "securityGroups.ipPermissionsEgress" : "securityGroups.ipPermissions")
            .stream()
            .filter(rule -> protocols.contains(rule.text("ipProtocol")))
            .filter(rule ->
                rule.text("ipProtocol").equals("-1")
                    || (rule.number("fromPort") <= port && port <= rule.number("toPort")))
            .toList();
    if (rules.stream().anyMatch(rule -> admits(rule, peer))) {
      return;
    }
    String groups = String.join(", ", end.groups());
    if (!peer.isKnown()
        && rules.stream().anyMatch(rule -> rule.find("userIdGroupPairs").isPresent())) {
      unchecked.add(Text.of("vpc-path.only-groups", groups, service, peer.address()));
    } else {
      obstacles.add(
          new Obstacle(
              end.groups(),
              Text.of(
                  outbound ? "vpc-path.no-egress" : "vpc-path.no-ingress",
                  groups,
                  service,
                  peer.address())));
    }
  }

  private boolean admits(AwsAnswer rule, PathEnd peer) {
    return !Collections.disjoint(rule.texts("userIdGroupPairs.groupId"), peer.groups())
        || VpcReads.holds(
            reads.networks(rule, "ipRanges.cidrIp", "prefixListIds.prefixListId"), peer.address());
  }

  /** A few closed ports among those of clients are usual, and do not explain an outage. */
  private void checkAcl(PathEnd end, PathEnd peer, boolean outbound, int[] ports) {
    if (!end.isKnown()) {
      return;
    }
    AwsAnswer acl = reads.acl(end);
    List<AclRule> rules =
        acl.items("entries").stream()
            .filter(entry ->
                entry.bool("egress") == outbound
                    && protocols.contains(entry.text("protocol"))
                    && VpcReads.holds(entry.texts("cidrBlock"), peer.address()))
            .map(AclRule::of)
            .sorted(Comparator.comparingLong(AclRule::number))
            .toList();
    long[] denials =
        IntStream.of(ports)
            .mapToObj(each ->
                rules.stream()
                    .filter(rule -> rule.from() <= each && each <= rule.to())
                    .findFirst()
                    .orElse(AclRule.DEFAULT))
            .filter(rule -> !rule.allows())
            .mapToLong(AclRule::number)
            .sorted()
            .toArray();
    if (denials.length * 10 > ports.length) {
      long number = denials[denials.length / 2];
      Text traffic = ports.length == 1 ? Text.literal(service) : Text.of("vpc-path.answers");
      String id = acl.text("networkAclId");
      obstacles.add(
          new Obstacle(
              List.of(id),
              Text.of(
                  outbound ? "vpc-path.acl-out" : "vpc-path.acl-in",
                  number == DEFAULT_ENTRY ? "*" : Long.toString(number),
                  id,
                  traffic,
                  peer.address())));
    }
  }

  private record AclRule(long number, boolean allows, long from, long to) {
    static final AclRule DEFAULT = new AclRule(DEFAULT_ENTRY, false, 0, 65_535);

    static AclRule of(AwsAnswer entry) {
      boolean all = entry.text("protocol").equals("-1");
      return new AclRule(
          entry.number("ruleNumber"),
          entry.text("ruleAction").equals("allow"),
          all ? 0 : entry.number("portRange.from"),
          all ? 65_535 : entry.number("portRange.to"));
    }
  }

  private void checkRoute(PathEnd end, PathEnd peer) {
    if (!end.isKnown()) {
      return;
    }
    AwsAnswer table = reads.routeTable(end);
    String id = table.text("routeTableId");
    // The longest prefix wins, and of equal ones a static route.
    NavigableMap<Integer, AwsAnswer> routes = new TreeMap<>();
    for (AwsAnswer route : table.items("routes")) {
      reads.networks(route, "destinationCidrBlock", "destinationPrefixListId").stream()
          .flatMapToInt(cidr -> VpcReads.match(cidr, peer.address()))
          .forEach(length ->
              routes.merge(
                  length,
                  route,
                  (one, other) -> one.text("origin").endsWith("Propagation") ? other : one));
    }
    if (routes.isEmpty()) {
      obstacles.add(new Obstacle(List.of(id), Text.of("vpc-path.no-route", id, peer.address())));
      return;
    }
    AwsAnswer route = routes.lastEntry().getValue();
    String hop = NEXT_HOPS.stream().map(route::text).collect(Collectors.joining());
    if (route.text("state").equals("blackhole")) {
      obstacles.add(
          new Obstacle(List.of(id), Text.of("vpc-path.blackhole", id, peer.address(), hop)));
    } else if (peer.isKnown() && !peer.vpc().equals(end.vpc()) && hop.matches("local|igw-.*")) {
      obstacles.add(
          new Obstacle(
              List.of(id), Text.of("vpc-path.wrong-way", id, peer.address(), hop, peer.vpc())));
    } else if (!hop.equals("local")) {
      unchecked.add(Text.of("vpc-path.beyond", hop));
    }
  }
}
