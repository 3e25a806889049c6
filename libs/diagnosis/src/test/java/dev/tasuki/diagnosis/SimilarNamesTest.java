package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A name or number that only begins like another one is not taken for it. */
final class SimilarNamesTest {
  @ParameterizedTest
  @CsvSource({"5432, false", "54321, true"})
  void onlyTheWholePortInAnErrorShowsThatTheCallerKnowsIt(int port, boolean blamed) {
    Snapshot snapshot =
        Recordings.logging(
            Recordings.of("key-removed.broken"),
            "web",
            "ERROR db: connection refused (listening on :%d)\n".formatted(port).repeat(3));

    List<String> causes = Recordings.causes(snapshot);
    assertThat(causes.contains("wrong-address ConfigMap/web set-field"))
        .as("%s", causes)
        .isEqualTo(blamed);
  }

  @ParameterizedTest
  @CsvSource({"-x2x4z, false", "-migrate-x2x4z, true"})
  void onlyABackOffOfItsOwnPodRulesOutARevision(String suffix, boolean offered) {
    Snapshot snapshot = Recordings.of("wrong-port-after-unrelated-release.healthy");
    String pod = release(snapshot).orElseThrow().previous().name() + suffix;
    String event =
        "'type':'Warning','reason':'BackOff','lastTimestamp':'%s','involvedObject':{'kind':'Pod','namespace':'%s','name':'%s'}"
            .formatted(snapshot.at(), snapshot.asked().namespace(), pod)
            .replace('\'', '"');

    assertThat(release(Recordings.adding(snapshot, "Event", "back-off", event)).isPresent())
        .isEqualTo(offered);
  }

  private static Optional<WorkloadRelease> release(Snapshot snapshot) {
    Cluster cluster = new Cluster(snapshot);
    return WorkloadRelease.of(
        cluster,
        Workload.in(cluster).stream()
            .filter(one -> one.resource().id().equals("Deployment/web"))
            .findFirst()
            .orElseThrow());
  }
}
