package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.MeasuredShop.NOW;
import static dev.tasuki.diagnosis.MeasuredShop.step;
import static dev.tasuki.diagnosis.metrics.Signal.BUSY;
import static dev.tasuki.diagnosis.metrics.Signal.CPU;
import static dev.tasuki.diagnosis.metrics.Signal.ERRORS;
import static dev.tasuki.diagnosis.metrics.Signal.LATENCY;
import static dev.tasuki.diagnosis.metrics.Signal.LOCKS;
import static dev.tasuki.diagnosis.metrics.Signal.MEMORY;
import static dev.tasuki.diagnosis.metrics.Signal.REQUESTS;
import static dev.tasuki.diagnosis.metrics.Signal.RETRANSMITS;
import static dev.tasuki.diagnosis.metrics.Signal.THROTTLED;
import static dev.tasuki.diagnosis.metrics.Signal.VOLUME_FREE;
import static dev.tasuki.diagnosis.metrics.Signal.VOLUME_SIZE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.KeptSeries;
import dev.tasuki.catalogue.kubernetes.diagnosis.MeasureRecovery;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.metrics.MetricRow;
import dev.tasuki.diagnosis.path.TeamKnowledge;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each rule that reads metrics, beside its healthy twins, under several draws of noise. */
final class MetricRulesTest {
  private static final String CALLS_REDIS = "[{'name':'REDIS_URL','value':'redis://redis:6379'}]";
  private static final double MI = 1 << 20;

  static void expect(UnaryOperator<MeasuredShop> change, String... causes) {
    for (long seed = 1; seed <= 4; seed++) {
      Snapshot snapshot = change.apply(new MeasuredShop(seed)).snapshot();
      assertThat(Recordings.causes(snapshot)).as("seed %d", seed).containsExactly(causes);
      if (causes.length == 0) {
        assertThat(Diagnoser.of(snapshot).harmed()).as("seed %d", seed).isFalse();
      }
    }
  }

  private static MeasuredShop throttled(MeasuredShop shop) {
    return shop.setting("Pod/inventory", "/spec/containers/0/resources/limits/cpu", "'200m'")
        .with(THROTTLED, "inventory", step(.05, 5, .8));
  }

  @Test
  void noiseASpikeAHabitAGapAndMoreTrafficAreNoCause() {
    expect(shop -> shop);
    expect(shop -> shop.with(LATENCY, "api", ago -> ago < 1 && ago > .6 ? 3 : .04));
    expect(shop -> shop.with(LATENCY, "api", ago -> ago % 8 < 2 ? 1 : .04));
    expect(shop -> shop.with(LATENCY, "api", ago -> ago < 4 && ago > 1 ? Double.NaN : .04));
    expect(shop ->
        shop.with(REQUESTS, "api", step(10, 5, 30)).with(LATENCY, "api", step(.04, 5, .09)));
    expect(shop -> shop.slow(2, "api").with(REQUESTS, "api", _ -> .02));
    expect(shop -> shop.with(LATENCY, "api", ago -> ago < 12 && ago > 6 ? 2 : .04));
  }

  @Test
  void theWorkloadWhoseOwnTimeGrewIsBlamedAndNotItsCallers() {
    expect(shop -> shop.slow(1, "inventory", "api", "web"), "slow Deployment/inventory manual");
    expect(shop -> shop.slow(1, "api", "web"), "slow Deployment/api manual");
    expect(
        shop -> shop.slow(.4, "payments").with(REQUESTS, "payments", _ -> 50).slow(2, "api", "web"),
        "slow Deployment/payments manual");
  }

  @Test
  void theHarmComesFirstAndItsSeriesIsKeptSmall() {
    Diagnose.Output found =
        Diagnoser.of(new MeasuredShop(1).slow(1, "inventory", "api", "web").snapshot());

    assertThat(found.harmed()).isTrue();
    assertThat(found.finding().english())
        .startsWith("Since ")
        .containsSubsequence("latency of Deployment/web", "begins in Deployment/inventory");
    assertThat(found.series())
        .extracting(KeptSeries::object)
        .containsExactly("Deployment/web", "Deployment/inventory");
    assertThat(found.series())
        .allSatisfy(one -> {
          assertThat(one.points()).hasSizeBetween(20, 40);
          assertThat(one.since()).isEqualTo(NOW.minusSeconds(300));
        });
    assertThat(found.missingSignals()).contains("retransmits").doesNotContain("latency");
  }

