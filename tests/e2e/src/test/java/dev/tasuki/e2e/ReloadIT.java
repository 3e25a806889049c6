package dev.tasuki.e2e;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** tasuki.yml and who is on call change under a worker and a starter that keep running. */
@OnlyInLongSuite
@Tag(LongSuite.INCIDENTS)
final class ReloadIT {
  private static final String SCHEDULES =
      """
        on-call:
          incident:
            leader: taro
            rotation: { members: [hanako], from: 2026-01-05 }
            may-take: [jiro]
          paged: { leader: taro, pagerduty: { schedule: PONCALL } }
          former: { leader: taro, pagerduty: { schedule: PFORMER } }
      """;

  @AutoClose private static Sandbox sandbox;
  private static String first;

  @BeforeAll
  static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    sandbox = Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder));
    first = Files.readString(sandbox.configuration());
    sandbox.startApplications();
  }

  @AfterEach
  void putBack() throws IOException {
    reload(yaml -> yaml);
  }

  private static String renameIntoPlace(UnaryOperator<String> edit) throws IOException {
    String text = edit.apply(first);
    Path copy = Files.writeString(sandbox.folder().resolve("new.yml"), text);
    Files.move(copy, sandbox.configuration(), ATOMIC_MOVE);
    return Json.digestOfText(text);
  }

  private static void reload(UnaryOperator<String> edit) throws IOException {
    bothSay("\"inForce\":\"" + renameIntoPlace(edit));
  }

  private static void bothSay(String... texts) {
    for (int port :
        List.of(sandbox.ports().workerManagement(), sandbox.ports().starterManagement())) {
      eventually(() -> get(port, "/health/ready") + get(port, "/metrics"), texts);
    }
  }

  private static String get(int port, String path) {
    return new StarterApi("http://127.0.0.1:" + port).get(path, sandbox.person("hanako")).body();
  }

  private static void eventually(Supplier<String> answer, String... texts) {
    AtomicReference<String> last = new AtomicReference<>("");
    var _ =
        Await.until(
            Duration.ofSeconds(90),
            () -> Stream.of(texts).allMatch(last.updateAndGet(_ -> answer.get())::contains));
    assertThat(last.get()).contains(texts);
  }

  private static String local(String command, String... arguments) {
    Stream<String> file = Stream.of("--config", sandbox.configuration().toString());
    return Cli.run(
            Stream.of(Stream.of(command), Stream.of(arguments), file).flatMap(all -> all).toList())
        .text();
  }

  private static void turn(String action, String run) {
    SwitchRequest request =
        new SwitchRequest(
            action,
            Optional.of(run),
            Optional.empty(),
            false,
            "a stolen account",
            UUID.randomUUID().toString());
    Recovery.done(
        sandbox.api().post("/api/v1/switches", sandbox.person("hanako"), Json.write(request)));
  }

  private static String slack(DemoPerson person, String command) throws InterruptedException {
    return sandbox.slack().fake().command(person.slackUser(), command).body()
        + sandbox.slack().fake().ephemeral(person.slackUser());
  }

  @Test
  void aRemovedMemberIsLockedOutAndTheirApprovalIsAskedForAgain() throws Exception {
    DemoPerson taro = sandbox.person("taro");
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    OpenApproval asked = recovery.awaitApprovalRequest(run).open().approvals().getFirst();
    turn("pause", run);
    Recovery.done(sandbox.api().decide(run, taro, DecisionRequest.on(asked, Verdict.APPROVE, "")));

    reload(yaml -> yaml.replaceFirst("    taro: .*\n", "").replace(", taro]", "]"));
    turn("resume", run);

    assertThat(sandbox.api().get("/api/v1/runs", taro).status()).isEqualTo(401);
    assertThat(slack(taro, "status")).contains("is nobody in tasuki.yml");
    var _ =
        recovery.await(
            run,
            "asks again",
            view ->
                view.open().approvals().stream()
                    .anyMatch(one -> one.revision() > asked.revision()));
    recovery.assertUntouched();
  }

  @Test
  void aBadFileAndASectionThatNeedsARestartAreSaidEverywhere() throws IOException {
    var _ = renameIntoPlace(yaml -> yaml.replaceFirst("    taro: .*\n", ""));

    bothSay("the changed file is refused", "tasuki_configuration_refused 1.0");
    assertThat(sandbox.api().get("/api/v1/runs", sandbox.person("taro")).status()).isEqualTo(401);
    reload(yaml -> yaml + "storms: {}\n");

    bothSay("changes to storms are not in force", "tasuki_configuration_restart_needed 1.0");
    eventually(() -> local("doctor"), "except for changes that need a restart");
    assertThat(local("audit", "--kind", "configuration"))
        .contains("a changed file is refused", "needs a restart: storms");
  }

  @Test
  void pagesFollowATakeoverAcrossARestartAndSchedulesFollowPagerDuty() throws Exception {
    DemoPerson jiro = sandbox.person("jiro");
    Cli cli = new Cli(sandbox, "jiro");
    reload(yaml -> yaml.replace("  groups:\n", SCHEDULES + "  groups:\n"));
    eventually(
        () -> cli.say("on-call"),
        "incident: hanako is on call",
        "paged: hanako is on call",
        "former: taro is on call",
        "PagerDuty has Goro Sato on call");
    bothSay("PagerDuty has Goro Sato on call");

    assertThat(cli.say("on-call", "take", "paged")).contains("jiro may not take a shift of paged");
    var _ = slack(jiro, "on-call take incident --for 8h");
    eventually(() -> sandbox.api().get("/api/v1/on-call", jiro).body(), "\"primary\":[\"jiro\"]");

    sandbox
        .systems()
        .inject((request, usual) ->
            Optional.of(request)
                .filter(one -> !one.path().contains("/schedules/"))
                .map(_ -> usual.get()));
    sandbox.killWorker();
    sandbox.startWorker();
    var _ =
        new Cli(sandbox, "hanako").say("incident", "open", "Checkout fails", "--severity", "sev2");

    eventually(() -> sandbox.slack().fake().calls().toString(), "<@" + jiro.slackUser() + ">");
    eventually(
        () -> cli.say("on-call"),
        "paged: hanako is on call",
        "PONCALL cannot be read in PagerDuty");
    assertThat(cli.say("on-call", "give-back", "incident")).contains("incident: hanako is on call");
    assertThat(local("audit", "--kind", "command"))
        .contains("on-call take incident", "on-call give-back incident of jiro");
  }
}
