package dev.tasuki.cli.importer.rundeck;

import java.util.Map;

/** Rewrites a step plug-in that runs on Rundeck's own server as the command or script it equals. */
final class PluginScripts {
  static final String HTTP = "edu\\.ohio\\.ais\\.rundeck\\.HttpWorkflow(Node)?StepPlugin";
  private static final String NIXY = "nixy-local-(workflow|node)-step";

  private PluginScripts() {}

  /**
   * The keys that such a command has in a job. Empty if there is no such command.
   *
   * @param id of the step
   * @param dispatched whether the job has other nodes than Rundeck's server
   */
  static Map<String, String> of(String type, JobFields settings, String id, boolean dispatched) {
    if (type.equals("localexec")) {
      return Map.of("exec", settings.text("command"));
    }
    if (type.matches(NIXY)) {
      // In a setting, Rundeck pastes ${option.x} as it pastes @option.x@ in an inline script.
      String script =
          ContextReference.IN_COMMAND.matcher(settings.text("script")).replaceAll("@$1@");
      return Map.of("script", script, "args", settings.text("arguments"));
    }
    if (type.matches(HTTP)) {
      return new HttpScript(settings, id).lines().map(all -> Map.of("exec", all)).orElse(Map.of());
    }
    return type.equals("copyfile") && !dispatched ? copy(settings) : Map.of();
  }

  private static Map<String, String> copy(JobFields settings) {
    boolean several = settings.peekFlag("recursive") || settings.peekFlag("wildcards");
    if (several || settings.has("pattern") || !settings.has("sourcePath")) {
      return Map.of();
    }
    settings.skip("recursive", "wildcards", "echo");
    String source = ScriptTokens.quoted(settings.text("sourcePath"));
    String destination = ScriptTokens.quoted(settings.text("destinationPath"));
    return Map.of("exec", "cp -- " + source + " " + destination);
  }
}
