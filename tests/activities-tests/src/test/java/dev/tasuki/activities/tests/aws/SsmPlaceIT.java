package dev.tasuki.activities.tests.aws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.activities.script.OutputChunk;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ScriptLaunch;
import dev.tasuki.activities.script.ScriptObservation;
import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.activities.script.shell.ShellResult;
import dev.tasuki.activities.script.ssm.SsmPlace;
import dev.tasuki.activities.tests.shell.LocalShell;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerGrant;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.SsmRunner;
import dev.tasuki.harness.aws.FakeSsmAgent;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.sandbox.aws.AwsRequest;
import dev.tasuki.sandbox.aws.FakeAwsSetup;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts through the real SDK, a fake that holds requests to AWS's model, and a real shell. */
@Tag(LongSuite.AWS)
class SsmPlaceIT {
  private static final String WEB = "i-0123456789abcdef0";
  private static final String OFFLINE = "i-0fedcba9876543210";
  private static final Duration LONG = Duration.ofMinutes(2);

  @TempDir Path home;
  @AutoClose private AccountUnderTest shop;
  private FakeSsmAgent agent;
  private String user;

  @BeforeEach
  void configure() throws IOException {
    assumeTrue(
        sh("command -v setsid && command -v openssl && chmod 755 . && mkdir -m 1777 state").status()
            == 0);
    user = sh("id -un").stdout().strip();
    shop =
        new AccountUnderTest(home, AccountUnderTest.ROLES + ", protected-tags: { keep: always }");
    shop.input = Map.of("runner", "hosts");
    shop.aws.play(
        "answers: [{ operation: 'ec2:DescribeTags', answer: {} }, { operation: 'resourcegroupstaggingapi:GetResources', answer: {} }]");
    agent = new FakeSsmAgent(shop.aws, Map.of(WEB, this::sh));
    shop.duringPause = agent::deliver;
  }

  @Test
  void aScriptTakesFourCommandsAndMeansNothingToTheAgent() {
    user = user.equals("root") ? "nobody" : user;
    String value = "{{ssm:/db/password}} '$(id)'\n障害";
    Reservation reservation = place().reserve("step", LONG);
    place()
        .start(
            reservation,
            new ScriptLaunch(
                List.of("sh"),
                "id -un; printf %s \"$A\" '{{ssm:a}}'; exit 194",
                Map.of("A", value),
                Map.of(),
                LONG),
            () -> {});
    ScriptObservation seen = place().observe(reservation, 0, 0, LONG);
    place().cleanUp(reservation);

    assertThat(seen.state()).isEqualTo(new ScriptState.Ended(194, "", false));
    assertThat(text(seen.stdout())).isEqualTo(user + "\n" + value + "{{ssm:a}}");
    assertThat(shop.asked("SendCommand")).hasSize(4);
    assertThat(sh("find state tasuki-ssm ! -type d").stdout()).isEmpty();
  }

  @Test
  void secretsTravelBothWaysWithoutBeingRecorded() {
    Reservation reservation = place().reserve("step", LONG);
    place()
        .start(
            reservation,
            new ScriptLaunch(
                List.of("sh"),
                "echo \"new=$OLD-2\" >$TASUKI_OUTPUT; echo $OLD",
                Map.of(),
                Map.of("OLD", "hunter-2"),
                LONG),
            () -> {});

    assertThat(place().observe(reservation, 0, 0, LONG).state())
        .isEqualTo(new ScriptState.Ended(0, "new=hunter-2-2\n", false));
    for (AwsRequest request : shop.asked("SendCommand")) {
      String unpacks =
          request.parameters().at("/Parameters/commands/0").asText().replace("| sh", "");
      assertThat(sh(unpacks).stdout()).contains("open_store").doesNotContain("hunter");
    }
    // A wrapped key, and perhaps a length and OpenSSL's "Salted__" in Base64.
    assertThat(agent.outputs())
        .hasSize(4)
        .allMatch(output -> output.matches("\\S{344}\n(\\d+\nU2FsdGVkX1\\S+)?"));
    assertThat(home.resolve("tasuki-ssm")).isEmptyDirectory();
  }

