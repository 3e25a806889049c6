package dev.tasuki.e2e.values;

import java.util.List;
import java.util.Locale;

/** The ways in which values enter a run, each with the code that lets them in. */
enum Entrance {
  COMMAND_LINE("StartCommand", "PlanCommand", "FirstStart"),
  API("RequestBodies", "StartRequests"),
  MCP("ToolInput", "AgentStarts"),
  CONSOLE("StartRoutes"),
  SLACK("StartDialog", "StartForm", "LoadedChoices"),
  ALERT("WantedRuns"),
  SCHEDULE("WantedSchedules"),
  CHILD("ChildSteps"),
  RUN_AGAIN("RerunCommand", "RunsAgain"),
  RETRY,
  SCRIPT("script.read", "script.run"),
  HTTP("http.request"),
  KUBERNETES("kubernetes.get", "kubernetes.list"),
  AWS("aws.call", "aws.alarms", "aws.audit.recording", "aws.ec2.rule-fix"),
  PLUGIN("PluginJar", "Bundled", "aws.efs.copy-access-point");

  /** The entrances through which the results of steps come. One run takes them all. */
  static final List<Entrance> ANSWERS = List.of(RETRY, SCRIPT, HTTP, KUBERNETES, AWS, PLUGIN);

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  final List<String> code;

  Entrance(String... code) {
    this.code = List.of(code);
  }

  /** As a name in runbooks and in Kubernetes. */
  String tag() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
