package dev.tasuki.e2e.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.ManualStart;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.aws.FakeAws;
import dev.tasuki.sandbox.aws.wire.WireModels;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.sandbox.tools.Tools;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A sandbox with many accounts, each with a role that reads and one that changes, in an AWS of its
 * own.
 */
record AwsRunsSandbox(Sandbox sandbox, FakeAws aws) implements AutoCloseable {
  private static final String REGION = "eu-west-1";

  /** What the limits look up finds nothing. */
  private static final String EMPTY_ACCOUNTS =
      """
      answers:
        - { operation: "*:Describe*" }
        - { operation: "*:List*" }
        - { operation: resourcegroupstaggingapi:GetResources }
      """;

  /** Starts it with runbooks by their ids. */
  static AwsRunsSandbox start(Path folder, Map<String, String> runbooks, List<String> accounts)
      throws IOException {
    Path library = Files.createDirectory(folder.resolve("runbooks"));
    for (Map.Entry<String, String> runbook : runbooks.entrySet()) {
      Files.writeString(library.resolve(runbook.getKey() + ".yaml"), runbook.getValue());
    }
    Tools tools = TestingTasuki.tools().fetch();
    Sandbox sandbox = TestingTasuki.prepare(folder.resolve("sandbox"));
    AwsRunsSandbox world = new AwsRunsSandbox(sandbox, FakeAws.alone(WireModels.of(tools), REGION));
    try {
      world.aws.play(EMPTY_ACCOUNTS);
      Files.setPosixFilePermissions(
          Files.writeString(world.secret("external-id"), "external-" + UUID.randomUUID()),
          PosixFilePermissions.fromString("rw-------"));
      sandbox.configure(yaml ->
          yaml.replace("runbooks: []", "runbooks: [" + Json.write(library.toString()) + "]")
              .replace(
                  "accounts:\n",
                  accounts.stream()
                      .map(world::account)
                      .collect(Collectors.joining("", "accounts:\n", ""))));
      sandbox.startAsProcess(Application.WORKER);
      sandbox.startStarter();
      return world;
    } catch (IOException | RuntimeException e) {
      world.close();
      throw e;
    }
  }

  private String account(String id) {
    return """
      a%1$s:
        environment: production
        id: "%1$s"
        owner: "%2$s"
        regions: [%3$s]
        endpoint: "%4$s"
        access-key-id: "file:%5$s"
        secret-access-key: "file:%6$s"
        read: { role: "arn:aws:iam::%1$s:role/reads" }
        change: { role: "arn:aws:iam::%1$s:role/changes", external-id: "file:%7$s" }
        secrets: ["secret:aws-secretsmanager/orders"]
    """
        .formatted(
            id,
            DemoPerson.ON_CALL,
            REGION,
            aws.url(),
            secret("aws-key-id"),
            secret("aws-secret-key"),
            secret("external-id"));
  }

  private Path secret(String name) {
    return sandbox.tokenFile(DemoPerson.HANAKO).resolveSibling(name);
  }

  /** Starts a run; its id. */
  String begin(String runbook, String account) {
    return ManualStart.execute(sandbox, "a" + account, runbook, Map.of(), "it is slow at night");
  }

  Recovery watch() {
    return Recovery.watching(sandbox);
  }

  void turnKillSwitch(String person, String action) {
    SwitchRequest request =
        new SwitchRequest(
            action,
            Optional.empty(),
            Optional.empty(),
            true,
            "to line the runs up",
            UUID.randomUUID().toString());
    insist("/api/v1/switches", person, Json.write(request));
  }

  /** Sends it again while no worker takes it. */
  private void insist(String path, String person, String body) {
    assertThat(
            Await.until(
                Duration.ofMinutes(4),
                () -> {
                  StarterApi.Answer answer = sandbox.api().post(path, sandbox.person(person), body);
                  assertThat(answer.status() / 100)
                      .as("%s %s: %s", path, body, answer.body())
                      .isNotEqualTo(4);
                  return answer.status() < 300;
                }))
        .as("%s %s", path, body)
        .isTrue();
  }

  /** Gives an order, and waits until the run has followed it. */
  void order(String run, HeldStep held, WayOn way) {
    String order =
        Json.write(
            new CommandRequest(
                held.path(),
                held.revision(),
                way,
                true,
                "I have looked",
                UUID.randomUUID().toString()));
    insist("/api/v1/runs/" + run + "/commands", DemoPerson.HANAKO, order);
    var _ =
        watch()
            .await(
                run,
                "follows " + way,
                view ->
                    view.open().held().stream()
                        .noneMatch(now ->
                            now.path().equals(held.path()) && now.revision() == held.revision()));
  }

  @Override
  public void close() {
    sandbox.close();
    aws.close();
  }
}
