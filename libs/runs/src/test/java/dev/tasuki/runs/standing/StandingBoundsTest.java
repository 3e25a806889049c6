package dev.tasuki.runs.standing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.testing.SamplePreview;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StandingBoundsTest {
  private static final Instant NOW = Instant.parse("2027-01-04T03:00:00Z");
  private static final Person MEMBER = new Person("taro", List.of());
  private static final StandingTerms TERMS =
      new StandingTerms(
          "fix",
          "sha256:1",
          "none",
          "alert:main",
          ValueBound.parse("*"),
          new TreeMap<>(),
          new TreeMap<>(
              Map.of("namespace", ValueBound.parse("shop"), "replicas", ValueBound.parse("1..5"))),
          new TreeMap<>(),
          Risk.DISRUPTIVE,
          List.of(),
          List.of("unmanaged-pods"),
          2,
          1,
          NOW.plus(Duration.ofDays(30)),
          Optional.empty());
  private static final StandingRecord REQUEST =
      new StandingRecord("sa-1", TERMS, MEMBER, "", NOW, Optional.empty());
  private static final StandingEvent REQUESTED =
      new StandingEvent.Requested(Signed.unsigned(REQUEST));
  private static final StandingBoard BOARD = StandingBoard.EMPTY.after(REQUESTED, NOW);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shop, cart | "cart"           | true
          shop、cart | "cart"           | true
          shop       | "shop-2"         | false
          shop,cart  | ["shop", "cart"] | true
          shop,cart  | ["shop", "etc"]  | false
          shop       | []               | false
          1..5       | 5                | true
          1..5       | 5.5              | false
          1..5       | 0                | false
          *          | []               | true
          """)
  void aBoundAllowsOnlyWhatItNames(String bound, String json, boolean allowed) {
    assertThat(ValueBound.parse(bound).allows(Optional.of(Json.read(json, Object.class))))
        .isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shop,cart | cart,etc | true
          shop      | cart     | false
          shop      | *        | true
          1..5      | *        | true
          1..5      | 5..9     | true
          1..5      | 6..9     | false
          1..5      | 0,5      | true
          1..5      | 0,five   | false
          """)
  void twoBoundsOverlapIfAValueKeepsBoth(String one, String other, boolean overlap) {
    assertThat(ValueBound.parse(one).overlaps(ValueBound.parse(other)))
        .isEqualTo(ValueBound.parse(other).overlaps(ValueBound.parse(one)))
        .isEqualTo(overlap);
  }

  @Test
  void neitherAPatternNorAStarInARunsValueIsAWildcard() {
    assertThatThrownBy(() -> ValueBound.parse("shop-*")).hasMessageContaining("is not a bound");
    assertThat(ValueBound.exactly(Optional.of("*")).allows(Optional.of("shop"))).isFalse();
  }

  @Test
  void aStrayCommaDoesNotAllowTheEmptyValue() {
    assertThatThrownBy(() -> ValueBound.parse("shop,")).hasMessageContaining("is not a bound");
  }

  private static BoundedChange change(
      Risk risk, boolean cleanup, Map<String, Object> input, Map<String, Object> facts) {
    return new BoundedChange(
        "step",
        "kubernetes.scale",
        risk,
        "none",
        cleanup,
        new TreeMap<>(input),
        List.of(),
        new TreeMap<>(facts),
        List.of("namespace", "name"));
  }

  private static String why(boolean cleanup, Map<String, Object> input, Map<String, Object> facts) {
    return TERMS
        .whyOutside(change(Risk.DISRUPTIVE, cleanup, input, facts))
        .map(Text::english)
        .orElse("");
  }

  @Test
  void aChangeKeepsEveryBoundAndAnUndoThoseOfItsPlace() {
    Map<String, Object> many = Map.of("namespace", "shop", "replicas", 9);

    assertThat(why(false, many, Map.of()))
        .isEqualTo("The value of replicas is \"9\", and it allows only 1 to 5.");
    assertThat(why(true, many, Map.of())).isEmpty();
    assertThat(why(true, Map.of("namespace", "etc"), Map.of())).contains("namespace");
    assertThat(why(false, Map.of("name", "a-node"), Map.of())).contains("namespace");
    assertThat(
            TERMS.whyOutside(change(Risk.DANGEROUS, false, Map.of("namespace", "shop"), Map.of())))
        .isPresent();
  }

  private static BoundedChange applying(String step, Object preview) {
    return new BoundedChange(
        step,
        "script.run",
        Risk.DISRUPTIVE,
        "none",
        false,
        new TreeMap<>(Map.of("host", "infra-1", "preview", preview)),
        List.of(),
        new TreeMap<>(),
        List.of("host"));
  }

  private static String whyNot(Object preview) {
    return TERMS.whyOutside(applying("apply", preview)).map(Text::english).orElse("");
  }

  @Test
  void onlyAPreviewThatCountsEverythingAndDestroysNothingIsCovered() {
    assertThat(whyNot(SamplePreview.with(Map.of()))).isEmpty();
    assertThat(whyNot(SamplePreview.with(Map.of("destroyed", 1)))).contains("destroys");
    assertThat(whyNot(SamplePreview.with(Map.of("losses", List.of("db"))))).contains("destroys");
    assertThat(whyNot(SamplePreview.with(Map.of("forecast", true)))).contains("forecast");
    for (String count : List.of("added", "changed", "destroyed")) {
      assertThat(whyNot(SamplePreview.without(count))).contains("all three counts");
    }
    assertThat(whyNot(Map.of("destroyed", 0))).contains("all three counts");
  }

  @Test
  void whatPreviewsAddOrChangeCountsAsObjectsEvenOnOneHost() {
    Object preview = SamplePreview.with(Map.of("added", 2, "changed", 3));
    List<String> keys = new ArrayList<>(applying("network", preview).objects("run"));
    assertThat(BoundedChange.count(keys)).isEqualTo(5);
    keys.addAll(applying("database", preview).objects("run"));
    assertThat(BoundedChange.count(keys)).isEqualTo(10);
  }

  @Test
  void onlyAnAcceptedLossIsCovered() {
    Map<String, Object> input = Map.of("namespace", "shop");

    assertThat(why(false, input, Map.of("localDataLost", List.of(), "lostForGood", List.of("a"))))
        .isEmpty();
    assertThat(why(false, input, Map.of("localDataLost", List.of("a")))).contains("local data");
    assertThat(StandardCatalogue.get().all())
        .flatMap(ActionContract::approvalFacts)
        .containsAll(Stream.of(Loss.values()).map(Loss::fact).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRollbackThatPrunesIsALoss(boolean prune) {
    BoundedChange rollback =
        new BoundedChange(
            "back",
            "argocd.rollback",
            Risk.DISRUPTIVE,
            "none",
            false,
            new TreeMap<>(Map.of("namespace", "shop", "prune", prune)),
            List.of(),
            new TreeMap<>(),
            List.of("namespace"));

    assertThat(TERMS.whyOutside(rollback).isPresent()).isEqualTo(prune);
  }

  private static StartRecord start(String sender, Optional<Occasion> occasion) {
    return new StartRecord(
        "fix:none:1",
        "sha256:1",
        new TreeMap<>(),
        Target.none(),
        new Person(sender, List.of()),
        Mode.EXECUTE,
        "",
        Optional.empty(),
        NOW,
        Optional.empty(),
        occasion);
  }

  @Test
  void anotherSenderAnAgentAndADrillAreNotCovered() {
    assertThat(TERMS.whyOutside(start("alert:main", Occasion.of("INC-1", false)))).isEmpty();
    assertThat(
            List.of(
                start("alert:other", Optional.empty()),
                start("alert:main", Occasion.of("", true)),
                start("alert:main", Optional.of(new Occasion("", false).proposedBy("api:holmes")))))
        .allMatch(it -> TERMS.whyOutside(it).isPresent());
  }

  private static StandingEvent use(String run, List<String> objects) {
    return new StandingEvent.Used("sa-1", 1, new RootRun(run, run), run, "digest", objects);
  }

  @Test
  void aRunCountsOnceForADayAndItsObjectsAddUp() {
    List<String> pods =
        change(
                Risk.DISRUPTIVE,
                false,
                Map.of("namespace", "shop"),
                Map.of("pods", List.of("a", "b")))
            .objects("first");
    StandingBoard used = BOARD.after(use("first", pods), NOW).after(use("first", pods), NOW);

    assertThatThrownBy(() -> used.after(use("first", List.of("more")), NOW))
        .hasMessageContaining("3 objects");
    assertThatThrownBy(() -> used.after(use("second", pods), NOW.plus(Duration.ofHours(23))))
        .hasMessageContaining("limit of 1 run");
    assertThat(
            used.after(use("second", pods), NOW.plus(Duration.ofDays(1)))
                .approvals()
                .getFirst()
                .timesUsed())
        .isEqualTo(2);
    assertThatThrownBy(() ->
            used.after(
                new StandingEvent.Used(
                    "sa-1", 1, new RootRun("first", "again"), "first", "digest", pods),
                NOW))
        .hasMessageContaining("current uses");
    assertThatThrownBy(() -> used.after(use("second", pods), TERMS.until()))
        .hasMessageContaining("expired");
  }

  /** Each call is a run, the path of its script, and the host. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          r stop a, r start a                                          | 1
          r each.0/stop a, r each.0/start a, r each.1/stop b           | 2
          r first.0/stop a, r first.1/stop b, r then.0/start b         | 2
          r orders.0/refund db, r orders.1/refund db, r report db      | 2
          r:orders.0 refund db, r:orders.1 refund db                   | 2
          r each.0/in.0/x a, r each.0/in.1/x a, r each.1/in.0/x a      | 3
          """)
  void stepsAtOnePlaceShareAnObjectButAStepThatComesAgainCountsAgain(String calls, int objects) {
    List<String> keys =
        Stream.of(calls.split(", ", -1))
            .map(call -> call.split(" ", -1))
            .flatMap(call ->
                new BoundedChange(
                        call[1],
                        "script.run",
                        Risk.DISRUPTIVE,
                        "none",
                        false,
                        new TreeMap<>(Map.of("runner", "web", "host", call[2])),
                        List.of("env"),
                        new TreeMap<>(),
                        List.of("runner", "host"))
                    .objects(call[0]).stream())
            .toList();

    assertThat(BoundedChange.count(keys)).isEqualTo(objects);
  }

  @Test
  void neitherAnOldGrantNorAnOldRequestCanBeSentAgain() {
    StandingEvent grant =
        new StandingEvent.Decided(
            Signed.unsigned(new GrantRecord("sa-1", REQUEST.digest(), 1, true, MEMBER, "", NOW)));
    StandingBoard suspended =
        BOARD
            .after(grant, NOW)
            .after(new StandingEvent.Suspended("sa-1", 1, Text.literal("it failed")), NOW);

    assertThat(suspended.after(REQUESTED, NOW).approvals().getFirst().grants()).isEmpty();
    assertThatThrownBy(() -> suspended.after(grant, NOW))
        .hasMessageContaining("not as it was shown");
    assertThatThrownBy(() -> StandingBoard.EMPTY.after(REQUESTED, NOW.plus(Duration.ofHours(1))))
        .hasMessageContaining("too long ago");
  }
}
