package dev.tasuki.e2e.night;

import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.kubernetes.KubernetesCluster;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.systems.FakeSystems;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** The sandbox: a real Temporal server, and worker and starter as processes that are killed. */
record RealStage(Sandbox sandbox) implements NightStage, AutoCloseable {
  static RealStage prepare(Path folder) {
    Path home = Path.of(System.getProperty("tasuki.home", "../..")).toAbsolutePath().normalize();
    return new RealStage(Sandbox.prepare(SandboxOptions.quiet(home, folder.resolve("sandbox"))));
  }

  void start() throws IOException {
    String runbooks = Json.write(NightStage.runbooks(sandbox.folder()).toString());
    sandbox.configure(yaml ->
        yaml.replace("runbooks: []", "runbooks: [" + runbooks + "]")
                .replaceFirst("(?m)^shipped: .*\n", "")
                .replace("\"@sre-oncall\": [hanako, taro]", GROUPS)
                .replaceFirst(
                    "(?m)^  gates:\n.*\n",
                    "  gates: [%s, %s]\n  break-glass: { group: \"@leads\", review: \"@sre-oncall\" }\n"
                        .formatted(SEV1_GATES, OTHER_GATES))
            + NightStage.rules("1m", "slack, pager, mail", "slack, pager, mail, phone"));
    slack().waitLonger();
    sandbox.startApplications();
  }

  @Override
  public FakeSlack slack() {
    return sandbox.slack().fake();
  }

  @Override
  public FakeSystems systems() {
    return sandbox.systems();
  }

  @Override
  public KubernetesCluster kubernetes() {
    return sandbox.kubernetes();
  }

  @Override
  public StarterApi api() {
    return sandbox.api();
  }

  @Override
  public DemoPerson person(String name) {
    return sandbox.person(name);
  }

  @Override
  public StarterApi.Answer alert(String body) {
    return sandbox.sendAlert(body);
  }

  @Override
  public Instant now() {
    return Instant.now();
  }

  @Override
  public void skip(Duration time) {}

  @Override
  public void nudge() {}

  @Override
  public void crash(Runnable cutOff) {
    sandbox.killWorker();
    sandbox.killStarter();
    cutOff.run();
    sandbox.startApplications();
  }

  @Override
  public boolean isReal() {
    return true;
  }

  @Override
  public void close() {
    sandbox.close();
  }
}