  @Test
  void anAnswerBeyondTheLimitOfRunCommandArrivesWhole() {
    Reservation reservation = place().reserve("step", LONG);
    start(
        reservation,
        "openssl rand -base64 22000 | tee kept >$TASUKI_OUTPUT; openssl rand -base64 300000; echo last");

    ScriptObservation seen = place().observe(reservation, 0, 0, LONG);
    assertThat(seen.state()).isEqualTo(new ScriptState.Ended(0, sh("cat kept").stdout(), false));
    assertThat(text(seen.stdout())).hasSize(24 * 1024).endsWith("last\n");
    assertThat(home.resolve("tasuki-ssm")).isEmptyDirectory();
  }

  @Test
  void aStartThatIsDeliveredTwiceRunsOnceAndOneThatWasGivenUpNever() {
    Reservation repeated = place().reserve("repeated", LONG);
    Runnable twice = delayedStart(repeated);
    twice.run();
    twice.run();
    Reservation givenUp = place().reserve("given-up", LONG);
    Runnable late = delayedStart(givenUp);
    assertThat(place().observe(givenUp, 0, 0, LONG).state())
        .isEqualTo(new ScriptState.NeverBegan());
    late.run();

    assertThat(place().observe(repeated, 0, 0, LONG).state())
        .isEqualTo(new ScriptState.Ended(0, "", false));
    assertThat(home.resolve("ran")).hasContent("repeated");
  }

  @Test
  void aFencedStartIsNotSentAndOneWhoseAnswerIsDeniedIsUnknown() {
    Reservation reservation = place().reserve("step", LONG);
    Runnable fence =
        () -> {
          throw new RunbookException(RunbookError.FENCED, "fenced");
        };
    assertFails(
        () -> place().start(reservation, launch("true"), fence), RunbookError.FENCED, "fenced");
    assertThat(shop.asked("SendCommand")).hasSize(1);

    shop.duringPause = () -> {};
    shop.aws.play(
        "answers: [{ operation: 'ssm:GetCommandInvocation', error: AccessDeniedException, message: forbidden }]");
    assertFails(() -> start(reservation, "true"), RunbookError.OUTCOME_UNKNOWN, "forbidden");
  }

  @Test
  void aDiagnosisSendsWithTheChangeRoleAndCountsNoTarget() {
    shop.mode = Mode.DIAGNOSE;

    place(WEB, true).reserve("step", LONG);

    assertThat(shop.aws.caller(shop.asked("SendCommand").getFirst())).contains("tasuki-change");
    assertThat(shop.aws.caller(shop.asked("GetCommandInvocation").getFirst()))
        .contains("tasuki-read");
    assertThat(shop.asked("DescribeTags")).isEmpty();
  }

  @Test
  void nothingIsSentToAnUndeclaredOrProtectedInstance() {
    describeAs("running", "database");
    assertFails(() -> place(OFFLINE, true).find("step"), RunbookError.NOT_LISTED, "role=web");
    shop.aws.play(
        "answers: [{ operation: 'ec2:DescribeTags', answer: { Tags: [{ ResourceId: %s, Key: keep, Value: always }] } }]"
            .formatted(WEB));
    assertFails(
        () -> start(new Reservation("step", "abcdef"), "true"),
        RunbookError.TARGET_UNTOUCHABLE,
        "keep");

    assertThat(shop.asked("SendCommand")).isEmpty();
  }

