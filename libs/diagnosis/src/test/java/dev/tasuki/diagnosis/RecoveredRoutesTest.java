package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.MeasureRecovery;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A proxy's log of 20 minutes, in nginx's formats. Its ConfigMap is edited just before an outage,
 * which lasts from second 600 to second 1100.
 */
final class RecoveredRoutesTest {
  private static final Snapshot HEALTHY = Recordings.of("dependency-crashes.healthy");
  private static final Instant START = HEALTHY.at();
  private static final int NOW = 1_200;

  private final List<LogEvent> log = new ArrayList<>();

  @Test
  void aRouteThatWasLastRequestedDuringTheOutageIsNoHarmAndBlamesNothing() {
    outageOf("/");
    scanner();

    assertThat(Recordings.causes(snapshot())).isEmpty();
    assertThat(Diagnoser.of(snapshot()).harm().english()).startsWith("No route keeps failing now");
    assertThat(recovery().gone()).isTrue();
    assertThat(recovery().summary().english()).doesNotContain("/admin.php");
  }

  @Test
  void aRouteThatUsersNeedIsNamedIfNobodyHasTriedItAgain() {
    outageOf("/");
    requests("/checkout", 200, 300);
    requests("/checkout", 504, 650, 800, 1_090);

    assertThat(recovery().gone()).isTrue();
    assertThat(recovery().summary().english()).endsWith("since: GET /checkout.");
  }

  @Test
  void severalQuietRoutesShowARecoveryTogether() {
    for (String path : List.of("/a", "/b", "/c")) {
      requests(path, 502, 650, 850, 1_050);
      requests(path, 200, 500, 1_150);
    }
    requests("/admin.php", 502, 700, 900, 1_090);

    assertThat(recovery().gone()).isTrue();
  }

  @Test
  void failuresOfAnEarlierOutageDoNotKeepARouteFailing() {
    busy("/", second -> second % 600 >= 100 && second % 600 < 500 ? 502 : 200);
    requests("/admin.php", 502, 150, 300, 450, 800, 1_090);

    assertThat(recovery().gone()).isTrue();
  }

  @Test
  void aRouteThatFailsOnceMoreCountsHoweverManyHaveRecovered() {
    "abcdefgh".chars().forEach(letter -> outageOf("/" + Character.toString(letter)));
    requests("/quiet", 502, 700, 800, 900);
    requests("/quiet", 200, 1_170, 1_180, 1_190);
    requests("/checkout", 502, 650, 950, 1_130);

    assertCheckoutFails();
  }

  @Test
  void aRouteThatFailedBeforeTheOutageStillCounts() {
    outageOf("/");
    requests("/checkout", 502, 100, 300, 500, 700, 900, 1_090);

    assertCheckoutFails();
  }

  @Test
  void aRouteThatFailedInAnotherWayStillCounts() {
    outageOf("/");
    requests("/checkout", 500, 700, 900, 1_090);

    assertCheckoutFails();
  }

  @Test
  void routesThatWorkedAllAlongExceptForStrayErrorsShowNoRecovery() {
    busy("/", second -> second % 200 == 90 ? 502 : 200);
    requests("/checkout", 502, 691, 891, 1_091);

    assertCheckoutFails();
  }

  @Test
  void routesThatKeepFailingHalfOfTheTimeDoNotClearEachOther() {
    for (int seed = 0; seed < 10; seed++) {
      Random random = new Random(seed);
      log.clear();
      for (String path : List.of("/a", "/b", "/c")) {
        busy(path, second -> second >= 600 && random.nextBoolean() ? 502 : 200);
      }

      assertThat(recovery().remains()).as("seed %d", seed).isTrue();
    }
  }

  @Test
  void theEditIsBlamedWhileTheOutageLasts() {
    busy("/", second -> second >= 600 ? 502 : 200);
    scanner();

    assertThat(Recordings.causes(snapshot()))
        .containsExactly("config-changed ConfigMap/settings manual");
  }

  @ParameterizedTest
  @CsvSource({
    "/, 502, 1199, true",
    "/, 502, 1172, true",
    "/, 502, 1122, true",
    "/, 504, 1199, true",
    "/new, 502, 1199, true",
    "/admin.php, 502, 1199, false"
  })
  void oneFailureAfterTheRecoveryDoesNotBlameTheEdit(
      String path, int status, int second, boolean gone) {
    outageOf("/");
    scanner();
    refused(path, status, second);
    assertThat(Recordings.causes(snapshot())).noneMatch(cause -> cause.contains("ConfigMap"));
    assertThat(recovery().gone()).isEqualTo(gone);
  }

  @ParameterizedTest
  @CsvSource({"/a, /a, /a", "/a, /b, /c"})
  void threeFailuresAfterTheRecoveryAreARelapse(String first, String second, String third) {
    List.of("/a", "/b", "/c").forEach(this::outageOf);
    List.of(first, second, third).forEach(path -> requests(path, 502, 1_198));
    assertThat(recovery().remains()).isTrue();
  }

  private void scanner() {
    for (int second = 640; second < 1_100; second += 50) {
      refused("/admin.php", 502, second);
    }
  }

  private void refused(String path, int status, int second) {
    requests(path, status, second);
    write(
        second,
        "[error] 7#7: *1 connect() failed (111: Connection refused) while connecting to upstream, upstream: \"http://db:5432/admin.php\"");
  }

  private void assertCheckoutFails() {
    MeasureRecovery.Output result = recovery();
    assertThat(result.remains()).isTrue();
    assertThat(result.summary().english())
        .startsWith("GET /checkout of Deployment/web has answered");
  }

  private void outageOf(String path) {
    busy(path, second -> second >= 600 && second < 1_100 ? 502 : 200);
  }

  private void busy(String path, IntUnaryOperator status) {
    for (int second = 0; second < NOW; second += 5) {
      requests(path, status.applyAsInt(second), second);
    }
  }

  private void requests(String path, int status, int... seconds) {
    for (int second : seconds) {
      write(second, "10.0.0.1 - - \"GET %s HTTP/1.1\" %d 17".formatted(path, status));
    }
  }

  private void write(int second, String line) {
    log.add(Recordings.unparsed(START.plusSeconds(second), line));
  }

  /** It judges the snapshot as it is read back from a file. */
  private MeasureRecovery.Output recovery() {
    return RecoveryCheck.of(
        Json.read(Json.write(snapshot()), Snapshot.class), START.plusSeconds(1_000));
  }

  private Snapshot snapshot() {
    Snapshot edited =
        Recordings.setting(
            Recordings.setting(
                HEALTHY,
                "Deployment/web",
                "/spec/template/spec/volumes",
                "[{'name':'routes','configMap':{'name':'settings'}}]"),
            "ConfigMap/settings",
            "/metadata/managedFields",
            "[{'manager':'kubectl-edit','time':'%s','fieldsV1':{'f:data':{'f:POOL':{}}}}]"
                .formatted(START.plusSeconds(590)));
    log.sort(Comparator.comparing(LogEvent::at));
    Map<String, List<LogEvent>> logs = new HashMap<>(edited.logs());
    logs.replaceAll((key, events) -> key.contains("/Pod/web") ? log : events);
    return new Snapshot(
        START.plusSeconds(NOW),
        edited.asked(),
        edited.objects(),
        logs,
        edited.answered(),
        edited.unread());
  }
}
