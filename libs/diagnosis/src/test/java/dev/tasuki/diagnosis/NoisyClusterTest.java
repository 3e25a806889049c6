package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.Recordings.causes;
import static dev.tasuki.diagnosis.Recordings.editing;
import static dev.tasuki.diagnosis.Recordings.json;
import static dev.tasuki.diagnosis.Recordings.logging;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Lead;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a healthy cluster shows every day gets no fix. */
class NoisyClusterTest {
  private static final Snapshot RELEASED =
      Recordings.of("wrong-port-after-unrelated-release.healthy");

  private static Snapshot withNewVariable() {
    return editing(
        RELEASED,
        "ReplicaSet/web-5bf",
        set ->
            set.withArray("/spec/template/spec/containers/0/env")
                .addObject()
                .put("name", "PAGE_SIZE")
                .put("value", "0"));
  }

  @Test
  void errorsAfterAReleaseAreReportedWithItAndGetNoRollback() {
    Snapshot snapshot = logging(RELEASED, "web", "ERROR coupon 17 is not valid\n".repeat(5));
    assertThat(causes(snapshot)).isEmpty();
    assertThat(Diagnoser.of(snapshot).leads())
        .extracting(Lead::object)
        .containsExactly("Deployment/web");
    assertThat(Diagnoser.of(snapshot).finding().english())
        .contains("app:v2", "Only its time links");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      value = {
        "ERROR coupon 17 is not valid#''",
        "ERROR Post https://pay.example.com/v1: i/o timeout#dependency Deployment/web manual",
        "ERROR PAGE_SIZE must be positive#release Deployment/web roll-back",
        "ERROR connect: connection refused#release Deployment/web roll-back"
      })
  void aNewVariableIsBlamedOnlyForErrorsThatItCanCause(String line, String cause) {
    assertThat(causes(logging(withNewVariable(), "web", (line + "\n").repeat(3))))
        .isEqualTo(cause.lines().toList());
  }

  @Test
  void oneErrorAfterANewVariableIsNoCause() {
    assertThat(causes(logging(withNewVariable(), "web", "ERROR query timed out"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "traces export: rpc error: code = Unavailable desc = dial tcp: lookup otel-collector on 10.96.0.10:53: no such host",
        "ERROR io.opentelemetry.exporter - Failed to export spans. Failed to connect to jaeger:4317",
        "http: TLS handshake error from 10.0.3.7:41822: EOF",
        "[error] 7#7: *1 open() \"/usr/share/nginx/html/favicon.ico\" failed (2: No such file or directory)",
        "warning envoy config StreamAggregatedResources gRPC config stream to xds-grpc closed: 14, connection error",
        "10.0.3.7 - - \"GET /error HTTP/1.1\" 200 512"
      })
  void lostTelemetryAndClientsThatGoAwayAreNoErrors(String line) {
    assertThat(causes(logging(RELEASED, "web", (line + "\n").repeat(4)))).isEmpty();
  }

  @Test
  void thePortsOfAnExternalNameServiceMeanNothing() {
    Snapshot snapshot =
        editing(
            RELEASED,
            "Service/db",
            service ->
                service.set(
                    "spec",
                    json(
                        "{\"type\":\"ExternalName\",\"externalName\":\"db.example.com\",\"ports\":[{\"port\":80}]}")));
    assertThat(causes(logging(snapshot, "web", "ERROR db:5432: timed out\n".repeat(2))))
        .containsExactly("dependency Service/db manual");
  }

  @Test
  void aWorkloadWithoutReplicasIsACauseOnlyIfSomethingCallsIt() {
    Snapshot called =
        Recordings.about(logging(Recordings.of("scaled-to-zero.broken"), "web", ""), "");
    assertThat(causes(called)).containsExactly("scaled-to-zero Deployment/db set-field");
    Snapshot alone =
        new Snapshot(
            called.at(),
            called.asked(),
            called.objects().stream().filter(one -> !one.name().startsWith("web")).toList(),
            called.logs(),
            called.answered(),
            called.unread());
    assertThat(causes(alone)).isEmpty();
    assertThat(causes(Recordings.about(alone, "Service/db"))).hasSize(1);
  }

  @Test
  void aJobThatFailedDaysAgoIsNoCauseOfWhatFailsNow() {
    Snapshot then = Recordings.about(Recordings.of("job-out-of-memory.broken"), "");
    Snapshot failed =
        editing(
            then,
            "Job/",
            job ->
                job.withObject("/status")
                    .putArray("conditions")
                    .addObject()
                    .put("type", "Failed")
                    .put("status", "True")
                    .put("lastTransitionTime", then.at().toString()));
    assertThat(causes(failed)).isNotEmpty();
    assertThat(
            causes(
                new Snapshot(
                    failed.at().plus(Duration.ofDays(3)),
                    failed.asked(),
                    failed.objects(),
                    failed.logs(),
                    failed.answered(),
                    failed.unread())))
        .isEmpty();
  }
}