  @Test
  void slowCallersOfOneUnmeasuredWorkloadPointAtIt() {
    expect(
        shop ->
            shop.setting("Deployment/payments", "/spec/template/spec/containers/0/env", CALLS_REDIS)
                .setting("Deployment/cart", "/spec/template/spec/containers/0/env", CALLS_REDIS)
                .slow(1, "cart", "payments", "api", "web"),
        "slow Deployment/redis manual");
  }

  @Test
  void aReleaseIsBlamedIfTheSlownessOutlastsItsStart() {
    expect(shop -> shop.released("api", 5).slow(1, "api", "web"), "slow Deployment/api roll-back");
    expect(shop -> shop.released("api", 20).slow(1, "api", "web"), "slow Deployment/api manual");
    expect(shop ->
        shop.released("api", 2)
            .with(LATENCY, "api", ago -> ago <= 2 && ago > .5 ? 1 : .04)
            .with(THROTTLED, "api", ago -> ago <= 2 && ago > .5 ? .9 : .05));
    expect(
        shop -> shop.released("cart", 5).with(ERRORS, "cart", step(0, 5, .4)),
        "release Deployment/cart roll-back");
    expect(shop -> shop.released("cart", 5));
  }

  @Test
  void throttlingCountsOnlyIfItIsNewAndRequestsSufferOrMay() {
    expect(
        shop -> throttled(shop).slow(.3, "inventory", "api", "web"),
        "cpu-throttled Deployment/inventory raise-cpu");
    expect(
        shop -> throttled(shop).without(LATENCY), "cpu-throttled Deployment/inventory raise-cpu");
    expect(MetricRulesTest::throttled);
    expect(shop -> shop.with(THROTTLED, "inventory", _ -> .6).without(LATENCY));
  }

  @ParameterizedTest
  @CsvSource({"10,true", "25,false", "60,false"})
  void moreTrafficIsRuledOutOnlyIfRequestsHaveNotRisen(double lately, boolean ruledOut) {
    Snapshot snapshot =
        throttled(new MeasuredShop(1))
            .slow(.3, "inventory")
            .with(REQUESTS, "inventory", step(10, 15, lately))
            .snapshot();

    assertThat(Diagnoser.of(snapshot).causes().getFirst().ruledOut()).hasSize(ruledOut ? 1 : 0);
  }

  @Test
  void throttlingThatIsOlderThanItsSeriesIsALead() {
    Diagnose.Output found =
        Diagnoser.of(new MeasuredShop(1).with(THROTTLED, "inventory", _ -> 1).snapshot());

    assertThat(found.causes()).isEmpty();
    assertThat(found.leads())
        .singleElement()
        .satisfies(lead ->
            assertThat(lead.summary().english())
                .contains("CPU throttling", "Deployment/inventory"));
  }

  @Test
  void whatHasJustEndedIsNamedWithoutAFix() {
    DoubleUnaryOperator ended = ago -> ago < 5 && ago > 1 ? .8 : .02;
    expect(
        shop ->
            throttled(shop).with(THROTTLED, "inventory", ended).with(LATENCY, "inventory", ended),
        "cpu-throttled Deployment/inventory manual");
  }

  @Test
  void moreTrafficIsACauseOfItsOwnUnlessItIsRetriesOrWasServedWell() {
    expect(
        shop -> throttled(shop).slow(.3, "inventory").with(REQUESTS, "inventory", step(10, 15, 60)),
        "cpu-throttled Deployment/inventory raise-cpu");
    expect(
        shop -> throttled(shop).slow(.3, "inventory").with(REQUESTS, "inventory", step(10, 5, 25)),
        "traffic Deployment/inventory set-field");
    expect(
        shop -> throttled(shop).slow(.3, "inventory").with(REQUESTS, "inventory", step(10, 3, 25)),
        "cpu-throttled Deployment/inventory raise-cpu");
    expect(
        shop -> shop.slow(1, "inventory").with(REQUESTS, "inventory", step(10, 5, 25)),
        "traffic Deployment/inventory manual");
  }

