package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static dev.tasuki.activities.tests.kubernetes.Refusals.assertStale;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.kubernetes.container.PodWorks;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.kubernetes.DebugPod;
import dev.tasuki.catalogue.kubernetes.Exec;
import dev.tasuki.configuration.targets.PodWork.Command;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.runs.payload.PayloadMemory;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.values.error.RunbookError;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Commands and containers in pods that run, with no right that their contracts do not name. A
 * command goes through the API server to kwok, which runs it on this machine.
 */
class ContainerHandlersIT {
  private static final int MOST = 64 * 1024;

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  private final ClusterHandlers onCluster = shop.onCluster();
  private final PayloadStore store = new PayloadMemory();
  @TempDir private Path marks;

  @BeforeEach
  void open() {
    shop.barePod("db", 1, "", "");
    shop.awaitRunning(1);
  }

  private static Command command(String command, boolean safe, String... argv) {
    return new Command(command, List.of(argv), List.of(), safe);
  }

  private PodWorks works(int digit) {
    return Works.of(
        digit,
        Optional.of(store),
        command("say", true, "echo", "[a-z =&+%]{1,40}"),
        command("list", true, "ls", "/nowhere-[a-z]{1,9}"),
        command("count", true, "seq", "[0-9]{1,6}"),
        command("wait", false, "sleep", "[0-9]"),
        command("mark", false, "mktemp", "-p", "/[A-Za-z0-9/_.-]{1,200}"));
  }

  private HandlersOnCluster executing() {
    return onCluster.handlersOf(
        HandlersOnCluster.permissions(Exec.CONTRACT, Map.of("again", Exec.NEVER)), works(1));
  }

  private HandlersOnCluster debugging() {
    return onCluster.handlersOf(HandlersOnCluster.permissions(DebugPod.CONTRACT), works(1));
  }

  private Exec.Input exec(String command, String again, String... args) {
    return new Exec.Input(
        command, again, shop.namespace(), "db", "", List.of(args), Duration.ofSeconds(20));
  }

  private static RealAttempt ungated() {
    return again(RealAttempt.ungated(), Exec.NEVER);
  }

  private static RealAttempt again(RealAttempt attempt, String again) {
    return attempt.input(Map.of("again", again));
  }

  private Exec.Output run(HandlersOnCluster handlers, String command, String... args) {
    return handlers.output(Exec.CONTRACT, exec(command, Exec.NEVER, args), ungated());
  }

  /** How often {@code mark} was run. */
  private long marked() throws IOException {
    try (Stream<Path> all = Files.list(marks)) {
      return all.count();
    }
  }

  private void replacePod() {
    Pod old = shop.pods().getFirst();
    shop.client().resource(old).withGracePeriod(0).delete();
    shop.await(() -> shop.pods().isEmpty());
    shop.barePod("db", 1, "", "");
    shop.awaitRunning(1);
  }

  private List<EphemeralContainer> added() {
    return shop.pods().getFirst().getSpec().getEphemeralContainers();
  }

  @Test
  void aCommandRunsOnceAndItsWordsAndExitCodeAreTold() throws IOException {
    HandlersOnCluster handlers = executing();
    Exec.Input mark = exec("mark", Exec.NEVER, "-p", marks.toString());
    Look look = handlers.look(Exec.CONTRACT, mark, ungated());
    assertThat(look.fidelity()).isEqualTo(Fidelity.NONE);
    assertThat(look.effects().getFirst()).contains("mktemp", marks.toString());
    assertThat(marked()).as("a look runs nothing").isZero();

    Exec.Output output =
        handlers.output(Exec.CONTRACT, mark, again(RealAttempt.approved(look.facts()), Exec.NEVER));

    assertThat(output.succeeded()).as(output.reason()).isTrue();
    assertThat(output.exitCode()).isZero();
    assertThat(output.output().text()).startsWith(marks.toString());
    assertThat(output.uid()).isEqualTo(shop.pods().getFirst().getMetadata().getUid());
    assertThat(marked()).isEqualTo(1);
  }

  @Test
  void argumentsArriveAsTheyAreAndSecretsAreMasked() {
    HandlersOnCluster handlers = executing();
    assertThat(run(handlers, "say", "a b&c=d+e %f").output().text()).isEqualTo("a b&c=d+e %f\n");
    assertThat(run(handlers, "say", "password=hunter").output().text()).isEqualTo("password=***\n");
  }

