package dev.tasuki.activities.aws.action.ssm;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.dispatch.CleaningHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.aws.RunAutomation;
import dev.tasuki.catalogue.aws.RunAutomation.Input;
import dev.tasuki.catalogue.aws.RunAutomation.Output;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Runs the version of an automation that was approved. */
public final class RunAutomationHandler extends AwsHandler<Input, Output>
    implements CleaningHandler<Input> {
  private static final int MOST_OUTPUTS = 50;
  private static final int OUTPUT_LENGTH = 8_000;
  private static final int FAILURE_LENGTH = 1_024;

  /** Maps each final status in AWS to a status of the contract. */
  private static final Map<String, String> ENDS =
      Map.of(
          "Success", "Success",
          "CompletedWithSuccess", "Success",
          "Failed", "Failed",
          "CompletedWithFailure", "Failed",
          "Rejected", "Failed",
          "Exited", "Failed",
          "TimedOut", "TimedOut",
          "Cancelled", "Cancelled");

  public RunAutomationHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    String present =
        step.read(AwsCall.of("ssm", "DescribeDocument", Map.of("name", input.document())))
            .text("document.defaultVersion");
    // A token that was sent is good only with the same parameters.
    String version = step.before("version", present, true);
    String token =
        UUID.nameUUIDFromBytes(step.call().token().getBytes(StandardCharsets.UTF_8)).toString();
    AwsCall bare =
        AwsCall.of(
            "ssm",
            "StartAutomationExecution",
            Map.of(
                "documentName",
                input.document(),
                "documentVersion",
                version,
                "clientToken",
                token));
    AwsCall start =
        step.plan(
            input.parameters().isEmpty() ? bare : bare.with("parameters", input.parameters()));
    return Prepared.change(
        Map.of(RunAutomation.VERSION, version),
        List.of(Text.of("ssm.automation", version, input.document())),
        () -> {
          String id =
              SsmExecution.noted(step)
                  .orElseGet(() ->
                      SsmExecution.begin(step, start, input.document())
                          .text("automationExecutionId"));
          return execution(step, id).await(input.within());
        });
  }

  /** Asked when AWS may have forgotten the token. */
  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    AwsStep step = step(lost);
    return SsmExecution.noted(step)
        .map(id -> happened(execution(step, id).probed()))
        .orElseGet(() -> new ProbeAnswer.CannotTell(Text.of("ssm.id-lost", input.document())));
  }

  @Override
  public void cleanUp(Input input, Attempt attempt) {
    AwsStep step = step(attempt);
    if (!step.sent()) {
      return;
    }
    String id =
        SsmExecution.noted(step)
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.OUTCOME_UNKNOWN, Text.of("ssm.id-lost", input.document())));
    // A note is no proof, so only an execution of the step's own document is stopped.
    step.confirm(
        id,
        () ->
            find(step, id)
                .filter(one ->
                    withoutArn(one.text("automationExecution.documentName"))
                        .equals(withoutArn(input.document())))
                .isPresent());
    execution(step, id).stop();
  }

  private static String withoutArn(String document) {
    return document.substring(document.lastIndexOf('/') + 1);
  }

  private static Optional<AwsAnswer> find(AwsStep step, String id) {
    return step.find(
        AwsCall.of("ssm", "GetAutomationExecution", Map.of("automationExecutionId", id)),
        "AutomationExecutionNotFoundException");
  }

  private static SsmExecution<Output> execution(AwsStep step, String id) {

    return new SsmExecution<>(
        step,
        id,
        () -> find(step, id).flatMap(answer -> output(id, answer)),
        AwsCall.of("ssm", "StopAutomationExecution", Map.of("automationExecutionId", id)));
  }

  private static Optional<Output> output(String id, AwsAnswer answer) {
    String status = ENDS.get(answer.text("automationExecution.automationExecutionStatus"));
    if (status == null) {
      return Optional.empty();
    }
    Map<String, List<String>> outputs = new TreeMap<>();
    for (AwsAnswer given : answer.items("automationExecution.outputs")) {
      given
          .fields()
          .forEach((name, value) -> {
            if (outputs.size() < MOST_OUTPUTS && value instanceof List<?> texts) {
              outputs.put(
                  name,
                  texts.stream()
                      .map(text -> ShortText.of(Masks.over(text.toString()), OUTPUT_LENGTH))
                      .toList());
            }
          });
    }
    String failure = Masks.over(answer.text("automationExecution.failureMessage"));
    return Optional.of(
        new Output(
            id, status.equals("Success"), status, outputs, ShortText.of(failure, FAILURE_LENGTH)));
  }
}
