package dev.tasuki.activities.script.ssm;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.ErrorCodes;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPOutputStream;

/** Sends short commands to one instance, and waits for their output. AWS records both. */
final class InstanceCommands {
  /** The shortest time for a delivery that Run Command accepts. */
  private static final Duration DELIVERY = Duration.ofSeconds(30);

  private static final long LONGEST_PAUSE_MILLIS = 3_000;
  private static final Set<String> ENDS = Set.of("Success", "Failed", "TimedOut", "Cancelled");
  private static final Set<String> GONE = Set.of("shutting-down", "terminated");

  private final AwsCalls aws;
  private final Attempt attempt;
  private final String instance;

  InstanceCommands(AwsCalls aws, Attempt attempt, String instance) {
    this.aws = aws;
    this.attempt = attempt;
    this.instance = instance;
  }

  /**
   * Checks the account's limits on changes. The runner allows the document: listing it under {@code
   * ssm-documents} would let any runbook send any command.
   */
  void checkLimits() {
    aws.rehearse(attempt, toInstance());
  }

  /** Sends a program for {@code sh}, and returns the id of the command. */
  String send(String program, Duration timeout, Runnable beforeSending) {
    // Base64 keeps {{ssm:NAME}} from being substituted. The exit code is only ever 0 or 1, since
    // 194 makes the agent reboot the instance and repeat the command.
    String command =
        "echo "
            + Base64.getEncoder().encodeToString(gzip(program.getBytes(UTF_8)))
            + " | base64 -d | gzip -d | sh || exit 1";
    AwsCall call =
        toInstance()
            .with("documentName", "AWS-RunShellScript")
            .with("comment", attempt.call().token())
            .with("timeoutSeconds", DELIVERY.toSeconds())
            .with(
                "parameters",
                Map.of(
                    "commands",
                    List.of(command),
                    "executionTimeout",
                    List.of(Long.toString(timeout.toSeconds()))));
    try {
      return aws.sendToRunner(attempt, call, beforeSending).text("command.commandId");
    } catch (AwsError e) {
      if (e.is("InvalidInstanceId")) {
        throw unreachable(e);
      }
      if (e.is("MaxDocumentSizeExceeded")) {
        throw new RunbookException(
            RunbookError.TARGET_INVALID,
            Text.of("run-command.too-large", command.length() / 1024),
            e);
      }
      throw e;
    }
  }

  /** Waits for a command, and returns its standard output. */
  String output(String commandId, Duration timeout) {
    long left = DELIVERY.plus(timeout).toMillis();
    for (long pause = 500; left > 0; pause = Math.min(pause * 3 / 2, LONGEST_PAUSE_MILLIS)) {
      attempt.pause(Duration.ofMillis(pause));
      left -= pause;
      Optional<AwsAnswer> ended =
          invocation(commandId).filter(one -> ENDS.contains(one.text("status")));
      if (ended.isPresent()) {
        return outputOf(commandId, ended.get());
      }
    }
    throw new RunbookException(
        RunbookError.OUTCOME_UNKNOWN, Text.of("run-command.unanswered", commandId, instance));
  }

  private String outputOf(String commandId, AwsAnswer invocation) {
    if (invocation.text("status").equals("Success")) {
      return invocation.text("standardOutputContent");
    }
    String errors =
        Masks.over(invocation.text("standardErrorContent")).replaceAll("\\p{Cc}", " ").strip();
    throw new RunbookException(
        invocation.number("responseCode") == 1
            ? RunbookError.TARGET_INVALID
            : RunbookError.OUTCOME_UNKNOWN,
        Text.of(
            "run-command.failed",
            commandId,
            instance,
            invocation.text("statusDetails"),
            ShortText.of(errors, 300)));
  }

  /** Run Command is eventually consistent, so it may not know a new command yet. */
  private Optional<AwsAnswer> invocation(String commandId) {
    try {
      return Optional.of(
          aws.read(
              attempt,
              AwsCall.of(
                  "ssm",
                  "GetCommandInvocation",
                  Map.of("commandId", commandId, "instanceId", instance))));
    } catch (AwsError e) {
      if (e.is("InvocationDoesNotExist", "InvalidCommandId", "InvalidInstanceId")
          || ErrorCodes.throttled(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Run Command has one error for an agent that is offline and an instance that is gone. */
  private RunbookException unreachable(AwsError error) {
    AwsCall describe =
        AwsCall.of(
            "ec2",
            "DescribeInstances",
            Map.of("filters", List.of(Map.of("name", "instance-id", "values", List.of(instance)))));
    boolean gone =
        instance.startsWith("i-")
            && GONE.containsAll(
                aws.read(attempt, describe).texts("reservations.instances.state.name"));
    return gone
        ? new RunbookException(
            RunbookError.TARGET_NOT_FOUND, Text.of("hosts.gone", instance), error)
        : new RunbookException(
            RunbookError.TARGET_UNSENT, Text.of("run-command.offline", instance), error);
  }

  private AwsCall toInstance() {
    return AwsCall.of("ssm", "SendCommand", Map.of("instanceIds", List.of(instance)));
  }

  static byte[] gzip(byte[] plain) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(plain);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return packed.toByteArray();
  }
}
