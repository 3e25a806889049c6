package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logs of 20 minutes, of web and of db, which web calls. Faults begin at second 900. */
final class LoggedHarmTest {
  private static final Snapshot HEALTHY =
      Recordings.about(Recordings.of("dependency-crashes.healthy"), "");
  private static final Instant START = HEALTHY.at().plusSeconds(60);
  private static final int ONSET = 900;
  private static final int NOW = 1_200;
  private static final String POOL =
      "ERROR redis.clients.jedis.exceptions.JedisException: Could not get a resource from the pool";

  private final Map<String, List<LogEvent>> written = new HashMap<>();
  private Snapshot objects = HEALTHY;

  @Test
  void aRateLimitIsHarmAndItsCauseNamesTheRiseAndTheClient() {
    served("web");
    write("web", ONSET, NOW, 4, nginx("/search", 429, "0.000").replace("10.0.0.1", "203.0.113.9"));

    assertHarm("traffic Deployment/web manual", "from 1 to 5 per second", "203.0.113.9, sent 1200");
  }

  @Test
  void aLimitThatHasAlwaysHeldBackAMinorityIsNoHarm() {
    write("web", 0, NOW, 3, nginx("/", 200, "0.010"));
    write("web", 0, NOW, 1, nginx("/", 429, "0.000"));

    assertHealthy();
  }

  @Test
  void clientsThatBeginToGiveUpAreHarm() {
    served("web");
    write("web", ONSET, NOW, 1, nginx("/", 499, "5.000"));

    assertHarm("slow Deployment/web manual", "with 499");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      textBlock =
          """
          WARN parcel 17 was rejected by the sorter # errors
          ERROR the sorter is out of trays # errors
          ERROR Timeout waiting for the sorter # dependency
          ERROR worker pool exhausted (8/8) # connection-limit
          """)
  void thousandsOfNewFailuresAreHarmWhateverTheirWording(String line, String kind) {
    served("web");
    write("web", ONSET, NOW, 4, line);

    assertHarm(kind + " Deployment/web manual", line);
  }

  @Test
  void longStandingErrorsBesideSucceedingRequestsAreNoHarm() {
    served("web");
    write("web", 0, NOW, 2, "ERROR Failed to export spans: timed out");

    assertHealthy();
  }

  @Test
  void nothingThatHasJustEndedIsHarm() {
    served("web");
    write("web", ONSET, NOW - 45, 5, POOL);
    write("web", ONSET, NOW - 45, 5, nginx("/", 429, "0.000"));
    write("web", ONSET, NOW - 45, 5, nginx("/", 200, "4.000"));

    assertHealthy();
  }

  @Test
  void aBusyLogThatFallsSilentAfterItsFailuresShowsNoRecovery() {
    write("web", ONSET - 200, ONSET, 5, "INFO sorted parcel 17");
    write("web", ONSET, ONSET + 20, 1, POOL);
    write("web", NOW - 4, NOW, 1, "INFO heartbeat");

    assertHarm("connection-limit Deployment/web manual", "stopped 5m ago");
  }

  @Test
  void theFirstErrorIsNamedWithItsOwnTime() {
    write("web", 0, ONSET, 1, "INFO sorted parcel 17");
    write(
        "web", ONSET - 5, ONSET - 4, 1, "2020-03-01T03:00:07+09:00 ERROR the tariff file is empty");
    write("web", ONSET, NOW, 1, "ERROR parcel 17 has no price");

    assertHarm(
        "errors Deployment/web manual", "the tariff file is empty", "2020-03-01T03:00:07+09:00");
  }

  @Test
  void oneRequestThatFoundThePoolEmptyIsExplainedOnlyOnRequestAndIsNoHarm() {
    served("web");
    write("web", ONSET, ONSET + 1, 1, POOL);
    write("web", ONSET, ONSET + 1, 1, nginx("/", 500, "2.000"));
    assertHealthy();

    objects = Recordings.about(HEALTHY, "Deployment/web");

    assertThat(Recordings.causes(snapshot()))
        .containsExactly("connection-limit Deployment/web manual");
    assertThat(RecoveryCheck.of(snapshot(), START).gone()).isTrue();
  }

  @Test
  void aRouteThatHasBecomeSlowLeadsToTheSlowOperationBehindIt() {
    write("web", 0, ONSET, 1, nginx("/cart", 200, "0.020"));
    write("web", ONSET, NOW, 1, nginx("/cart", 200, "2.500"));
    write("db", ONSET, NOW, 1, "INFO price lookup took 2400ms");

    assertHarm(
        "slow Deployment/db manual", "price lookup", "about 2.5 seconds", "it took 0.02 seconds");
  }

  @Test
  void whatHasAlwaysTakenLongIsNoHarm() {
    served("web");
    write("web", 0, NOW, 2, nginx("/poll", 200, "30.000"));
    write("web", 0, NOW, 1, nginx("/invoice", 200, "1.500"));
    write("db", 0, NOW, 1, "INFO compaction finished in 12 seconds");

    assertHealthy();
  }

  @Test
  void aBackendWhoseRequestsStoppedShowsAWrongRoute() {
    routeLeavesDb(404);

    assertHarm(
        "wrong-address Deployment/web manual", "GET /stock is no longer routed to Deployment/db");
  }

