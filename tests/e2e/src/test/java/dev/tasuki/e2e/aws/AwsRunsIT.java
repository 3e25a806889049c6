package dev.tasuki.e2e.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import dev.tasuki.e2e.SecretSearch;
import dev.tasuki.e2e.aws.InterruptedAwsRun.PlannedAwsRun;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whole runs of {@code aws.call} on a real Temporal server. The long suite runs each case with each
 * interruption.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(LongSuite.AWS)
final class AwsRunsIT {
  private static final boolean ALL = LongSuite.isRunning();

  /** Narrows the whole matrix, such as to {@code rds:.* KILLED_AFTER}. */
  private static final Pattern ONLY = Pattern.compile(System.getProperty("tasuki.aws-cases", ""));

  private static final String WITH_SECRETS = "200000000000";

  /** Fewer than the activities that a worker runs at once. */
  private static final int AT_ONCE = 48;

  /** Its undos only lose their answers, which saves a start of the worker. */
  private static final Set<String> SAMPLE =
      Set.of(
          "ec2:AuthorizeSecurityGroupIngress ANSWER_LOST",
          "ec2:RunInstances KILLED_DURING",
          "ec2:CreateSnapshot KILLED_BEFORE",
          "rds:StopDBInstance ANSWER_LOST",
          "ec2:RebootInstances KILLED_AFTER",
          "rds:CreateDBSnapshot KILLED_AFTER");

  private final List<PlannedAwsRun> plans =
      ALL
          ? matrix().stream().filter(plan -> ONLY.matcher(plan.toString()).find()).toList()
          : sample();
  @AutoClose private AwsRunsSandbox world;

  static List<PlannedAwsRun> sample() {
    return matrix().stream().filter(plan -> SAMPLE.contains(plan.toString())).toList();
  }

  private static List<PlannedAwsRun> matrix() {
    List<PlannedAwsRun> all = new ArrayList<>();
    for (AwsChangeCase change : AwsChangeCase.all()) {
      for (AwsInterruption interruption : AwsInterruption.values()) {
        all.add(
            new PlannedAwsRun(change, interruption, Long.toString(100_000_000_000L + all.size())));
      }
    }
    return all;
  }

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    Map<String, String> runbooks = new TreeMap<>();
    runbooks.put("secret-care", ResourceText.of(AwsRunsSandbox.class, "secret-care.yaml"));
    plans.forEach(plan -> runbooks.put(plan.change().runbookId(), plan.change().runbook()));
    world =
        AwsRunsSandbox.start(
            folder,
            runbooks,
            Stream.concat(Stream.of(WITH_SECRETS), plans.stream().map(PlannedAwsRun::account))
                .toList());
  }

  @Test
  @Order(1)
  void eachChangeAndItsUndoHappenOnceAndPeopleAreAskedOnlyWhereNobodyCanKnow() {
    SoftAssertions.assertSoftly(
        softly -> Lists.partition(plans, AT_ONCE).forEach(some -> play(some, softly)));
  }

  private void play(List<PlannedAwsRun> some, SoftAssertions softly) {
    List<InterruptedAwsRun> runs =
        some.stream().map(plan -> new InterruptedAwsRun(world, plan)).toList();
    runs = passing(runs, InterruptedAwsRun::awaitGate, softly);

    SharedKills kills = new SharedKills(world, ALL);
    kills.pause();
    runs = passing(runs, InterruptedAwsRun::approve, softly);
    runs = passing(runs, InterruptedAwsRun::awaitPause, softly);
    runs.forEach(run -> kills.interrupt(run, run.plan().change()));
    kills.resumeAndKill();
    runs = passing(runs, InterruptedAwsRun::finishChange, softly);

    kills.pause();
    runs = passing(runs, InterruptedAwsRun::undo, softly);
    runs = passing(runs, InterruptedAwsRun::awaitPause, softly);
    runs.forEach(run -> run.plan().change().undo().ifPresent(undo -> kills.interrupt(run, undo)));
    kills.resumeAndKill();
    passing(runs, InterruptedAwsRun::finishUndo, softly);
  }

  /** A run that fails is reported at the end, and the others go on. */
  private static List<InterruptedAwsRun> passing(
      List<InterruptedAwsRun> runs, Consumer<InterruptedAwsRun> step, SoftAssertions softly) {
    List<InterruptedAwsRun> passed = new ArrayList<>();
    for (InterruptedAwsRun run : runs) {
      softly.check(() -> {
        step.accept(run);
        passed.add(run);
      });
    }
    return passed;
  }

  /** It comes last, so that it also searches what the interrupted runs have left. */
  @Test
  @Order(2)
  void noKeySessionTokenOrSecretAnswerIsAnywhereThatPeopleLook() throws IOException {
    String large = "visible-description ".repeat(4_000);
    world
        .aws()
        .play(
            ResourceText.of(AwsRunsSandbox.class, "secret-care-aws.yaml")
                .replace("ACCOUNT", WITH_SECRETS)
                .replace("LARGE", large));
    String run = world.begin("secret-care", WITH_SECRETS);
    RunView asking =
        world
            .watch()
            .await(
                run,
                "asks",
                view -> !view.open().approvals().isEmpty() || !view.open().held().isEmpty());
    assertThat(asking.open().held()).isEmpty();
    // The approval request is searched while it stands: the message is rewritten once it is
    // answered.
    Supplier<String> chat = () -> Json.write(world.sandbox().slack().fake().messages());
    var _ = Await.until(Duration.ofMinutes(3), () -> chat.get().contains("visible-family"));
    String request = chat.get();
    world.watch().approve(run);
    RunView refused = world.watch().await(run, "is held", view -> !view.open().held().isEmpty());
    assertThat(refused.open().held().getFirst().why()).contains("InvalidParameterValue");
    world.order(run, refused.open().held().getFirst(), WayOn.RETRY);
    RunView end = world.watch().awaitEnd(run);
    assertThat(end.state()).as("%s", end).isEqualTo(RunState.DONE);

    SortedMap<String, String> secrets = SecretSearch.configured(world.sandbox());
    assertThat(secrets).containsKeys("aws-secret-key", "external-id");
    assertThat(Json.write(world.aws().requests()))
        .as("what AWS was sent")
        .contains("planted-password", secrets.get("external-id"));
    assertThat(world.aws().sessionSecrets()).hasSizeGreaterThan(2);
    world.aws().sessionSecrets().forEach(secret -> secrets.put("of a session: " + secret, secret));
    secrets.put("planted", "planted-");
    SortedMap<String, String> places = SecretSearch.places(world.sandbox());
    places.merge("slack", request, String::concat);
    places.put("answers", Json.write(List.of(asking, refused, end)));
    SecretSearch.assertNowhere(secrets, places);
    Map.of(
            "payload store",
            List.of(large, "visible-tunnel"),
            "history " + run,
            List.of("visible-family", "InvalidSignatureException"),
            "slack",
            List.of("visible-family"))
        .forEach((place, texts) ->
            assertThat(texts)
                .as("what is not secret is found in %s", place)
                .allMatch(places.getOrDefault(place, "")::contains));
  }
}
