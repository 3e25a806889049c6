package dev.tasuki.cli.importer.command;

import java.util.List;
import java.util.regex.Pattern;

/** Which tasks need no gate. Whatever is not known to only read is taken for a change. */
final class ReadingCommands {
  private static final Pattern PROGRAM =
      Pattern.compile(
          "e?grep|head|tail|less|more|jq|wc|column|cut|cat|tr|echo|ls|df|du|free|uptime|ps|top|cd"
              + "|pwd|dig|nslookup|host|ping|traceroute|diff|base64|whoami");
  private static final String OPTIONS =
      "(?:(?:-n|--namespace|--context|--region|--profile)[\n=][^\n]+\n)*+";
  private static final Pattern TOOL =
      Pattern.compile(
          "(?s)(?:(?:kubectl|oc)\n"
              + OPTIONS
              + "(?:get|describe|logs|top|events|explain|version|cluster-info|api-resources|diff|wait"
              + "|auth\ncan-i|rollout\n(?:history|status)|config\n(?:view|current-context|get-contexts))"
              + "|aws\n"
              + OPTIONS
              + "(?:[\\w-]+\n(?:(?:describe|list|get|head|lookup)-[\\w-]+|wait)|s3\nls|logs\ntail)"
              + "|helm\n(?:list|ls|status|history|get))(?:\n.*)?");

  private ReadingCommands() {}

  static boolean onlyRead(ShellWords words) {
    return words.shellOnly.isEmpty() && words.commands.stream().allMatch(ReadingCommands::reads);
  }

  private static boolean reads(List<String> words) {
    return PROGRAM.matcher(words.getFirst()).matches()
        || TOOL.matcher(String.join("\n", words)).matches();
  }
}
