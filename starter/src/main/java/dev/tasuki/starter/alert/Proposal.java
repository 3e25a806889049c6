package dev.tasuki.starter.alert;

import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The message of a trigger with {@code start: propose}. The run only diagnoses, and the message
 * includes the command to execute the runbook.
 */
final class Proposal {
  /** What is longer is cut: labels are data of others. */
  static final int LONGEST = 500;

  /** Stands for an altered value, which the user has to look up. */
  static final String UNKNOWN = "<VALUE>";

  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+:,./-]+");

  private Proposal() {}

  static String text(String command, Locale language) {
    return Text.of("alerting.proposed", command).in(language);
  }

  /** As Slack takes it; what Slack's words cannot hold is written for a shell. */
  static String command(String runbook, SortedMap<String, Object> parameters, Target target) {
    SortedMap<String, String> values = new TreeMap<>();
    parameters.forEach((name, value) -> values.put(name, String.valueOf(value)));
    boolean plain = values.values().stream().allMatch(value -> PLAIN.matcher(value).matches());
    if (plain) {
      return "/runbook start "
          + runbook
          + values.entrySet().stream().map(Proposal::pair).collect(Collectors.joining())
          + (target.isPlace() ? " target=" + target.name() : "")
          + " mode="
          + Mode.EXECUTE.word();
    }
    return "tasuki start "
        + runbook
        + values.entrySet().stream()
            .map(value -> " -p " + quoted(value.getKey() + "=" + value.getValue()))
            .collect(Collectors.joining())
        + (target.isPlace() ? " --target " + target.name() : "")
        + " --mode "
        + Mode.EXECUTE.word();
  }

  private static String pair(Map.Entry<String, String> value) {
    return " " + value.getKey() + "=" + value.getValue();
  }

  private static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
