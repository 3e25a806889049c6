package dev.tasuki.catalogue.aws.state;

import static dev.tasuki.catalogue.aws.state.AnswerFields.isTrue;
import static dev.tasuki.catalogue.aws.state.AnswerFields.items;
import static dev.tasuki.catalogue.aws.state.AnswerFields.number;
import static dev.tasuki.catalogue.aws.state.AnswerFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An entry of a network ACL.
 *
 * @param from and {@code to}: ports, or of ICMP the type and the code
 */
record AclEntry(
    boolean out,
    long ruleNumber,
    String action,
    String protocol,
    long from,
    long to,
    String network)
    implements NetworkRule {
  /** From this number on, the entries are AWS's own, which deny the rest. */
  private static final int FIXED = 32_767;

  static List<NetworkRule> of(JsonNode acl) {
    return items(acl, "entries")
        .filter(entry -> number(entry, "ruleNumber") < FIXED)
        .<NetworkRule>map(entry ->
            new AclEntry(
                isTrue(entry, "egress"),
                number(entry, "ruleNumber"),
                text(entry, "ruleAction"),
                text(entry, "protocol"),
                number(entry, "portRange/from") + number(entry, "icmpTypeCode/type"),
                number(entry, "portRange/to") + number(entry, "icmpTypeCode/code"),
                text(entry, "cidrBlock") + text(entry, "ipv6CidrBlock")))
        .toList();
  }

  static NetworkRule parse(String line) {
    List<String> words =
        NetworkRule.words(
            line,
            "(in|out) \\d{1,5} (allow|deny) \\S+( -?\\d{1,5}){2} \\S+",
            "in|out NUMBER allow|deny PROTOCOL FROM TO NETWORK");
    return new AclEntry(
        words.getFirst().equals("out"),
        Long.parseLong(words.get(1)),
        words.get(2),
        words.get(3),
        Long.parseLong(words.get(4)),
        Long.parseLong(words.get(5)),
        words.get(6));
  }

  boolean denies() {
    return action.equals("deny");
  }

  @Override
  public String line() {
    return String.join(
        " ", place(), action, protocol, Long.toString(from), Long.toString(to), network);
  }

  @Override
  public String place() {
    return String.join(" ", out ? "out" : "in", Long.toString(ruleNumber));
  }

  @Override
  public Text inWords() {
    Text traffic = NetworkRule.traffic(out, protocol, from, to, network);
    return denies()
        ? Text.of("aws-state.rule.deny", traffic, ruleNumber)
        : Text.of("aws-state.rule.allow", traffic, ruleNumber);
  }

  /** An entry that the ACL has is removed. */
  @Override
  public PlanRuleFix.Output fix(String acl, Optional<NetworkRule> present) {
    if (!(present.orElse(null) instanceof AclEntry other)) {
      return new PlanRuleFix.Output("CreateNetworkAclEntry", "", whole(acl), named(acl));
    }
    return equals(other)
        ? new PlanRuleFix.Output("DeleteNetworkAclEntry", "", named(acl), whole(acl))
        : new PlanRuleFix.Output(
            "ReplaceNetworkAclEntry", other.line(), whole(acl), other.whole(acl));
  }

  private Map<String, Object> named(String acl) {
    return Map.of("networkAclId", acl, "egress", out, "ruleNumber", ruleNumber);
  }

  private Map<String, Object> whole(String acl) {
    Map<String, Object> request = new TreeMap<>(named(acl));
    request.putAll(Map.of("ruleAction", action, "protocol", protocol));
    request.put(network.contains(":") ? "ipv6CidrBlock" : "cidrBlock", network);
    switch (protocol) {
      case "6", "17" -> request.put("portRange", Map.of("from", from, "to", to));
      case "1", "58" -> request.put("icmpTypeCode", Map.of("type", from, "code", to));
      default -> {}
    }
    return request;
  }
}
