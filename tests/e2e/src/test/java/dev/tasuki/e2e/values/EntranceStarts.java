package dev.tasuki.e2e.values;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.signed.WorkflowIds;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.slack.Gestures;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Starts a run through each entrance, as its users do. */
record EntranceStarts(ValuesSandbox here, WorkflowClient temporal) {
  private static final Pattern RUN = Pattern.compile("pass-on:prod-a:\\w{10}");

  /** Returns the run that passes on the parameters of this entrance. */
  String start(Entrance entrance) throws InterruptedException {
    ObjectNode given = ValuesRunbooks.given(entrance);
    return switch (entrance) {
      case COMMAND_LINE -> byCommand(given);
      case API -> byApi(ValuesRunbooks.OF_PARAMETERS, given);
      case MCP -> runIn(proposeAsAgent(given));
      case CONSOLE -> inConsole(given);
      case SLACK -> inSlack(given);
      case ALERT -> runIn(here.alert("pass", given).body());
      case SCHEDULE -> bySchedule();
      case CHILD -> WorkflowIds.ofChild(byApi("pass-to-child", given), "child");
      case RUN_AGAIN ->
          again(runIn(postToApi(ValuesRunbooks.OF_PARAMETERS, "diagnose", given).body()));
      case RETRY, SCRIPT, HTTP, KUBERNETES, AWS, PLUGIN ->
          throw new IllegalArgumentException(entrance + " gives no parameters");
    };
  }

  private Sandbox sandbox() {
    return here.sandbox;
  }

  private DemoPerson taro() {
    return sandbox().person(DemoPerson.TARO);
  }

  private static String runIn(String text) {
    return RUN.matcher(text)
        .results()
        .map(MatchResult::group)
        .findFirst()
        .orElseThrow(() -> new AssertionError("no run was started: " + text));
  }

  private static Map<String, String> typed(ObjectNode given) {
    Map<String, String> typed = new TreeMap<>();
    given.forEachEntry((name, value) -> typed.put(name, GivenValues.typed(name, value)));
    return typed;
  }

  private String byCommand(ObjectNode given) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "start",
                "pass-on",
                "--target",
                "prod-a",
                "--mode",
                "execute",
                "--reason",
                "test",
                "--yes"));
    typed(given).forEach((name, text) -> words.addAll(List.of("-p", name + "=" + text)));
    return runIn(new Cli(sandbox(), DemoPerson.TARO).say(words.toArray(String[]::new)));
  }

  StarterApi.Answer postToApi(String runbook, String mode, JsonNode given) {
    return sandbox()
        .api()
        .post(
            "/api/v1/runs",
            taro(),
            """
            { "runbook": "%s", "target": "prod-a", "mode": "%s", "reason": "test", "parameters": %s }
            """
                .formatted(runbook, mode, given));
  }

  String byApi(String runbook, JsonNode given) {
    StarterApi.Answer answer = postToApi(runbook, "execute", given);
    assertThat(answer.status()).as(answer.body()).isEqualTo(202);
    return GivenValues.read(answer.body()).path("id").asText();
  }

  String proposeAsAgent(ObjectNode given) {
    String call =
        """
        { "jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": { "name": "propose", "arguments":
          { "runbook": "pass-on", "target": "prod-a", "reason": "test", "wait_seconds": 0, "parameters": %s } } }
        """
            .formatted(given);
    return sandbox().api().post("/api/v1/mcp", ValuesSandbox.AGENT, call).body();
  }

  private String inConsole(ObjectNode given) {
    Visitor taro = Visitor.signedIn(sandbox().starterUrl(), taro());
    Map<String, String> fields =
        new TreeMap<>(Map.of("target", "prod-a", "mode", "execute", "reason", "test"));
    // A browser sends each line end of a field as CRLF.
    typed(given).forEach((name, text) -> fields.put("value." + name, text.replace("\n", "\r\n")));
    return taro.start(taro.plan("pass-on", fields), "prod-a");
  }

  private String inSlack(ObjectNode given) throws InterruptedException {
    Gestures taro = sandbox().slack().fake().as(taro().slackUser());
    taro.command("start pass-on target=prod-a");
    taro.awaitWindow("parameter:tag");
    for (Map.Entry<String, String> field : typed(given).entrySet()) {
      taro.fill("parameter:" + field.getKey(), field.getValue());
    }
    taro.fill("mode", "execute").submit();
    taro.awaitWindow("This is production");
    taro.fill("name", "prod-a").submit();
    return runIn(taro.awaitTold("Started").text());
  }

  /** Wakes the starter as Temporal does when the schedule is due. */
  private String bySchedule() {
    String id =
        GivenValues.read(sandbox().api().get("/api/v1/schedules", taro()).body())
            .at("/0/id")
            .asText();
    temporal
        .newUntypedWorkflowStub(
            "tasuki-schedule",
            WorkflowOptions.newBuilder()
                .setTaskQueue(TaskQueues.STARTER)
                .setWorkflowId("tasuki-schedule:" + id + "-2031-01-01T00:00:00Z")
                .build())
        .start(Map.of());
    Supplier<String> runs =
        () -> sandbox().api().get("/api/v1/runs?person=schedule:pass-on", taro()).body();
    var _ = Await.until(Duration.ofMinutes(2), () -> RUN.matcher(runs.get()).find());
    return runIn(runs.get());
  }

  private String again(String first) {
    Recovery.watching(sandbox()).awaitEnd(first);
    String said =
        new Cli(sandbox(), DemoPerson.TARO).say("rerun", first, "--mode", "execute", "--yes");
    assertThat(said).contains("Started");
    return runIn(said.substring(said.indexOf("Started")));
  }
}