  /** kwok tells no exit codes but 0; {@code ExecSocketTest} has those of a kubelet. */
  @Test
  void anEndWithoutAnExitCodeIsAnUnknownOutcome() {
    HandlersOnCluster handlers = executing();
    assertRefused(
        RunbookError.OUTCOME_UNKNOWN,
        () -> run(handlers, "list", "/nowhere-here"),
        "without an exit code");
  }

  @Test
  void outputIsBoundedAndWhatWasReadOfItIsStored() throws Exception {
    HandlersOnCluster handlers = executing();
    Exec.Output output = run(handlers, "count", "99999");

    assertThat(output.succeeded()).isTrue();
    assertThat(output.output().cut()).isTrue();
    assertThat(output.output().bytes()).isEqualTo(MOST);
    assertThat(output.output().text()).hasSize(16 * 1024);
    assertThat(store.get(output.output().stored()).orElseThrow()).hasSize(MOST);
  }

  @Test
  void aCommandThatIsNotSafeIsLeftToAPersonAfterALostAttempt() throws IOException {
    assertThat(Exec.CONTRACT.facts(new TreeMap<>(Map.of("again", Exec.NEVER))).repeat())
        .isEqualTo(Repeat.ASK);
    assertThat(Exec.CONTRACT.facts(new TreeMap<>(Map.of("again", Exec.SAFE))).repeat())
        .isEqualTo(Repeat.SAFE);
    HandlersOnCluster handlers = executing();
    Exec.Input mark = exec("mark", Exec.NEVER, "-p", marks.toString());
    assertRefused(
        RunbookError.FENCED,
        () -> handlers.act(Exec.CONTRACT, mark, ungated().lostAfter(0)),
        "lost");
    assertThat(marked()).as("fenced before anything is sent").isZero();

    assertRefused(
        RunbookError.OUTCOME_UNKNOWN,
        () ->
            handlers.act(
                Exec.CONTRACT,
                exec("wait", Exec.NEVER, "3"),
                new PacedAttempt(ungated(), () -> {}).lostAfter(0)),
        "was under way");
  }

  @Test
  void aCommandThatTakesTooLongHasAnUnknownOutcome() {
    HandlersOnCluster handlers = executing();
    Exec.Input slow =
        new Exec.Input(
            "wait",
            Exec.NEVER,
            shop.namespace(),
            "db",
            "main",
            List.of("9"),
            Duration.ofSeconds(1));
    assertRefused(
        RunbookError.OUTCOME_UNKNOWN,
        () -> handlers.act(Exec.CONTRACT, slow, ungated()),
        "did not end within 1 s");
  }

  @Test
  void aCommandInAnotherPodOrWithOtherArgumentsThanWereApprovedDoesNotRun() throws IOException {
    HandlersOnCluster handlers = executing();
    Exec.Input mark = exec("mark", Exec.NEVER, "-p", marks.toString());
    RealAttempt approved =
        again(
            RealAttempt.approved(handlers.look(Exec.CONTRACT, mark, ungated()).facts()),
            Exec.NEVER);

    assertStale(
        () -> handlers.act(Exec.CONTRACT, exec("say", Exec.NEVER, "hello"), approved), "argv");
    replacePod();
    assertStale(() -> handlers.act(Exec.CONTRACT, mark, approved), "uid");
    assertThat(marked()).isZero();
  }

  @Test
  void whatTheConfigurationDoesNotListDoesNotRun() throws IOException {
    HandlersOnCluster handlers = executing();
    assertRefused(RunbookError.NOT_LISTED, () -> run(handlers, "shell"), "no command \"shell\"");
    assertRefused(
        RunbookError.NOT_LISTED, () -> run(handlers, "mark", "-p", marks + ";id"), "do not fit");
    assertRefused(
        RunbookError.NOT_LISTED,
        () -> run(handlers, "mark", "--dry-run", marks.toString()),
        "do not fit");
    assertRefused(
        RunbookError.NOT_LISTED,
        () ->
            handlers.look(
                Exec.CONTRACT, exec("mark", Exec.SAFE, "-p", marks.toString()), ungated()),
        "does not call command \"mark\" safe");
    Exec.Input elsewhere =
        new Exec.Input(
            "say", Exec.NEVER, "kube-system", "db", "", List.of("hello"), Duration.ofSeconds(5));
    assertRefused(
        RunbookError.NOT_LISTED,
        () -> handlers.act(Exec.CONTRACT, elsewhere, ungated()),
        "in namespace \"kube-system\"");
    assertThat(marked()).isZero();
  }

