package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.pipeline.RunPipeline;
import dev.tasuki.catalogue.pipeline.RunPipeline.Input;
import dev.tasuki.catalogue.pipeline.RunPipeline.Output;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.systems.ReceivedRequest;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PipelineHandlersTest {
  @AutoClose private final SystemsFixture on = new SystemsFixture();

  static Input dispatch(String workflow, String ref) {
    return new Input(
        "dispatch", "shop", workflow, ref, Map.of("flaky", "$SECRET"), "tasuki_key", "");
  }

  private static Input first(String op) {
    return new Input(op, "shop", "", "", Map.of(), "", "1");
  }

  private static ActionContract<Input, Output> contract(String workflow) {
    return workflow.isEmpty() ? RunPipeline.GITLAB : RunPipeline.GITHUB;
  }

  @ParameterizedTest
  @CsvSource({"deploy.yml,$SECRET", "'',$$SECRET"})
  void aPipelineFailsIsRerunAndSucceeds(String workflow, String sent) {
    ActionContract<Input, Output> action = contract(workflow);
    assertThat(on.act(action, dispatch(workflow, "main")).id()).isEqualTo("1");
    assertThat(on.lastBody().toString()).contains('"' + sent + '"');
    assertThatThrownBy(() -> on.act(action, first("rerun-failed")))
        .hasMessageContaining("has not ended");
    assertThat(on.act(action, first("wait")))
        .extracting("finished", "succeeded")
        .containsExactly(true, false);
    assertThat(on.act(action, first("rerun-failed")).finished()).isFalse();
    assertThat(on.act(action, first("wait")).succeeded()).isTrue();
    assertThat(on.act(action, first("rerun-failed")).changed()).isFalse();
    assertThat(on.effects()).containsExactly("dispatch", "rerun");
  }

  @ParameterizedTest
  @CsvSource({"deploy.yml,/dispatches,/rerun-failed-jobs", "'',/pipeline,/retry"})
  void whatWasLostIsFoundAndAnotherRunIsNotTakenForIt(String workflow, String start, String rerun) {
    ActionContract<Input, Output> action = contract(workflow);
    on.attempt.group = 11;
    assertThat(on.lose(start, Moment.AFTER_EFFECT, action, dispatch(workflow, "main")))
        .isInstanceOf(ProbeAnswer.Happened.class);
    on.attempt.group = 1;
    assertThat(on.lose(start, Moment.BEFORE_EFFECT, action, dispatch(workflow, "main")))
        .isInstanceOf(ProbeAnswer.CannotTell.class);
    on.attempt.group = ActionCall.ANY_GROUP;
    assertThat(on.probe(action, dispatch(workflow, "main")))
        .isInstanceOf(ProbeAnswer.Happened.class);
    on.act(action, first("wait"));
    assertThat(on.lose(rerun, Moment.BEFORE_EFFECT, action, first("rerun-failed")))
        .isInstanceOf(ProbeAnswer.CannotTell.class);
    assertThat(on.lose(rerun, Moment.AFTER_EFFECT, action, first("rerun-failed")))
        .isInstanceOf(ProbeAnswer.Happened.class);
    assertThat(on.effects()).containsExactly("dispatch", "rerun");
  }

  @Test
  void anOldEnterpriseServerShowsTheRunByItsNameAndARefusedLookRepeatsNothing() {
    String refusal = "{'message':'return_run_details is not a permitted key'}";
    on.answer(request -> request.body().text().contains("return_run_details"), 422, refusal);
    assertThat(on.act(RunPipeline.GITHUB, dispatch("deploy.yml", "main")).id()).isEqualTo("1");
    assertThat(on.effects()).containsExactly("dispatch");
    on.answer(
        request ->
            request.body().text().contains("return_run_details")
                || request.path().endsWith("/runs"),
        422,
        refusal);
    SystemsFixture.assertUnknown(() -> on.act(RunPipeline.GITHUB, dispatch("deploy.yml", "main")));
  }

  @Test
  void codePipelineGetsTheSameTokenAgainAndRetriesTheStageThatFailed() {
    Map<String, List<JsonNode>> asked = new ConcurrentHashMap<>();
    on.played.inject((request, _) -> {
      String operation = request.header("x-amz-target").replaceFirst(".*\\.", "");
      asked
          .computeIfAbsent(operation, _ -> new CopyOnWriteArrayList<>())
          .add(Json.read(request.body().text(), JsonNode.class));
      String status = asked.containsKey("RetryStageExecution") ? "Succeeded" : "Failed";
      return Optional.of(
          ReceivedRequest.json(
              200,
              switch (operation) {
                case "GetPipeline" -> Map.of("pipeline", Map.of("version", 3));
                case "GetPipelineExecution" ->
                    Map.of("pipelineExecution", Map.of("status", status, "pipelineVersion", 3));
                case "GetPipelineState" ->
                    Map.of(
                        "stageStates",
                        List.of(
                            stage("Source", "2", "Failed"),
                            stage("Build", "1", "Succeeded"),
                            stage("Deploy", "1", "Failed")));
                default -> Map.of("pipelineExecutionId", "1");
              }));
    });
    on.act(RunPipeline.CODEPIPELINE, dispatch("", ""));
    assertThat(on.act(RunPipeline.CODEPIPELINE, dispatch("", "")).id()).isEqualTo("1");
    assertThat(asked.get("StartPipelineExecution"))
        .hasSize(2)
        .extracting(body -> body.path("clientRequestToken").asText())
        .containsOnly(on.attempt.call().token());
    assertThat(on.act(RunPipeline.CODEPIPELINE, first("rerun-failed")).succeeded()).isTrue();
    assertThat(asked.get("RetryStageExecution"))
        .extracting(body -> body.path("stageName").asText())
        .containsExactly("Deploy");
    assertThatThrownBy(() -> on.act(RunPipeline.CODEPIPELINE, dispatch("", "main")))
        .hasMessageContaining("take no \"ref\"");
  }

  @Test
  void anExecutionThatCodePipelineDoesNotShowYetIsAskedForAgain() {
    on.answer(_ -> true, 400, "{'__type':'PipelineExecutionNotFoundException','message':'no'}");
    assertThatThrownBy(() -> on.act(RunPipeline.CODEPIPELINE, first("get")))
        .hasMessageContaining("\"release\"")
        .extracting("error")
        .isEqualTo(RunbookError.TARGET_TRANSIENT);
  }

  private static Map<String, Object> stage(String name, String execution, String status) {
    return Map.of(
        "stageName",
        name,
        "latestExecution",
        Map.of("pipelineExecutionId", execution, "status", status));
  }
}
