package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.activities.shipped.BundledHandlers;
import dev.tasuki.activities.shipped.TypedAwsHandlers;
import dev.tasuki.activities.tests.aws.InterruptedStep.Mishap;
import dev.tasuki.activities.tests.aws.InterruptedStep.SentCall;
import dev.tasuki.catalogue.aws.procedure.UpdateAddon;
import dev.tasuki.catalogue.aws.state.ComposedRead;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.testing.LongSuite;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Wherever a typed AWS action is interrupted, it has one effect, and can be undone. The long suite
 * tries every mishap at every request; otherwise one change of each row loses its answer.
 */
@Tag(LongSuite.AWS)
class InterruptedAwsActionsIT {
  private static final boolean WHOLE = LongSuite.isRunning();

  @AutoClose private static RehearsedAccount account;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    account = new RehearsedAccount(folder);
  }

  static Stream<ActionRow> rows() {
    return chosen(ActionRow.ALL);
  }

  static Stream<ActionRow> variations() {
    return chosen(ActionRow.read("variations.yaml"));
  }

  static Stream<ActionRow> changing() {
    return rows().filter(row -> row.has("changes"));
  }

  private static Stream<ActionRow> chosen(List<ActionRow> rows) {
    return rows.stream()
        .filter(row -> row.toString().matches(System.getProperty("tasuki.rows", ".*")));
  }

  @Test
  void everyHandlerHasARow() {
    assertThat(ActionRow.ALL.stream().map(row -> row.text("action")).distinct())
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(
                    TypedAwsHandlers.on(SdkCalls.NONE, InstantSource.system()).stream(),
                    BundledHandlers.on(SdkCalls.NONE).stream())
                .map(handler -> handler.contract().name())
                // These only read and resume nothing, and have tests of their own.
                .filter(name -> ComposedRead.of(name).isEmpty())
                .filter(name -> !name.matches(".*[.](alarms|diagnose|verify|trace-path)"))
                .toList());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void itHasOneEffectAndCanBeUndoneWhereverItIsInterrupted(ActionRow row) {
    List<SentCall> requests = undisturbed(row);
    List<Integer> changes =
        IntStream.range(0, requests.size()).filter(i -> requests.get(i).changes()).boxed().toList();
    if (!WHOLE) {
      changes.stream()
          .skip(changes.size() * 2L / 3)
          .limit(1)
          .forEach(request -> goesOn(row, request, Mishap.ANSWER_LOST));
      return;
    }
    for (int request = 0; request < requests.size(); request++) {
      for (Mishap mishap :
          changes.contains(request) ? List.of(Mishap.values()) : List.of(Mishap.KILLED_BEFORE)) {
        try {
          boolean undoable = goesOn(row, request, mishap);
          if (undoable && mishap == Mishap.KILLED_AFTER) {
            goesBack(row, request);
          }
        } catch (RuntimeException | AssertionError e) {
          throw new AssertionError(
              "%s at request %d, %s: %s"
                  .formatted(mishap, request, requests.get(request).call(), e.getMessage()),
              e);
        }
      }
    }
  }

  @Test
  void anAddOnIsUpdatedUnderTheApprovalOfAnEarlierRelease() {
    InterruptedStep step = account.begin(ActionRow.named("add-on"));
    step.input.putAll(Map.of("addon", "vpc-cni", "from", "v1.19.6", "version", "v1.20.1"));
    step.approveWithout(UpdateAddon.ROLE);

    assertThat(step.act().changed()).isTrue();
  }

  private static List<SentCall> undisturbed(ActionRow row) {
    InterruptedStep step = account.begin(row);
    assertThat(step.facts().action()).isEqualTo(row.text("action"));
    account.guard();
    Look look = step.approve();
    if (!row.text("action").startsWith("aws.ssm.")) {
      assertThat(look.fidelity()).isEqualTo(step.facts().dryRun());
    }
    assertThat(look.facts()).containsOnlyKeys(step.facts().approvalFacts());
    assertThat(look.effectTexts())
        .isNotEmpty()
        .noneMatch(it -> it.in(Locale.JAPANESE).equals(it.english()));
    assertThat(account.effects()).as("effects of a look").isEmpty();
    assertDone(row, step, step.act());
    assertThat(step.auditIds.sent()).hasSameSizeAs(row.texts("changes")).doesNotContain("");
    return step.sent;
  }

  private static boolean goesOn(ActionRow row, int request, Mishap mishap) {
    InterruptedStep step = account.begin(row);
    step.approve();
    step.interrupt(request, mishap);
    assertDone(row, step, step.resume());
    return undone(row, step);
  }

  private static void goesBack(ActionRow row, int request) {
    InterruptedStep step = account.begin(row);
    step.approve();
    step.interrupt(request, Mishap.KILLED_AFTER);
    undone(row, step);
  }

  private static boolean undone(ActionRow row, InterruptedStep step) {
    Optional<InterruptedStep> undo = step.undo();
    if (undo.isPresent()) {
      undo.get().act();
      assertThat(account.state(row, step))
          .as("after the undo")
          .isEqualTo(row.has("undoes") ? account.wanted(row.forward()) : account.original());
    }
    return undo.isPresent();
  }

  private static void assertDone(ActionRow row, InterruptedStep step, ActionAnswer answer) {
    assertSent(row, step);
    assertAnswered(row, answer);
    assertThat(account.state(row, step)).isEqualTo(account.wanted(row));
  }

  private static void assertAnswered(ActionRow row, ActionAnswer answer) {
    assertThat(answer.changed()).as("counts as a change").isEqualTo(row.has("changes"));
    assertThat(account.filled(answer.output()))
        .containsAllEntriesOf(account.filled(row.map("output")));
    if (!row.has("changes") && row.has("may-repeat")) {
      assertThat(answer.output().get("requestIds"))
          .asInstanceOf(InstanceOfAssertFactories.LIST)
          .as("the ids of a query's start and of the looks at it")
          .hasSizeGreaterThan(1)
          .doesNotHaveDuplicates();
    }
  }

  private static void assertSent(ActionRow row, InterruptedStep step) {
    Predicate<String> once = operation -> !row.texts("may-repeat").contains(operation);
    assertThat(account.effects().stream().filter(once).toList())
        .isEqualTo(row.texts("changes").stream().filter(once).toList());
    String requests =
        step.sent.stream()
            .map(one -> one.call() + " " + one.call().params())
            .collect(Collectors.joining("\n"));
    Tree.texts(account.filled(row.keys()), "sends")
        .forEach(text -> assertThat(requests).contains(text));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("changing")
  void eachFactThatDiffersVoidsTheApproval(ActionRow row) {
    InterruptedStep step = account.begin(row);
    step.approve();
    account.alter(row.forward().map("voided-by"));

    assertThatThrownBy(step::act)
        .hasMessageContaining("not as it was approved")
        .hasMessageContainingAll(
            step.facts().approvalFacts().stream().map(fact -> " " + fact).toArray(String[]::new));
    assertThat(account.effects()).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("variations")
  void itRefusesOrReportsWhatGoesOtherwise(ActionRow row) {
    InterruptedStep step = account.begin(ActionRow.named(row.text("like")));
    step.input.putAll(account.filled(row.map("with")));
    if (row.has("guarded")) {
      account.guard();
    }
    account.play(row.map("play"));
    account.alter(row.map("altered"));

    if (row.has("fails")) {
      assertThatThrownBy(row.text("guarded").equals("look") ? step::approve : step::act)
          .hasMessageContaining(row.text("fails"));
    } else {
      assertAnswered(row, step.act());
    }
    assertSent(row, step);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"snapshots", "control plane", "restore instance", "command", "automation"})
  void aRetryWithANewTokenWaitsForWhatWasBegun(String name) {
    ActionRow row = ActionRow.named(name);
    List<SentCall> requests = undisturbed(row);
    InterruptedStep step = account.begin(row);
    step.interrupt(
        (int) requests.stream().takeWhile(one -> !one.changes()).count() + 1, Mishap.ANSWER_LOST);

    assertDone(row, step, step.retry());
  }

  @Test
  void aRecoveryThatGoesOnLeavesWhatWasWrittenAfterItsCopy() {
    InterruptedStep step = account.begin(ActionRow.named("versions"));
    step.interrupt(6, Mishap.KILLED_BEFORE);
    assertThat(step.sent.getLast().call().params()).containsEntry("destinationKey", "orders/2.csv");
    account.play(
        Map.of("setup", Tree.list(ActionRow.named("versions").keys(), "later").subList(0, 1)));

    step.resume();

    assertThat(account.effects()).containsExactly("CopyObject", "CopyObject");
  }

  @Test
  void aCutOverSaysWhatStaysWithTheOldDatabase() {
    InterruptedStep step = account.begin(ActionRow.named("cut over"));
    assertThat(step.approve().effects()).noneMatch(effect -> effect.contains("password"));
    Map<String, Object> bound =
        Map.of(
            "MasterUserSecret",
            Map.of("SecretArn", "rds!db-1"),
            "IAMDatabaseAuthenticationEnabled",
            true);
    account.alter(Map.of("rds:DescribeDBInstances", Map.of("DBInstances", List.of(bound))));

    assertThat(step.approve().effects())
        .anyMatch(
            effect -> effect.contains("password in rds!db-1 stays with") && effect.contains("-old"))
        .anyMatch(effect -> effect.contains("rds-db:connect name the resource id db-RESTORED"));
  }

  @Test
  void aRestoreNamesWhatIsBoundToItsSource() {
    InterruptedStep step = account.begin(ActionRow.named("restore instance"));
    Map<String, Object> bound =
        Map.of(
            "MasterUserSecret",
            Map.of("SecretArn", "rds!db-1"),
            "IAMDatabaseAuthenticationEnabled",
            true);
    account.alter(Map.of("rds:DescribeDBInstances", Map.of("DBInstances", List.of(bound))));

    assertThat(Tree.texts(step.act().output(), "differences"))
        .contains("masterUserSecret", "resourceId");
  }

  @Test
  void aRestoreToAnotherPointDoesNotTakeTheFirstForItsOwn() {
    InterruptedStep step = account.begin(ActionRow.named("restore instance"));
    step.act();
    step.input.putAll(account.filled(Map.of("snapshot", "shop-nightly")));

    assertThatThrownBy(step::retry).hasMessageContaining("is not from this restore");
  }
}
