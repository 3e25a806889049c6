package dev.tasuki.runbook.draft.command;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The options {@code --protocol}, {@code --port} and {@code --cidr}, which only the CLI has. */
final class SecurityGroupRule {
  private static final Pattern PORTS = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?");

  private SecurityGroupRule() {}

  /** Removes them from the options, and returns the rule that the CLI makes of them. */
  static Optional<Map<String, Object>> takeFrom(Map<String, List<String>> options) {
    if (!options.containsKey("protocol")) {
      return Optional.empty();
    }
    String protocol = take(options, "protocol");
    String port = take(options, "port");
    Matcher ports = PORTS.matcher(port);
    if (!protocol.matches("tcp|udp") || !ports.matches()) {
      throw new NotUnderstoodException(
          "draft.why.option", "--protocol " + protocol + " --port " + port);
    }
    return Optional.of(
        map(
            "IpProtocol", protocol,
            "FromPort", ports.group(1),
            "ToPort", ports.group(ports.group(2) == null ? 1 : 2),
            "IpRanges", List.of(map("CidrIp", take(options, "cidr")))));
  }

  private static String take(Map<String, List<String>> options, String name) {
    List<String> values = options.remove(name);
    if (values == null || values.size() != 1) {
      throw new NotUnderstoodException("draft.why.missing", "--" + name);
    }
    return values.getFirst();
  }
}
