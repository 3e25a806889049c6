package dev.tasuki.harness.aws;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.aws.FakeAws;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * Really executes the {@code AWS-RunShellScript} commands that a fake AWS has accepted. It cuts
 * their output as Run Command does, and fails on a command that would be refused, altered or
 * repeated.
 */
public final class FakeSsmAgent implements AutoCloseable {
  private static final int REBOOT = 194;

  private final FakeAws aws;
  private final Map<String, Function<String, Printed>> instances;
  private final Set<String> delivered = new HashSet<>();
  private final List<String> outputs = new CopyOnWriteArrayList<>();
  private CompletableFuture<?> background = CompletableFuture.completedFuture(true);
  private volatile boolean closed;

  /** How a command ended. */
  public record Printed(int status, String stdout, String stderr) {}

  /** Takes, for the id of each instance that is online, a function that runs a text with sh. */
  public FakeSsmAgent(FakeAws aws, Map<String, Function<String, Printed>> instances) {
    this.aws = aws;
    this.instances = Map.copyOf(instances);
    aws.play(
        """
        resources: { commands: {} }
        answers:
          - { operation: ssm:SendCommand, error: InvalidInstanceId }
          - { operation: ssm:GetCommandInvocation, error: InvocationDoesNotExist }
          - { operation: ssm:ListCommands, answer: { Commands: "${resources.commands}" } }
        """);
    for (String instance : instances.keySet()) {
      aws.play(
          """
          answers:
            - operation: ssm:SendCommand
              when: { InstanceIds: [%s], DocumentName: AWS-RunShellScript }
              create: commands/${uuid}
              set: { CommandId: "${uuid}", InstanceIds: "${request.InstanceIds}", Parameters: "${request.Parameters}" }
              answer: { Command: "${resource}" }
          """
              .formatted(instance));
    }
  }

  /** Delivers commands as they arrive, until it is closed. */
  public FakeSsmAgent inBackground() {
    background =
        Await.beside(() ->
            Await.until(
                Duration.ofHours(1),
                () -> {
                  deliver();
                  return closed;
                }));
    return this;
  }

  /** Runs the commands that have not been delivered yet. */
  public synchronized void deliver() {
    for (JsonNode command : commands()) {
      if (delivered.add(command.path("CommandId").asText())) {
        execute(command);
      }
    }
  }

  /** Holds back the commands that have not been delivered yet, and returns what runs them. */
  public synchronized Runnable delay() {
    List<JsonNode> delayed = new ArrayList<>();
    for (JsonNode command : commands()) {
      if (delivered.add(command.path("CommandId").asText())) {
        delayed.add(command);
        report(
            command, Map.of("Status", "Delayed", "StatusDetails", "Delayed", "ResponseCode", -1));
      }
    }
    return () -> delayed.forEach(this::execute);
  }

  /** All that the commands have printed. */
  public List<String> outputs() {
    return List.copyOf(outputs);
  }

  private JsonNode commands() {
    return aws.call("ssm:ListCommands", "{}").path("Commands");
  }

  private void execute(JsonNode command) {
    JsonNode parameters = command.path("Parameters");
    StringBuilder text = new StringBuilder();
    parameters.path("commands").forEach(line -> text.append(line.asText()).append('\n'));
    parameters
        .fieldNames()
        .forEachRemaining(name ->
            require(
                name.matches("commands|executionTimeout|workingDirectory"),
                "has the unknown parameter " + name));
    require(text.length() < 64_000, "is larger than a document may be");
    require(text.indexOf("{{") < 0, "would have a parameter substituted");
    Printed printed =
        Objects.requireNonNull(instances.get(command.path("InstanceIds").path(0).asText()))
            .apply(text.toString());
    require(printed.status() != REBOOT, "would reboot the instance and run again");
    outputs.add(printed.stdout() + printed.stderr());
    String status = printed.status() == 0 ? "Success" : "Failed";
    report(
        command,
        Map.of(
            "Status",
            status,
            "StatusDetails",
            status,
            "ResponseCode",
            printed.status(),
            "StandardOutputContent",
            first(24_000, printed.stdout()),
            "StandardErrorContent",
            first(8_000, printed.stderr())));
  }

  private void report(JsonNode command, Map<String, Object> invocation) {
    aws.play(
        "answers: [{ operation: 'ssm:GetCommandInvocation', when: { CommandId: %s }, answer: %s }]"
            .formatted(command.path("CommandId"), Json.write(invocation)));
  }

  private static String first(int characters, String text) {
    return text.substring(0, Math.min(characters, text.length()));
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new AssertionError("the command " + otherwise);
    }
  }

  @Override
  public void close() {
    closed = true;
    Await.result(background);
  }
}
