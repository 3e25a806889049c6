package dev.tasuki.e2e.failover;

import static dev.tasuki.e2e.failover.Regions.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.Cli;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.protocol.failover.Witness;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.delayed.DelayedStartWorkflow;
import dev.tasuki.starter.run.RunIds;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.failover.HeartbeatWorkflow;
import dev.tasuki.workflows.failover.SideWatch;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test leaves both sides running and connected. Every second failover is a failback. */
@Tag(LongSuite.FAILOVER)
@OnlyInLongSuite
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class FailoverIT {
  private Regions regions;

  /** A test that fails may leave a side dead, and each later one would wait minutes for it. */
  private boolean sideIsDead;

  /** What the old side has done by its end, of which the standby knows nothing. */
  private enum Lost {
    APPROVAL_AND_BOTH_CHANGES,
    ANSWER_AND_SECOND_CHANGE,
    ANSWER_OF_A_CHANGE,
    REQUEST_WITHOUT_EFFECT,
    APPROVAL_AND_A_CHANGE_IN_FLIGHT
  }

  @BeforeAll
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    assumeTrue(SshHosts.isPossible(), "hosts need root on Debian");
    regions = new Regions(folder);
    regions.start();
  }

  @BeforeEach
  void needsBothSides() {
    assumeFalse(sideIsDead, "an earlier test has failed, and has left a side dead");
  }

  @AfterAll
  void stop() throws IOException {
    if (regions != null) {
      regions.close();
    }
  }

  @Test
  @Order(1)
  void doctorSaysWhetherTheStandbyCouldTakeOver() throws IOException {
    regions.awaitReplicated(HeartbeatWorkflow.TYPE);
    assertThat(regions.standby.administer("doctor").text())
        .contains("The standby osaka could not take over now", "arrived in the payload store");
    assertThat(
            regions
                .standby
                .type("aiko", "start fresh -p entry=a --mode execute --reason test --yes")
                .text())
        .contains("this side is the standby");

    regions.copyPayloads(regions.active, regions.standby);
    Cli.Said ready = regions.standby.administer("doctor");
    System.out.println(ready.text());
    assertThat(ready.text()).contains("The standby osaka could take over now.");
    assertThat(ready.code()).as(ready.text()).isZero();
    Witness witness =
        new Witness(new PayloadFolder(regions.active.folder.resolve("witness")), Cluster.NAMESPACE);
    await(() -> "the standby has not reported", () -> isReady(witness));
    assertThat(regions.active.administer("doctor").text())
        .contains("The standby osaka could take over now.");
  }

  private static boolean isReady(Witness witness) {
    try {
      return witness.readiness("osaka").filter(it -> it.problems().isEmpty()).isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static IntStream interruptions() {
    return IntStream.rangeClosed(1, Integer.getInteger("tasuki.failovers", 20));
  }

  @ParameterizedTest
  @MethodSource("interruptions")
  @Order(3)
  void afterTheActiveSideIsKilledNoEffectHappensTwice(int number) throws IOException {
    Responder responder = new Responder(regions);
    Lost lost = Lost.values()[(number - 1) % Lost.values().length];
    List<String> entries = Regions.CLASSES.stream().map(kind -> kind + "-" + number).toList();
    List<String> runs =
        Regions.CLASSES.stream().map(kind -> responder.start(kind, kind + "-" + number)).toList();
    runs.forEach(responder::awaitRequest);
    runs.forEach(regions::awaitReplicated);
    interrupt(lost, responder, runs, entries);

    long version = takeOver(responder, "fresh-" + number);
    Map<String, RunView> ended = responder.finishAll();

    System.out.println("FAILOVER " + number + " " + lost + ": " + responder.answers);
    for (String entry : entries) {
      assertThat(regions.effects(entry + "-first")).as(entry + "-first").isOne();
      assertThat(regions.effects(entry + "-second")).as(entry + "-second").isOne();
      RunView run = requireNonNull(ended.get(entry));
      assertThat(run.state()).as(entry).isEqualTo(RunState.DONE);
      assertThat(run.result().english()).contains("Temporal failed over");
    }
    assertThat(requireNonNull(ended.get("fresh-" + number)).result().english())
        .doesNotContain("failed over");
    bringBack(version);
    assertThat(entries)
        .allMatch(it -> regions.effects(it + "-first") + regions.effects(it + "-second") == 2);
  }

  private void interrupt(Lost lost, Responder responder, List<String> runs, List<String> entries)
      throws IOException {
    if (lost != Lost.APPROVAL_AND_BOTH_CHANGES) {
      regions.books.hold();
      regions.host.write("/srv/hold", "");
    }
    if (lost == Lost.APPROVAL_AND_BOTH_CHANGES || lost == Lost.APPROVAL_AND_A_CHANGE_IN_FLIGHT) {
      regions.disconnect();
    }
    // The script comes first, because the other requests time out within seconds.
    runs.reversed().forEach(responder::approve);
    awaitAsked(entries, "-first");
    if (lost != Lost.APPROVAL_AND_BOTH_CHANGES && lost != Lost.APPROVAL_AND_A_CHANGE_IN_FLIGHT) {
      runs.forEach(regions::awaitReplicated);
      regions.disconnect();
    }
    if (lost == Lost.APPROVAL_AND_BOTH_CHANGES || lost == Lost.ANSWER_AND_SECOND_CHANGE) {
      release(true);
      // An attempt that has timed out under load asks on the old side too.
      new Responder(regions, responder.open).finishAll();
    }
    killActiveSide();
    release(lost != Lost.REQUEST_WITHOUT_EFFECT);
  }

  private void killActiveSide() {
    sideIsDead = true;
    regions.active.kill();
  }

  private void awaitAsked(List<String> entries, String step) {
    await(
        () -> "not every change was sent",
        () ->
            entries.stream()
                .map(entry -> entry + step)
                .allMatch(
                    it -> regions.books.firstAsked(it).isPresent() || regions.effects(it) > 0));
  }

  private void release(boolean withEffect) throws IOException {
    regions.books.release(withEffect);
    Files.deleteIfExists(regions.host.file("/srv/hold"));
  }

  /** Fails over, starts a new run, and confirms as soon as that is possible. */
  private long takeOver(Responder responder, String entry) {
    long version = regions.failOver();
    Instant at = regions.active.temporal.replication().orElseThrow().changedAt().orElseThrow();
    String fresh = responder.start("fresh", entry);
    await(() -> responder.show(fresh), () -> regions.books.firstAsked(entry + "-look").isPresent());
    await(
        () -> regions.active.type("ben", "freezes").text(),
        () -> regions.active.type("ben", "freezes").text().contains("--failover " + version));
    responder.order("resume --failover " + version + " --reason checked");
    Instant confirmed = Instant.now();
    await(() -> responder.show(fresh), () -> regions.effects(entry + "-first") > 0);

    Instant changed = regions.books.firstAsked(entry + "-first").orElseThrow();
    System.out.printf(
        "TIMES %s: first read %d ms, confirmed %d ms, first change %d ms%n",
        entry,
        Duration.between(at, regions.books.firstAsked(entry + "-look").orElseThrow()).toMillis(),
        Duration.between(at, confirmed).toMillis(),
        Duration.between(at, changed).toMillis());
    assertThat(changed).isAfterOrEqualTo(at.plus(SideWatch.FENCING));
    return version;
  }

  /** The old side returns while its Temporal still believes that it is active. */
  private void bringBack(long version) throws IOException {
    regions.standby.temporal.start();
    regions.standby.startTasuki();
    regions.connect();
    regions.awaitStandbyKnows(version);
    sideIsDead = false;
  }

  @Test
  @Order(2)
  void whatTheStandbyNeverHeardOfLetsNoChangeThroughAndIsReported() throws IOException {
    Responder responder = new Responder(regions);
    String denied = responder.start("probe", "denied");
    String aborted = responder.start("probe", "aborted");
    List.of(denied, aborted).forEach(responder::awaitRequest);
    regions.books.hold();
    responder.approve(aborted);
    awaitAsked(List.of("aborted"), "-first");
    responder.order("pause " + aborted + " --reason wait");
    release(true);
    await(() -> responder.show(aborted), () -> responder.show(aborted).contains("[paused]"));
    responder.order("start fresh -p entry=cancelled --mode execute --reason test --yes --at 1m");
    String delayed =
        Json.read(regions.active.type("ben", "delayed --output json").text(), JsonNode.class)
            .at("/0/run")
            .asText();
    List.of(
            denied,
            aborted,
            SwitchesWorkflow.ID,
            DelayedStartWorkflow.idOf(RunIds.hashOf(delayed).orElseThrow()))
        .forEach(regions::awaitReplicated);
    regions.disconnect();
    responder.order("delayed cancel " + delayed);
    responder.deny(denied);
    responder.order("abort " + aborted + " --leave --reason no");
    String forgotten = regions.active.start("fresh", "forgotten");
    await(() -> responder.show(forgotten), () -> regions.effects("forgotten-first") > 0);
    responder.order("freezes declare lost-freeze --environment staging --reason sale");
    killActiveSide();

    long version = takeOver(responder, "fresh-0");
    responder.order("resume " + aborted);
    await(
        () -> responder.show(aborted), () -> responder.show(aborted).contains("may have aborted"));
    System.out.println(responder.show(aborted));
    assertThat(regions.effects("aborted-second")).isZero();
    assertThat(regions.active.view(denied).orElseThrow().open().approvals()).hasSize(1);
    assertThat(regions.active.administer("audit verify").text()).contains("Gap: The other side");

    regions.active.reach("other", regions.standby.folder.resolve("stores"));
    await(
        () -> regions.active.administer("audit --kind restore").text(),
        () ->
            regions
                .active
                .administer("audit --kind restore")
                .text()
                .contains("has lost the run " + forgotten));
    await(() -> responder.show(denied), () -> responder.show(denied).contains("[denied]"));
    assertThat(regions.active.type("ben", "freezes").text()).contains("lost-freeze");
    Cli.Said apart = regions.active.administer("audit verify");
    System.out.println(
        apart.text() + regions.active.administer("audit --kind restore,failover").text());
    assertThat(apart.text()).contains("Gap: The old side's journal ends at");

    await(
        () -> regions.active.type("ben", "delayed").text(),
        () -> regions.active.type("ben", "delayed").text().contains("may have been lost"));

    responder.order("abort " + aborted + " --leave --reason again");
    bringBack(version);
    await(
        () -> regions.active.administer("audit verify").text(),
        () -> regions.active.administer("audit verify").text().contains("without a gap"));
    assertThat(regions.effects("denied-first") + regions.effects("aborted-second")).isZero();
    assertThat(regions.effects("cancelled-first")).isZero();
  }

  @Test
  @Order(5)
  void anOpenRunNamesTheValueThatItLacksAndGoesOnOnceThatArrives() throws IOException {
    Responder responder = new Responder(regions);
    String run = responder.start("large", "lacking");
    responder.awaitRequest(run);
    regions.awaitReplicated(run);
    regions.disconnect();
    killActiveSide();

    long version = takeOver(responder, "fresh-beside");
    await(() -> responder.show(run), () -> responder.show(run).contains("not been replicated yet"));
    assertThat(responder.show(run)).containsPattern("the value \\S*[0-9a-f]{64}");
    assertThat(regions.effects("lacking-first")).isZero();

    regions.copyPayloads(regions.standby, regions.active);
    assertThat(requireNonNull(responder.finishAll().get("lacking")).state())
        .isEqualTo(RunState.DONE);
    assertThat(regions.effects("lacking-first")).isOne();
    bringBack(version);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Order(4)
  void aSideThatIsCutOffAndAliveChangesNothingOnceTheOtherMay(boolean reachesWitness)
      throws IOException {
    Responder responder = new Responder(regions);
    String suffix = reachesWitness ? "-told" : "-alone";
    List<String> runs =
        Regions.CLASSES.stream().map(kind -> responder.start(kind, kind + suffix)).toList();
    runs.forEach(responder::awaitRequest);
    runs.forEach(regions::awaitReplicated);
    regions.disconnect();
    Side old = regions.active;
    if (!reachesWitness) {
      old.lose("witness");
    }
    int logged = old.log().length();

    long version = takeOver(responder, "fresh" + suffix);
    String reason = reachesWitness ? "the other side has taken over" : "the witness at";
    assertThat(old.log().substring(logged)).contains(reason);
    if (!reachesWitness) {
      runs.forEach(run ->
          assertThat(old.type("ben", Responder.approval(old.view(run).orElseThrow())).code())
              .isZero());
      for (String run : runs) {
        await(
            () -> old.type("ben", "show " + run).text(),
            () -> old.type("ben", "show " + run).text().contains(reason));
      }
    }
    assertThat(Regions.CLASSES).allMatch(kind -> regions.effects(kind + suffix + "-first") == 0);
    responder.finishAll();

    regions.connect();
    regions.awaitStandbyKnows(version);
    runs.forEach(regions::awaitReplicated);
    assertThat(Regions.CLASSES)
        .allMatch(kind -> regions.effects(kind + suffix + "-first") == 1)
        .allMatch(kind -> regions.effects(kind + suffix + "-second") == 1);
  }
}
