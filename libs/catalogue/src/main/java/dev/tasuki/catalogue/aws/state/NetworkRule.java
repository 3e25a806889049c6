package dev.tasuki.catalogue.aws.state;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** One rule of a security group, network ACL or route table. */
sealed interface NetworkRule permits GroupPermission, AclEntry, TableRoute {
  /** As approvers read it. It is equal for equal rules, and each kind can parse it again. */
  String line();

  /** The first words of the line, which no two rules of one resource share. */
  String place();

  Text inWords();

  /** How a resource gets this rule back, where it may have a rule in its place. */
  PlanRuleFix.Output fix(String resource, Optional<NetworkRule> present);

  /** Such as {@code TCP 5432 from sg-app}. */
  static Text traffic(boolean out, String protocol, long from, long to, String peer) {
    String ports = from == to ? Long.toString(from) : from + "-" + to;
    Text what =
        switch (protocol) {
          case "-1" -> Text.of("aws-state.rule.all");
          case "tcp", "6" -> Text.literal("TCP " + ports);
          case "udp", "17" -> Text.literal("UDP " + ports);
          case "icmp", "1", "icmpv6", "58" -> Text.literal("ICMP");
          default -> Text.literal("IP/" + protocol);
        };
    return out
        ? Text.of("aws-state.rule.out", what, peer)
        : Text.of("aws-state.rule.in", what, peer);
  }

  /** The words of a line that matches {@code pattern}; {@code form} says the same to users. */
  static List<String> words(String line, String pattern, String form) {
    if (!line.matches(pattern)) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("aws-state.rule.malformed", line, form));
    }
    return List.of(line.split(" ", -1));
  }
}
