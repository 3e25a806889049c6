package dev.tasuki.activities.systems.pipeline;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.AwsSystem;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.pipeline.RunPipeline.Input;
import dev.tasuki.catalogue.pipeline.RunPipeline.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One pipeline of AWS CodePipeline, which joins the starts that have one client token. */
record AwsPipelines(AwsSystem aws, String name, Attempt attempt) implements Pipelines {
  @Override
  public String revision(Input input) {
    Pipelines.forbid("workflow", input.workflow());
    Pipelines.forbid("ref", input.ref());
    return aws.read(attempt, "GetPipeline", Map.of("name", name)).id("/pipeline/version");
  }

  @Override
  public Output dispatch(Input input) {
    Map<String, Object> start =
        new TreeMap<>(Map.of("name", name, "clientRequestToken", attempt.call().token()));
    if (!input.inputs().isEmpty()) {
      start.put(
          "variables",
          input.inputs().entrySet().stream()
              .map(each -> Map.of("name", each.getKey(), "value", each.getValue()))
              .toList());
    }
    String id = aws.change(attempt, "StartPipelineExecution", start).id("/pipelineExecutionId");
    return new Output(true, id, "InProgress", false, false, "");
  }

  /** An execution does not show its client token. */
  @Override
  public Optional<Execution> dispatched(Input input) {
    return Optional.empty();
  }

  @Override
  public Execution get(String id) {
    try {
      SystemAnswer run =
          aws.read(
                  attempt,
                  "GetPipelineExecution",
                  Map.of("pipelineName", name, "pipelineExecutionId", id))
              .at("/pipelineExecution");
      String status = run.id("/status");
      return new Execution(
          id,
          status,
          !status.matches("InProgress|Stopping"),
          status.equals("Succeeded"),
          "",
          run.id("/pipelineVersion"),
          status);
    } catch (SystemFailure e) {
      if (!e.how().message().contains("PipelineExecutionNotFoundException")) {
        throw e;
      }
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT, Text.of("pipeline.new", aws.system().name(), id), e);
    }
  }

  @Override
  public void rerunFailed(String id) {
    SystemAnswer stage =
        aws.read(attempt, "GetPipelineState", Map.of("name", name)).list("/stageStates").stream()
            .filter(each -> each.line("/latestExecution/pipelineExecutionId", 64).equals(id))
            .filter(each -> each.text("/latestExecution/status").matches("Failed|Stopped"))
            .findFirst()
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.TARGET_INVALID, Text.of("pipeline.stage", name, id)));
    aws.change(
        attempt,
        "RetryStageExecution",
        Map.of(
            "pipelineName",
            name,
            "pipelineExecutionId",
            id,
            "stageName",
            stage.text("/stageName"),
            "retryMode",
            "FAILED_ACTIONS"));
  }
}
