package dev.tasuki.catalogue.aws.state;

import static dev.tasuki.catalogue.aws.state.AnswerFields.items;
import static dev.tasuki.catalogue.aws.state.AnswerFields.number;
import static dev.tasuki.catalogue.aws.state.AnswerFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a security group allows of one peer: a network, a prefix list or a group. */
record GroupPermission(boolean out, String protocol, long from, long to, String peer)
    implements NetworkRule {
  private static final Set<String> WITH_PORTS = Set.of("tcp", "udp", "icmp", "icmpv6", "58");

  /** Of a group as EC2 or AWS Config gives it. */
  static List<NetworkRule> of(JsonNode group) {
    return Stream.concat(
            items(group, "ipPermissions").flatMap(one -> ofPeers(false, one)),
            items(group, "ipPermissionsEgress").flatMap(one -> ofPeers(true, one)))
        .toList();
  }

  /** AWS Config has {@code ipRanges} as texts, and in newer items {@code ipv4Ranges} too. */
  private static Stream<NetworkRule> ofPeers(boolean out, JsonNode permission) {
    return Stream.of(
            items(permission, "ipv4Ranges").map(one -> text(one, "cidrIp")),
            items(permission, "ipRanges")
                .map(one -> one.isTextual() ? one.asText() : text(one, "cidrIp")),
            items(permission, "ipv6Ranges").map(one -> text(one, "cidrIpv6")),
            items(permission, "prefixListIds").map(one -> text(one, "prefixListId")),
            items(permission, "userIdGroupPairs").map(one -> text(one, "groupId")))
        .flatMap(peers -> peers)
        .distinct()
        .map(peer ->
            new GroupPermission(
                out,
                text(permission, "ipProtocol"),
                number(permission, "fromPort"),
                number(permission, "toPort"),
                peer));
  }

  static NetworkRule parse(String line) {
    List<String> words =
        NetworkRule.words(
            line, "(in|out) \\S+( -?\\d{1,5}){2} \\S+", "in|out PROTOCOL FROM TO PEER");
    return new GroupPermission(
        words.getFirst().equals("out"),
        words.get(1),
        Long.parseLong(words.get(2)),
        Long.parseLong(words.get(3)),
        words.get(4));
  }

  @Override
  public String line() {
    return String.join(
        " ", out ? "out" : "in", protocol, Long.toString(from), Long.toString(to), peer);
  }

  @Override
  public String place() {
    return line();
  }

  @Override
  public Text inWords() {
    return NetworkRule.traffic(out, protocol, from, to, peer);
  }

  @Override
  public PlanRuleFix.Output fix(String group, Optional<NetworkRule> present) {
    Map<String, Object> permission = new TreeMap<>(Map.of("ipProtocol", protocol));
    if (WITH_PORTS.contains(protocol)) {
      permission.putAll(Map.of("fromPort", from, "toPort", to));
    }
    if (peer.startsWith("sg-")) {
      permission.put("userIdGroupPairs", List.of(Map.of("groupId", peer)));
    } else if (peer.startsWith("pl-")) {
      permission.put("prefixListIds", List.of(Map.of("prefixListId", peer)));
    } else if (peer.contains(":")) {
      permission.put("ipv6Ranges", List.of(Map.of("cidrIpv6", peer)));
    } else {
      permission.put("ipRanges", List.of(Map.of("cidrIp", peer)));
    }
    Map<String, Object> request = Map.of("groupId", group, "ipPermissions", List.of(permission));
    return new PlanRuleFix.Output(
        "AuthorizeSecurityGroup" + (out ? "Egress" : "Ingress"), "", request, request);
  }
}
