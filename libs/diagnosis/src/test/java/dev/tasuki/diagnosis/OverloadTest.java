package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.MeasuredShop.NOW;
import static dev.tasuki.diagnosis.MeasuredShop.step;
import static dev.tasuki.diagnosis.metrics.Signal.LATENCY;
import static dev.tasuki.diagnosis.metrics.Signal.REQUESTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that queue in front of a workload, whose own latency does not show that. */
final class OverloadTest {
  private static final String MORE_REPLICAS = "traffic Deployment/api set-field";

  private static MeasuredShop surge(double minutesAgo) {
    return new MeasuredShop(1).with(REQUESTS, "api", step(10, minutesAgo, 40));
  }

  /** Its times are in seconds before now. */
  private static LogEvent timeouts(int from, int until, int count) {
    return new LogEvent(
        NOW.minusSeconds(until),
        "[error] 7#7: *65 upstream timed out (110: Connection timed out) while connecting to upstream, upstream: \"http://api:8000/api/products\"",
        "",
        LogLevel.ERROR,
        NOW.minusSeconds(from),
        count,
        true,
        Optional.empty());
  }

  /** They are followed by many requests that succeeded. */
  private static LogEvent answers(int status, int from, int until, int count) {
    return new LogEvent(
        NOW.minusSeconds(until),
        "GET /api/products " + status,
        "",
        LogLevel.INFO,
        NOW.minusSeconds(from),
        count,
        true,
        Optional.of(new LogEvent.Answers("GET /api/products", status, 400, 5, 80)));
  }

  private static MeasuredShop lateProbes(MeasuredShop shop) {
    return shop.adding(
        "Event",
        "late",
        "'reason':'Unhealthy','type':'Warning','count':4,'message':'Readiness probe failed: context deadline exceeded','involvedObject':{'kind':'Pod','name':'%s'},'firstTimestamp':'%s','lastTimestamp':'%s'"
            .formatted(shop.pod("api"), NOW.minusSeconds(90), NOW.minusSeconds(40)));
  }

  private static List<String> causes(MeasuredShop shop) {
    return Recordings.causes(shop.snapshot());
  }

  @Test
  void callsThatTimeOutSinceASurgeAreItsEffectAndNoLead() {
    Snapshot snapshot = surge(3).logging("web", timeouts(90, 25, 60)).snapshot();
    assertThat(Recordings.causes(snapshot)).containsExactly(MORE_REPLICAS);
    assertThat(Diagnoser.of(snapshot).finding().english())
        .contains("upstream timed out", "wait before it takes them up");
    assertThat(Diagnoser.of(snapshot).leads()).isEmpty();
  }

  @Test
  void probesThatTimeOutCountOnlyIfThePodHasLostItsReadiness() {
    String readyAgain =
        "[{'type':'Ready','status':'True','lastTransitionTime':'%s'}]"
            .formatted(NOW.minusSeconds(20));
    assertThat(causes(lateProbes(surge(3)).setting("Pod/api", "/status/conditions", readyAgain)))
        .containsExactly(MORE_REPLICAS);
    assertThat(causes(lateProbes(surge(3)))).isEmpty();
  }

  @Test
  void aSurgeOnTopOfAnEarlierRiseIsToldByItsOwnStep() {
    MeasuredShop shop =
        new MeasuredShop(1)
            .with(REQUESTS, "api", ago -> ago > 12 ? 4 : ago > 3 ? 10 : 40)
            .logging("web", timeouts(90, 25, 60));
    assertThat(Diagnoser.of(shop.snapshot()).finding().english())
        .contains("Since " + NOW.minusSeconds(180) + ", the request rate");
  }

  @Test
  void trafficIsNotBlamedUnlessItCameJustBeforeTimeoutsThatAreRecent() {
    assertThat(causes(surge(3))).as("it is served").isEmpty();
    assertThat(causes(surge(3).logging("web", timeouts(90, 25, 2)))).as("chance").isEmpty();
    assertThat(causes(new MeasuredShop(1).logging("web", timeouts(90, 25, 60))))
        .as("no more requests")
        .doesNotContain(MORE_REPLICAS);
    assertThat(causes(surge(2).logging("web", timeouts(280, 25, 60))))
        .as("retries")
        .doesNotContain(MORE_REPLICAS);
    assertThat(causes(surge(15).logging("web", timeouts(90, 25, 60))))
        .as("it was served well")
        .doesNotContain(MORE_REPLICAS);
    assertThat(causes(surge(5).logging("web", timeouts(280, 200, 60))))
        .as("it has ended")
        .isEmpty();
    assertThat(causes(surge(3).released("api", 2).logging("web", timeouts(90, 25, 60))))
        .as("a release")
        .doesNotContain(MORE_REPLICAS);
  }

  @Test
  void aSlowCalleeThatKeepsItsWorkersBusyIsBlamedInstead() {
    assertThat(causes(surge(5).slow(1, "inventory", "api").logging("web", timeouts(240, 25, 60))))
        .containsExactly("slow Deployment/inventory manual");
  }

  @Test
  void moreReplicasAreNotProposedIfNothingShowsThatItWaitsForNoOther() {
    assertThat(causes(surge(3).without(LATENCY).logging("web", timeouts(90, 25, 60))))
        .containsExactly("traffic Deployment/api manual");
  }

  @ParameterizedTest
  @CsvSource({"504,25,60,true", "504,400,60,false", "504,25,2,false", "404,25,60,false"})
  void serverErrorsThatHaveJustStoppedAreNotDenied(int status, int until, int count, boolean told) {
    Diagnose.Output found =
        Diagnoser.of(
            new MeasuredShop(1)
                .logging("web", answers(status, until + 30, until, count))
                .snapshot());
    assertThat(found.harmed()).isFalse();
    assertThat(found.harm().english())
        .contains(
            told
                ? "Deployment/web answered at least 60 requests"
                : "No failed or slow request was seen");
  }
}