  @Test
  void anOfflineAgentIsWaitedForAndATerminatedInstanceHasLostItsScript() {
    Reservation reservation = new Reservation("step", "abcdef");
    describeAs("running", "web");
    SsmPlace place = place(OFFLINE, false);
    assertFails(
        () -> place.observe(reservation, 0, 0, LONG), RunbookError.TARGET_UNSENT, "SSM Agent");

    describeAs("terminated", "web");
    assertThat(place.observe(reservation, 0, 0, LONG).state()).isInstanceOf(ScriptState.Lost.class);
    assertThat(place(OFFLINE, false).observe(reservation, 0, 0, LONG).state())
        .isInstanceOf(ScriptState.Lost.class);
  }

  @Test
  void anUnknownUserIsNotReplacedByTheAgents() {
    user = "no-such-user";

    assertFails(() -> place().reserve("step", LONG), RunbookError.TARGET_DENIED, "runuser");
    assertThat(home.resolve("state")).isEmptyDirectory();
  }

  @Test
  @OnlyInLongSuite
  void motoAcceptsTheRequestsAndItsEmptySuccessIsNotBelieved() throws IOException {
    shop.close();
    shop = new AccountUnderTest(FakeAwsSetup.beforeMoto(), home, AccountUnderTest.ROLES);
    // moto loads a service at its first request, which can take longer than a change may.
    shop.aws.call("ssm:ListCommands", "{}");

    assertFails(
        () -> place(WEB, true).reserve("step", LONG), RunbookError.TARGET_TRANSIENT, "incomplete");
  }

  private Runnable delayedStart(Reservation reservation) {
    shop.duringPause = () -> {};
    assertFails(
        () -> start(reservation, "echo " + reservation.name() + " >>ran"),
        RunbookError.OUTCOME_UNKNOWN,
        "no answer");
    shop.duringPause = agent::deliver;
    return agent.delay();
  }

  private void describeAs(String state, String role) {
    shop.aws.play(
        """
        answers:
          - operation: ec2:DescribeInstances
            answer: { Reservations: [{ Instances: [{ InstanceId: %s, State: { Name: %s }, Tags: [{ Key: role, Value: %s }] }] }] }
        """
            .formatted(OFFLINE, state, role));
  }

  private SsmPlace place() {
    return place(WEB, false);
  }

  private SsmPlace place(String instance, boolean reads) {
    SsmRunner ssm =
        new SsmRunner(
            List.of(WEB),
            new TreeMap<>(Map.of("role", "web")),
            Optional.of(home.resolve("state").toString()));
    RunnerIdentity identity =
        new RunnerIdentity(
            "app", reads, false, List.of(), Optional.empty(), Optional.of(user), Optional.empty());
    Runner runner =
        new Runner(
            "hosts",
            ssm,
            new TreeMap<>(Map.of("app", identity)),
            new TreeMap<>(),
            List.of("stop"),
            List.of("shop"),
            List.of(),
            false);
    return new SsmPlace(
        shop.calls,
        shop.step(),
        new RunnerGrant(
            runner, identity, Optional.of(instance), Optional.empty(), Optional.empty()),
        ssm);
  }

  private void start(Reservation reservation, String text) {
    place().start(reservation, launch(text), () -> {});
  }

  private ScriptLaunch launch(String text) {
    return new ScriptLaunch(
        List.of("sh"),
        "cd \"$DIR\" || exit; " + text,
        Map.of("DIR", home.toString()),
        Map.of(),
        LONG);
  }

  private FakeSsmAgent.Printed sh(String text) {
    ShellResult result =
        LocalShell.sh(home, "unset HOME; export XDG_RUNTIME_DIR=\"$PWD\"; " + text);
    return new FakeSsmAgent.Printed(result.exitStatus(), result.stdout(), result.stderr());
  }

  private static String text(List<OutputChunk> chunks) {
    return chunks.stream()
        .map(chunk -> new String(chunk.bytes(), UTF_8))
        .collect(Collectors.joining());
  }

  private static void assertFails(Runnable call, RunbookError error, String words) {
    assertThatThrownBy(call::run)
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            RunbookException.class, e -> assertThat(e.error()).isEqualTo(error));
  }
}
