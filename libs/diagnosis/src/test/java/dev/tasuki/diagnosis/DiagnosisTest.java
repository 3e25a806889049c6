package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.kubernetes.ManagedBy;
import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recordings with one thing changed that a shared cluster cannot be made to show. */
class DiagnosisTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      quoteCharacter = '`',
      textBlock =
          """
          Go#level=error msg="dial tcp: lookup db on 10.96.0.10:53: no such host" caller=main.go:41
          Java#2026-01-05 12:30:01 ERROR c.e.Orders - java.net.UnknownHostException: db: Name or service not known
          Python#requests.exceptions.ConnectionError: HTTPConnectionPool(host='db', port=5432): Max retries exceeded ([Errno -2] Name or service not known)
          Python without a host#socket.gaierror: [Errno -2] Name or service not known
          Node#Error: getaddrinfo ENOTFOUND db
          nginx#2026/01/05 12:30:01 [emerg] 1: host not found in upstream "db:5432" in /etc/nginx/conf.d/default.conf:12
          gRPC#rpc error: code = Unavailable desc = DNS resolution failed for db:5432
          curl#curl: (6) Could not resolve host: db
          libpq#could not translate host name "db" to address: Name or service not known
          """)
  void aNameThatIsNotFoundIsUnderstoodFromAnyRuntime(String runtime, String line) {
    assertThat(
            Recordings.causes(
                Recordings.logging(Recordings.of("service-deleted.broken"), "web", line)))
        .as(runtime)
        .containsExactly("service-missing Service/db manual");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      quoteCharacter = '`',
      textBlock =
          """
          Go#Get "http://db:5432/orders": dial tcp $IP:5432: connect: connection refused
          Java#io.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: db/$IP:5432
          Node#Error: connect ECONNREFUSED $IP:5432
          nginx#[error] 7: *1 connect() failed (111: Connection refused) while connecting to upstream, client: 10.0.0.9, upstream: "http://$IP:5432/", host: "shop.example"
          Envoy#"GET /orders HTTP/1.1" 503 UF upstream_reset_before_response_started{connection_failure,delayed_connect_error:_111} outbound|5432||db.$NS.svc.cluster.local
          gRPC#StatusCode.UNAVAILABLE failed to connect to all addresses; last error: UNKNOWN: ipv4:$IP:5432: Failed to connect to remote host
          curl#curl: (7) Failed to connect to db port 5432 after 2 ms: Couldn't connect to server
          """)
  void aRefusedConnectionIsTiedToItsServiceFromAnyRuntime(String runtime, String line) {
    Snapshot broken = Recordings.of("target-port.broken");
    String namespace = broken.asked().namespace();
    String logged =
        line.replace("$NS", namespace)
            .replace(
                "$IP",
                new Cluster(broken)
                    .find(namespace, "Service/db")
                    .orElseThrow()
                    .text("/spec/clusterIP"));
    assertThat(Diagnoser.of(Recordings.logging(broken, "web", logged)).causes())
        .as(runtime)
        .singleElement()
        .satisfies(cause ->
            assertThat(cause.symptoms().getFirst().english()).contains(logged.substring(0, 20)));
  }

  @Test
  void linesThatOnlyMentionErrorsAreNone() {
    String log =
        "INFO retrying db:5432 after connection refused\nlevel=info msg=\"timed out\"\n{\"error\":null,\"to\":\"db:5432\"}\n";
    assertThat(
            Recordings.causes(
                Recordings.logging(Recordings.of("dns-policy.healthy"), "web", log.repeat(3))))
        .isEmpty();
  }

  @Test
  void aRecentReleaseIsNotBlamedForErrorsOfAHostOutsideTheCluster() {
    Snapshot snapshot =
        Recordings.logging(
            Recordings.of("wrong-port-after-unrelated-release.healthy"),
            "web",
            "ERROR Post \"https://pay.example.com/v1\": i/o timeout\n".repeat(3));
    assertThat(Recordings.causes(snapshot)).containsExactly("dependency Deployment/web manual");
  }

  @Test
  void anAlertedPodThatIsGoneIsTakenForItsWorkload() {
    Diagnose.Output answer =
        Diagnoser.of(
            Recordings.about(Recordings.of("release-crashes.broken"), "Pod/db-7c9d8b6f5d-x2x4z"));
    assertThat(answer.workload()).isEqualTo("Deployment/db");
    assertThat(answer.finding().english())
        .startsWith("Pod/db-7c9d8b6f5d-x2x4z does not exist")
        .contains("would roll back");
  }

  @Test
  void aNodeThatIsDownOutranksTheReleaseAndTheProbe() {
    Snapshot snapshot = Recordings.of("readiness-probe.broken");
    String node = new Cluster(snapshot).all("Node").findFirst().orElseThrow().name();
    assertThat(Recordings.causes(Recordings.with(snapshot, node(node, "Ready", "Unknown"))))
        .containsExactly("node-down Node/" + node + " manual");
  }

  @ParameterizedTest
  @CsvSource({"DiskPressure,disk-pressure", "MemoryPressure,memory-pressure"})
  void theTaintOfANodeUnderPressureIsNotProposedForRemoval(String condition, String taint) {
    String node =
        node("n2", condition, "True")
            .replace(
                "\"spec\":{}",
                "\"spec\":{\"taints\":[{\"key\":\"node.kubernetes.io/%s\",\"effect\":\"NoSchedule\"}]}"
                    .formatted(taint));
    assertThat(Recordings.causes(Recordings.with(Recordings.of("tainted.broken"), node)))
        .containsExactly("node-pressure Node/n2 manual");
  }

  private static String node(String name, String condition, String status) {
    return """
    {"kind":"Node","metadata":{"name":"%s","labels":{"kubernetes.io/hostname":"%1$s"}},"spec":{},
     "status":{"conditions":[{"type":"%s","status":"%s","lastTransitionTime":"2026-01-05T09:00:00Z"}]}}\
    """
        .formatted(name, condition, status);
  }

  @Test
  void dnsWithoutPodsIsNamedInItsOwnNamespace() {
    Snapshot snapshot =
        Recordings.with(
            unresolved(),
            "{\"kind\":\"Deployment\",\"metadata\":{\"namespace\":\"kube-system\",\"name\":\"coredns\"},\"spec\":{\"replicas\":0}}");
    assertThat(Recordings.causes(snapshot))
        .containsExactly("dns-down Deployment/coredns set-field");
    assertThat(Diagnoser.of(snapshot).causes().getFirst().namespace()).isEqualTo("kube-system");
  }

  @ParameterizedTest
  @CsvSource({
    "svc.cluster.local,true",
    "db.rules-dns-policy.svc.cluster.local,true",
    "cache.rules-dns-policy.svc.cluster.local,false"
  })
  void aTemplateOfTheCorefileIsBlamedOnlyForNamesThatItCovers(String zone, boolean blamed) {
    String rest = "    kubernetes cluster.local\n}\n";
    String corefile =
        ".:53 {\n    template ANY ANY " + zone + " {\n        rcode NXDOMAIN\n    }\n" + rest;
    Snapshot snapshot =
        Recordings.with(
            unresolved(),
            Json.write(
                Map.of(
                    "kind",
                    "ConfigMap",
                    "metadata",
                    Map.of("namespace", "kube-system", "name", "coredns"),
                    "data",
                    Map.of("Corefile", corefile))));
    Cause cause = Diagnoser.of(snapshot).causes().getFirst();
    assertThat(cause.kind()).isEqualTo(blamed ? CauseKind.DNS_CONFIG : CauseKind.DEPENDENCY);
    assertThat(cause.fix().after()).isEqualTo(blamed ? Json.write(".:53 {\n" + rest) : "");
  }

  private static Snapshot unresolved() {
    return Recordings.logging(
        Recordings.of("dns-policy.healthy"),
        "web",
        "ERROR db:5432: wget: bad address 'db:5432'\n".repeat(2));
  }

  @Test
  void aServiceInAnotherNamespaceIsReadAndFoundMissing() {
    Snapshot snapshot =
        Recordings.logging(
            Recordings.of("dns-policy.healthy"),
            "web",
            "Error: getaddrinfo ENOTFOUND ledger.billing.svc");
    assertThat(Reads.next(snapshot))
        .contains(new Read.All("Service", "billing"))
        .doesNotContain(new Read.All("Pod", ""));
    Snapshot read =
        new Snapshot(
            snapshot.at(),
            snapshot.asked(),
            snapshot.objects(),
            snapshot.logs(),
            Stream.concat(snapshot.answered().stream(), Stream.of("billing/Service")).toList(),
            List.of());
    assertThat(Diagnoser.of(read).finding().english())
        .contains("Service/ledger does not exist in namespace billing");
  }

  @Test
  void withoutTheRightToSecretsTheSecretIsStillNamed() {
    assertThat(
            Recordings.causes(Recordings.denying(Recordings.of("secret-wrong.broken"), "Secret")))
        .containsExactly("credentials Secret/login manual");
  }

  @Test
  void aFixAndTheTimelineHaveTheValueThatWasLastApplied() {
    Diagnose.Output answer =
        Diagnoser.of(Recordings.of("wrong-port-after-unrelated-release.broken"));
    Fix fix = answer.causes().getFirst().fix();
    assertThat(List.of(fix.field(), fix.before(), fix.after(), fix.thenRestart()))
        .containsExactly("/data/DB_PORT", "\"5423\"", "\"5432\"", "Deployment/web");
    assertThat(fix.known()).isTrue();
    assertThat(answer.changes().getFirst())
        .extracting(Change::object, Change::by, Change::field, Change::before, Change::after)
        .containsExactly("ConfigMap/web", "kubectl-patch", "data.DB_PORT", "5432", "5423");
  }

  @Test
  void aFixSaysWhenGitOpsWouldRevertIt() {
    Snapshot snapshot = Recordings.of("service-selector.broken");
    ObjectNode service =
        new Cluster(snapshot)
            .find(snapshot.asked().namespace(), "Service/db")
            .orElseThrow()
            .json()
            .deepCopy();
    service.set(
        ApiObject.MANAGED_BY, Json.mapper().valueToTree(new ManagedBy("argocd", "shop", "")));
    Cause cause = Diagnoser.of(Recordings.with(snapshot, service.toString())).causes().getFirst();
    assertThat(cause.managedBy().tool()).isEqualTo("argocd");
    assertThat(cause.fix().text().english()).contains("Argo CD (shop) manages it");
  }
}