  @Test
  void aNodeIsNamedIfAllThatAreSlowShareIt() {
    UnaryOperator<MeasuredShop> withoutStores =
        shop ->
            shop.with(LATENCY, "redis", step(.001, 5, .5))
                .with(LATENCY, "StatefulSet/postgres", _ -> .002);
    expect(
        shop -> withoutStores.apply(shop).slow(1, "inventory", "cart", "api", "web"),
        "node-slow Node/n2 manual");
    expect(
        shop ->
            shop.slow(1, "inventory", "cart", "api", "web")
                .with(RETRANSMITS, "Node/n2", step(1, 5, 40))
                .with(RETRANSMITS, "Node/n1", step(1, 5, 8)),
        "node-slow Node/n2 manual");
    expect(shop -> shop.with(RETRANSMITS, "Node/n2", step(1, 5, 40)));
  }

  @Test
  void aNeighbourIsBlamedOnlyIfSomethingSuffersOnAFullNode() {
    UnaryOperator<MeasuredShop> hog =
        shop ->
            shop.with(BUSY, "Node/n1", step(.2, 5, .9))
                .with(CPU, "Pod/batch-x2x4z", "n1", step(Double.NaN, 5, 1.5));
    expect(
        shop -> hog.apply(shop).slow(.5, "payments", "api", "web"),
        "noisy-neighbour Pod/batch-x2x4z manual");
    expect(hog);
  }

  @ParameterizedTest
  @CsvSource({"5,true", "15,false"})
  void aNeighbourOnANodeThatIsNotFullIsMentionedIfItCameAtTheSameTime(int ago, boolean mentioned) {
    Snapshot snapshot =
        new MeasuredShop(1)
            .with(BUSY, "Node/n1", step(.1, ago, .55))
            .with(CPU, "Pod/batch-x2x4z", "n1", step(Double.NaN, ago, 1.5))
            .slow(.5, "payments", "api", "web")
            .snapshot();
    assertThat(Recordings.causes(snapshot)).containsExactly("slow Deployment/payments manual");
    assertThat(Diagnoser.of(snapshot).finding().english().contains("Pod/batch-x2x4z"))
        .isEqualTo(mentioned);
  }

  @Test
  void aDatabaseIsBlamedForLocksIfItsCallersSuffer() {
    UnaryOperator<MeasuredShop> locked =
        shop -> shop.with(LOCKS, "StatefulSet/postgres", step(0, 5, .7));
    expect(
        shop -> locked.apply(shop).slow(1, "inventory", "api", "web"),
        "database StatefulSet/postgres manual");
    expect(locked);
  }

  @Test
  void memoryLeaksIfItKeepsGrowingTowardsItsLimit() {
    expect(
        shop ->
            shop.released("api", 20)
                .with(MEMORY, "api", ago -> MI * (ago > 20 ? 90 : 90 + 5 * (20 - ago))),
        "memory-leak Deployment/api roll-back");
    expect(
        shop -> shop.with(MEMORY, "api", ago -> MI * (340 - 3 * ago)),
        "memory-leak Deployment/api manual");
    expect(shop ->
        shop.released("api", 20)
            .with(
                MEMORY, "api", ago -> MI * (ago > 20 ? 90 : 300 - 210 * Math.exp((ago - 20) / 3))));
    expect(shop -> shop.with(MEMORY, "api", step(100 * MI, 6, 350 * MI)));
    expect(shop -> shop.with(MEMORY, "api", ago -> MI * (330 - 25 * (ago % 5))));
  }

  @Test
  void aLeakIsOfItsReleaseIfTheOneBeforeGrewFarMoreSlowly() {
    expect(
        shop ->
            shop.released("api", 6)
                .with(
                    MEMORY,
                    "api",
                    ago -> MI * (ago > 6 ? 40 - .5 * (ago - 6) : 40 + 10 * (6 - ago))),
        "memory-leak Deployment/api roll-back");
    expect(shop ->
        shop.released("api", 6)
            .with(
                MEMORY, "api", ago -> MI * (ago > 6 ? 40 - .5 * (ago - 6) : 40 + .5 * (6 - ago))));
    expect(shop -> shop.released("api", 15).with(MEMORY, "api", ago -> MI * (160 - 5 * ago)));
  }