  @Test
  void aContainerThatIsNotThereTakesNoCommand() {
    HandlersOnCluster handlers = executing();
    Exec.Input other =
        new Exec.Input(
            "say",
            Exec.NEVER,
            shop.namespace(),
            "db",
            "sidecar",
            List.of("hello"),
            Duration.ofSeconds(5));
    assertRefused(
        RunbookError.TARGET_INVALID,
        () -> handlers.act(Exec.CONTRACT, other, ungated()),
        "has the containers main");
  }

  private DebugPod.Input debug(String image, String... args) {
    return new DebugPod.Input(image, shop.namespace(), "db", "", List.of(args));
  }

  @Test
  void aContainerForDebuggingIsAddedOnce() {
    HandlersOnCluster handlers = debugging();
    Look look = handlers.look(DebugPod.CONTRACT, debug("tools", "capture"));
    assertThat(look.effects().getFirst()).contains("tools@sha256:0");
    assertThat(added()).as("a look adds nothing").isEmpty();
    RealAttempt first = RealAttempt.approved(look.facts());

    DebugPod.Output output = handlers.output(DebugPod.CONTRACT, debug("tools", "capture"), first);
    DebugPod.Output again =
        handlers.output(DebugPod.CONTRACT, debug("tools", "capture"), first.again());

    assertThat(output.changed()).isTrue();
    assertThat(again.changed()).as("after a lost attempt").isFalse();
    assertThat(added())
        .singleElement()
        .satisfies(container -> {
          assertThat(container.getName()).isEqualTo(output.container());
          assertThat(container.getTargetContainerName()).isEqualTo("main");
          assertThat(container.getSecurityContext().getRunAsNonRoot()).isTrue();
        });
    assertRefused(
        RunbookError.TARGET_CONFLICT,
        () -> handlers.act(DebugPod.CONTRACT, debug("tools", "other")),
        "made of something else");

    handlers.act(
        DebugPod.CONTRACT, debug("tools", "capture"), RealAttempt.ungated().step("another"));
    assertThat(added()).as("beside those that are there").hasSize(2);
  }

  @Test
  void aPodThatTookTheNameSinceTheApprovalGetsNoContainer() {
    HandlersOnCluster handlers = debugging();
    Look look = handlers.look(DebugPod.CONTRACT, debug("tools"));
    replacePod();

    assertStale(
        () -> handlers.act(DebugPod.CONTRACT, debug("tools"), RealAttempt.approved(look.facts())),
        "uid");
    assertThat(added()).isEmpty();
  }

  @Test
  void anImageThatIsNotForDebuggingIsNotPutIntoAPod() {
    HandlersOnCluster handlers = debugging();
    assertRefused(
        RunbookError.NOT_LISTED,
        () -> handlers.act(DebugPod.CONTRACT, debug("plain")),
        "no \"debug: true\"");
    assertRefused(
        RunbookError.NOT_LISTED,
        () -> handlers.act(DebugPod.CONTRACT, debug("other")),
        "it lists: plain, tools");
    assertThat(added()).isEmpty();
  }

  @Test
  void nothingIsRunInAPodOfTasukis() {
    shop.edit(
        shop.pod("db"),
        pod -> pod.getMetadata().getLabels().put("app.kubernetes.io/part-of", "tasuki"));
    HandlersOnCluster executing = executing();
    assertRefused(
        RunbookError.TARGET_UNTOUCHABLE,
        () -> run(executing, "say", "hello"),
        "may-change: [tasuki]");
    HandlersOnCluster debugging = debugging();
    assertRefused(
        RunbookError.TARGET_UNTOUCHABLE,
        () -> debugging.look(DebugPod.CONTRACT, debug("tools", "capture")),
        "may-change: [tasuki]");
  }
}