  @Test
  void aRouteThatMovedAndStillWorksIsNoHarm() {
    routeLeavesDb(200);
    write("web", ONSET, NOW, 1, nginx("/wp-login.php", 404, "0.001"));

    assertHealthy();
  }

  @Test
  void aBackendThatAnswers404ItselfIsNotMisrouted() {
    routeLeavesDb(404);
    write("db", ONSET, NOW, 1, nginx("/stock", 404, "0.001"));

    assertThat(Recordings.causes(snapshot())).isEmpty();
  }

  @Test
  void separateOutagesAreNotMerged() {
    write("web", 0, 500, 1, nginx("/", 502, "0.001"));
    write("web", 500, ONSET, 1, nginx("/", 200, "0.001"));
    write("web", ONSET, NOW, 1, nginx("/", 502, "0.001"));

    assertThat(Diagnoser.of(snapshot()).harm().english()).endsWith("for 5m (300 of 300 requests).");
  }

  @Test
  void aRouteThatDoesNotExistDoesNotMergeOutagesEither() {
    write("web", 0, 500, 1, nginx("/admin.php", 502, "0.001"));
    write("web", 500, ONSET, 1, nginx("/admin.php", 404, "0.001"));
    write("web", ONSET, NOW, 1, nginx("/admin.php", 502, "0.001"));

    assertThat(Diagnoser.of(snapshot()).harm().english()).endsWith("for 5m (300 of 300 requests).");
  }

  @Test
  void aFloodIsOverOnlyOnceTheLogShowsSomethingElse() {
    write("web", ONSET, ONSET + 100, 12, "ERROR parcel 17 has no price");
    assertHarm("errors Deployment/web manual", "1200 failures");

    write("web", ONSET + 110, ONSET + 111, 1, "INFO the tariff was loaded");
    assertHealthy();
  }

  @Test
  void aGatewayWithoutALogIsFoundByItsTwoBackends() {
    objects = Recordings.software("shop-healthy");
    served("api");
    write("cart", 0, ONSET, 1, nginx("/cart", 200, "0.010"));
    write("api", ONSET, NOW, 1, nginx("/cart", 404, "0.001"));

    assertHarm("wrong-address Deployment/web manual", "Deployment/api instead of Deployment/cart");
  }

  @Test
  void theFailuresOfReplicasAreAddedUp() {
    objects = Recordings.setting(HEALTHY, "Pod/web", "/metadata/name", "'web-second'");
    write("web", ONSET, NOW, 1, nginx("/", 502, "0.001"));

    assertThat(Diagnoser.of(snapshot()).harm().english())
        .containsOnlyOnce("GET /")
        .contains("600 of 600");
  }

  @Test
  void onlyALogThatWasCutIsReadFurtherBackAndTheCutIsStated() {
    served("web");
    assertThat(LogExtent.further(snapshot())).isEmpty();

    written.put("db", List.of(LogEvent.cut(START)));

    assertThat(LogExtent.further(snapshot()))
        .singleElement()
        .matches(one -> one.log().pod().startsWith("db"));
    assertThat(Diagnoser.of(snapshot()).harm().english())
        .contains("Deployment/db was read only back to");
  }

  private void routeLeavesDb(int status) {
    write("db", 0, ONSET, 1, nginx("/stock", 200, "0.010"));
    write("web", 0, ONSET, 1, nginx("/api/stock", 200, "0.010"));
    write("web", ONSET, NOW, 1, nginx("/api/stock", status, "0.010"));
  }

  private void assertHarm(String cause, String... words) {
    Snapshot snapshot = snapshot();
    assertThat(Recordings.causes(snapshot)).containsExactly(cause);
    assertThat(Diagnoser.of(snapshot).finding().english()).contains(words);
    assertThat(Diagnoser.of(snapshot).harmed()).isTrue();
  }

  private void assertHealthy() {
    Diagnose.Output found = Diagnoser.of(snapshot());
    assertThat(found.causes()).isEmpty();
    assertThat(found.harmed()).isFalse();
  }

  private void served(String workload) {
    write(workload, 0, NOW, 1, nginx("/", 200, "0.010"));
  }

  private static String nginx(String path, int status, String seconds) {
    return "10.0.0.1 - - [05/Jan/2027:03:00:00 +0000] \"GET %s HTTP/1.1\" %d 17 \"-\" \"curl/8.5.0\" %s"
        .formatted(path, status, seconds);
  }

  private void write(String workload, int from, int until, int perSecond, String line) {
    List<LogEvent> log = written.computeIfAbsent(workload, _ -> new ArrayList<>());
    for (int i = from * perSecond; i < until * perSecond; i++) {
      log.add(Recordings.unparsed(START.plusMillis(1_000L * i / perSecond), line));
    }
    log.sort(Comparator.comparing(LogEvent::at));
  }

  /** As it is read back from a file. */
  private Snapshot snapshot() {
    Map<String, List<LogEvent>> logs = new HashMap<>();
    for (Workload workload : Workload.in(new Cluster(objects))) {
      for (Pod pod : workload.live()) {
        logs.put(
            pod.log(pod.worst(), false).key(),
            written.getOrDefault(workload.resource().name(), List.of()));
      }
    }
    return Json.read(
        Json.write(
            new Snapshot(
                START.plusSeconds(NOW),
                objects.asked(),
                objects.objects(),
                logs,
                objects.answered(),
                objects.unread())),
        Snapshot.class);
  }
}