  @Test
  void aVolumeFillsIfItsSpaceKeepsFallingAndWasNeverFreed() {
    UnaryOperator<MeasuredShop> mounted =
        shop ->
            shop.adding("PersistentVolumeClaim", "carts", "'status':{'phase':'Bound'}")
                .setting(
                    "Pod/redis",
                    "/spec/volumes",
                    "[{'name':'data','persistentVolumeClaim':{'claimName':'carts'}}]")
                .with(VOLUME_SIZE, "PersistentVolumeClaim/carts", _ -> 1000 * MI);
    expect(
        shop ->
            mounted
                .apply(shop)
                .with(VOLUME_FREE, "PersistentVolumeClaim/carts", ago -> MI * (200 + 5 * ago)),
        "volume-filling PersistentVolumeClaim/carts grow-volume");
    expect(shop ->
        mounted
            .apply(shop)
            .with(VOLUME_FREE, "PersistentVolumeClaim/carts", ago -> MI * (800 + ago)));
    expect(shop ->
        mounted
            .apply(shop)
            .with(
                VOLUME_FREE,
                "PersistentVolumeClaim/carts",
                ago -> MI * (150 + 20 * ((ago + 2) % 10))));
  }

  @ParameterizedTest
  @CsvSource({"0.02,true,false", "1,false,true", "NaN,false,false"})
  void aRecoveryIsMeasuredAndNoDataIsNotOne(double after, boolean gone, boolean remains) {
    Snapshot snapshot =
        new MeasuredShop(1)
            .with(LATENCY, "api", ago -> ago > 12 ? .02 : ago > 3 ? 1 : after)
            .snapshot();

    MeasureRecovery.Output result = RecoveryCheck.of(snapshot, NOW.minusSeconds(360));

    assertThat(result)
        .extracting("by", "gone", "remains")
        .containsExactly("latency", gone, remains);
    assertThat(result.summary().english())
        .contains("Before the change, the latency of Deployment/api was " + result.before());
  }

  @Test
  void anEarlierKillOfAPodThatIsReadyAgainDoesNotRemain() {
    // No kubelet writes this: only the reason and time of a kill are added to a recording.
    Snapshot killed =
        Recordings.about(
            Recordings.setting(
                Recordings.software("shop-healthy"),
                "Pod/cart",
                "/status/containerStatuses/0/lastState",
                "{'terminated':{'reason':'OOMKilled','exitCode':137,'finishedAt':'%s'}}"
                    .formatted(Recordings.software("shop-healthy").at().minusSeconds(600))),
            "Deployment/cart");
    assertThat(Recordings.causes(killed)).singleElement().asString().startsWith("memory-limit");

    assertThat(RecoveryCheck.of(killed, killed.at()).gone()).isTrue();
    assertThat(
            RecoveryCheck.of(
                    Recordings.setting(killed, "Pod/cart", "/status/conditions", "[]"), killed.at())
                .remains())
        .isTrue();
  }

  @Test
  void inAWholeNamespaceACauseWithoutHarmLeavesTheChangeNotVerified() {
    Snapshot snapshot =
        new MeasuredShop(1).with(MEMORY, "api", ago -> MI * (340 - 3 * ago)).snapshot();

    assertThat(RecoveryCheck.of(snapshot, NOW))
        .extracting("gone", "remains")
        .containsExactly(false, false);
  }

  @Test
  void aWorkloadThatHasVanishedHasNotRecovered() {
    Snapshot snapshot = Recordings.about(Recordings.software("shop-healthy"), "Deployment/car");

    MeasureRecovery.Output result = RecoveryCheck.of(snapshot, snapshot.at());

    assertThat(result.gone()).isFalse();
    assertThat(result.summary().english()).contains("Deployment/car does not exist");
  }

  @Test
  void aServiceStandsForAWorkloadOnlyIfItLeadsToNoOther() {
    Snapshot web = Recordings.about(Recordings.of("dependency-crashes.healthy"), "Deployment/web");
    String labels = "/spec/template/metadata/labels";

    assertThat(RecoveryCheck.aliases(web)).containsExactly("Service/web");
    assertThat(RecoveryCheck.aliases(Recordings.about(web, "Service/web")))
        .containsExactly("Deployment/web");
    assertThat(
            RecoveryCheck.aliases(
                Recordings.setting(web, "Deployment/db", labels, "{'app':'web'}")))
        .isEmpty();
  }

