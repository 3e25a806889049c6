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
import dev.tasuki.catalogue.aws.RunCommand;
import dev.tasuki.catalogue.aws.RunCommand.Input;
import dev.tasuki.catalogue.aws.RunCommand.Output;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs a document on instances. The comment of the command is the token of the step. */
public final class RunCommandHandler extends AwsHandler<Input, Output>
    implements CleaningHandler<Input> {
  private static final Set<String> ENDS = Set.of("Success", "Failed", "TimedOut", "Cancelled");
  private static final String UNDELIVERABLE = "Undeliverable";
  private static final int OUTPUT_LENGTH = 2_500;

  public RunCommandHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    // Only an earlier attempt can have sent it, or the run before it was reset.
    boolean first = step.call().attempt() <= 1 && !step.sent() && step.call().cleared().isEmpty();
    Optional<String> earlier = first ? Optional.empty() : earlier(input, step);
    if (earlier.isPresent()) {
      // The command itself may have taken instances offline.
      Object instances =
          step.call()
              .approvedFacts()
              .map(facts -> facts.get(RunCommand.INSTANCES))
              .orElseGet(() -> step.notes().texts(RunCommand.INSTANCES));
      return Prepared.change(
          Map.of(RunCommand.INSTANCES, instances),
          List.of(AwsStep.already(earlier.get())),
          () -> execution(input, step, earlier.get()).await(input.within()));
    }
    List<String> online = online(input, step);
    step.note(RunCommand.INSTANCES, online);
    // Without maxErrors one failure would end the command on instances that have not begun it.
    AwsCall send =
        step.plan(
            AwsCall.of(
                    "ssm",
                    "SendCommand",
                    Map.of("documentName", input.document(), "instanceIds", online))
                .with("parameters", input.parameters())
                .with("comment", step.call().token())
                .with("timeoutSeconds", input.within().toSeconds())
                .with("maxErrors", "100%"));
    List<Text> effects = new ArrayList<>();
    effects.add(Text.of("ssm.command", input.document(), String.join(", ", online)));
    input.instanceIds().stream()
        .filter(id -> !online.contains(id))
        .forEach(id -> effects.add(unreached(id)));
    return Prepared.change(
        Map.of(RunCommand.INSTANCES, online),
        effects,
        () ->
            execution(
                    input,
                    step,
                    SsmExecution.begin(step, send, input.document()).text("command.commandId"))
                .await(input.within()));
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    AwsStep step = step(lost);
    return earlier(input, step)
        .map(id -> happened(execution(input, step, id).probed()))
        .orElseGet(() -> new ProbeAnswer.DidNotHappen(Text.of("ssm.no-command")));
  }

  @Override
  public void cleanUp(Input input, Attempt attempt) {
    AwsStep step = step(attempt);
    Optional<String> id = earlier(input, step);
    if (id.isEmpty()) {
      return;
    }
    AwsCall command = AwsCall.of("ssm", "ListCommands", Map.of("commandId", id.get()));
    // A note is no proof that the command belongs to this step.
    step.confirm(
        id.get(),
        () ->
            step.find(command, "InvalidCommandId")
                .filter(one -> one.text("commands.comment").startsWith(step.mark()))
                .isPresent());
    execution(input, step, id.get()).stop();
  }

  private static List<String> online(Input input, AwsStep step) {
    List<String> online =
        step
            .readAll(
                AwsCall.of(
                    "ssm",
                    "DescribeInstanceInformation",
                    Map.of(
                        "filters",
                        List.of(Map.of("key", "InstanceIds", "values", input.instanceIds())))))
            .items("instanceInformationList")
            .stream()
            .filter(one -> one.text("pingStatus").equals("Online"))
            .map(one -> one.text("instanceId"))
            .filter(input.instanceIds()::contains)
            .sorted()
            .toList();
    if (online.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, unreached(String.join(", ", input.instanceIds())));
    }
    return online;
  }

  private static Text unreached(String instances) {
    return Text.of("ssm.unreached", instances);
  }

  private static Optional<String> earlier(Input input, AwsStep step) {
    AwsCall list =
        AwsCall.of(
            "ssm",
            "ListCommands",
            Map.of("filters", List.of(Map.of("key", "DocumentName", "value", input.document()))));
    // After a reset the step may have sent it in any attempt group.
    boolean reset = !step.call().cleared().isEmpty();
    return SsmExecution.noted(step)
        .or(() ->
            step.readAll(list).items("commands").stream()
                .filter(one ->
                    step.call().made(one.text("comment"))
                        || (reset
                            && one.text("comment").startsWith(step.mark())
                            && !ENDS.contains(one.text("status"))))
                .map(one -> one.text("commandId"))
                .findFirst());
  }

  private static SsmExecution<Output> execution(Input input, AwsStep step, String id) {
    AwsCall command = AwsCall.of("ssm", "ListCommands", Map.of("commandId", id));
    return new SsmExecution<>(
        step,
        id,
        () ->
            step.find(command, "InvalidCommandId")
                .filter(one -> ENDS.contains(one.text("commands.status")))
                .flatMap(_ -> output(input, step, id)),
        AwsCall.of("ssm", "CancelCommand", Map.of("commandId", id)));
  }

  private static Optional<Output> output(Input input, AwsStep step, String id) {
    List<AwsAnswer> invocations =
        step.readAll(
                AwsCall.of(
                    "ssm", "ListCommandInvocations", Map.of("commandId", id, "details", true)))
            .items("commandInvocations");
    if (!invocations.stream().allMatch(one -> ENDS.contains(one.text("status")))) {
      return Optional.empty();
    }
    SortedMap<String, RunCommand.Outcome> outcomes = new TreeMap<>();
    input
        .instanceIds()
        .forEach(one -> outcomes.put(one, new RunCommand.Outcome(one, UNDELIVERABLE, -1, "")));
    invocations.forEach(one -> outcomes.put(one.text("instanceId"), outcome(one)));
    boolean ok = outcomes.values().stream().allMatch(one -> one.status().equals("Success"));
    return Optional.of(new Output(id, ok, List.copyOf(outcomes.values())));
  }

  /** A document has several steps, each with an exit code and an output. */
  private static RunCommand.Outcome outcome(AwsAnswer invocation) {
    long exitCode =
        invocation.items("commandPlugins").stream()
            .map(one -> one.number("responseCode"))
            .reduce((first, next) -> first == 0 ? next : first)
            .orElse(-1L);
    return new RunCommand.Outcome(
        invocation.text("instanceId"),
        invocation.text("statusDetails").equals(UNDELIVERABLE)
            ? UNDELIVERABLE
            : invocation.text("status"),
        exitCode,
        ShortText.of(
            Masks.over(String.join("\n", invocation.texts("commandPlugins.output"))),
            OUTPUT_LENGTH));
  }
}