  @Test
  void fastAnswersThatFailAreNoRecovery() {
    Snapshot snapshot =
        new MeasuredShop(1)
            .with(LATENCY, "api", ago -> ago <= 12 && ago > 3 ? 1 : .02)
            .with(ERRORS, "api", step(0, 3, .9))
            .snapshot();

    assertThat(RecoveryCheck.of(snapshot, NOW.minusSeconds(360)))
        .extracting("by", "remains")
        .containsExactly("diagnosis", true);
  }

  @ParameterizedTest
  @CsvSource({"FAILED,false", "SLOW,false", "DENIED,true"})
  void withoutSeriesANewDiagnosisDecidesUnlessTheMetricsAreAway(Unread.Why why, boolean gone) {
    Snapshot read = Recordings.software("shop-healthy");
    Snapshot snapshot =
        new Snapshot(
            read.at(),
            read.asked(),
            read.objects(),
            read.logs(),
            read.answered(),
            read.unread(),
            List.of(),
            List.of(new Unread("shop/metrics", why, "")));

    assertThat(RecoveryCheck.of(snapshot, read.at()))
        .extracting("by", "gone", "remains")
        .containsExactly("diagnosis", gone, false);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          { signal: latency, histogram: 'rpc_seconds_bucket{kind="server"}' }|
          { signal: latency, histogram: 'x or secrets{namespace="other"}' }|is not the name of a metric
          { signal: requests, rate: 'x{path=~"("}' }|is not the name of a metric
          { signal: cpu, rate: x }|must name the label
          { signal: errors, rate: 'x{a="1"}', or: 'x{b="1"}', per: x }|
          { signal: errors, rate: 'x{a="1"}', or: y, per: x }|must name the same metric
          { signal: requests }|exactly one of
          { signal: slowness, rate: x }|sources.1.rows.1.signal
          """)
  void aTeamsRowIsUsedOrItsMistakeIsALead(String row, String mistake) {
    String file =
        "sources: [{ name: rpc, labels: [{ namespace: ns, pod: pod }], rows: [%s] }]"
            .formatted(row);
    Snapshot healthy = Recordings.software("shop-healthy");
    Snapshot snapshot =
        Recordings.with(
            healthy,
            Json.write(
                Map.of(
                    "kind",
                    "ConfigMap",
                    "metadata",
                    Map.of(
                        "namespace",
                        healthy.asked().namespace(),
                        "name",
                        "signals",
                        "labels",
                        Map.of(TeamKnowledge.SIGNALS, "true")),
                    "data",
                    Map.of("rpc.yaml", file))));

    MetricRow first =
        new TeamKnowledge(new Cluster(snapshot))
            .signals(healthy.asked().namespace())
            .rows()
            .getFirst();

    assertThat(first.source()).isEqualTo(mistake == null ? "rpc" : "Istio");
    assertThat(Diagnoser.of(snapshot).leads())
        .hasSize(mistake == null ? 0 : 1)
        .allSatisfy(lead -> assertThat(lead.summary().english()).contains(mistake));
  }

  @ParameterizedTest
  @CsvSource({
    "5,0.1,noisy-neighbour Pod/batch-x2x4z manual",
    "5,0.4,slow Deployment/payments manual",
    "15,0.1,slow Deployment/payments manual"
  })
  void onANodeThatDoesNotLookFullANeighbourIsBlamedIfItsVictimLostItsCpuAtThatTime(
      int ago, double cpu, String cause) {
    Snapshot snapshot =
        new MeasuredShop(1)
            .with(BUSY, "Node/n1", step(.1, ago, .55))
            .with(CPU, "Pod/batch-x2x4z", "n1", step(Double.NaN, ago, 1.5))
            .with(CPU, "Deployment/payments", "app", step(.4, 5, cpu))
            .slow(.5, "payments", "api", "web")
            .snapshot();

    assertThat(Recordings.causes(snapshot)).containsExactly(cause);
  }
}
