package dev.tasuki.activities.tests.systems;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.diagnosis.metrics.MetricSource;
import dev.tasuki.activities.diagnosis.metrics.MetricSources;
import dev.tasuki.activities.shipped.SystemCheckup;
import dev.tasuki.catalogue.alert.QueryDatadog;
import dev.tasuki.catalogue.alert.QueryPrometheus;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.diagnosis.metrics.MetricScope;
import dev.tasuki.diagnosis.metrics.MetricTable;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HostedMetricsTest {
  @AutoClose private final SystemsFixture on = new SystemsFixture();

  private Request sent(String settings, String query) {
    on.configure("kind: prometheus", "kind: prometheus, " + settings);
    on.answer(
        _ -> true,
        200,
        "{'data':{'resultType':'vector','result':[]},'warnings':['a store is slow']}");
    assertThat(
            on.act(
                    QueryPrometheus.CONTRACT,
                    new QueryPrometheus.Input(
                        query, Map.of(), Optional.empty(), Optional.empty(), ""))
                .warnings())
        .containsExactly("a store is slow");
    return on.played.requests().getLast();
  }

  @Test
  void theDoctorReportsARoleThatMayQueryButNotListRules() {
    on.configure("kind: prometheus", "kind: prometheus, account: prod");
    SystemCheckup doctor =
        new SystemCheckup(
            on.apis().systems().configured().of(SystemKind.PROMETHEUS).getFirst(),
            on.apis(),
            Locale.ENGLISH);
    on.answer(_ -> true, 200, "{'data':{'result':[],'groups':[]}}");
    assertThat(doctor.look()).noneMatch(Diagnosis::wrong);

    on.played.inject((request, _) ->
        Optional.of(
            request.path().endsWith("/rules")
                ? new Response(
                    403,
                    "application/json",
                    Content.of("{\"Message\":\"not authorized to perform: aps:ListRules\"}"))
                : new Response(200, "application/json", Content.of("{\"data\":{\"result\":[]}}"))));
    assertThat(doctor.look()).anyMatch(one -> one.wrong() && one.text().contains("aps:ListRules"));
  }

  @Test
  void mimirAndThanosGetTheirTenant() {
    assertThat(sent("tenant: a|b", "up").header("X-Scope-OrgID")).isEqualTo("a|b");
    Request thanos = sent("tenant-header: THANOS-TENANT", "up");
    assertThat(thanos.header("THANOS-TENANT")).isEqualTo("a|b");
    assertThat(thanos.query()).contains("partial_response=false");
  }

  /** The signature is worked out here without the SDK, from what arrived. */
  @ParameterizedTest
  @ValueSource(ints = {1, 150})
  void amazonsServiceGetsASignatureOfExactlyWhatArrives(int length)
      throws GeneralSecurityException {
    Request request = sent("account: prod", "a{b=~\"日 .*&%\"} + ".repeat(length));
    String date = request.header("x-amz-date");
    String scope = date.substring(0, 8) + "/eu-west-1/aps/aws4_request";
    List<String> signed = List.of("host", "x-amz-content-sha256", "x-amz-date");
    String canonical =
        String.join(
            "\n",
            request.method(),
            request.path(),
            request.query().replace("*", "%2A").replace("%7E", "~"),
            signed.stream()
                .map(name -> name + ":" + request.header(name) + "\n")
                .collect(Collectors.joining()),
            String.join(";", signed),
            sha256(request.body().text()));
    byte[] key = ("AWS4" + on.played.token()).getBytes(UTF_8);
    for (String part : scope.split("/", -1)) {
      key = hmac(key, part);
    }
    byte[] signature =
        hmac(key, String.join("\n", "AWS4-HMAC-SHA256", date, scope, sha256(canonical)));
    assertThat(request.header("authorization"))
        .contains("AKIATEST/" + scope)
        .endsWith(HexFormat.of().formatHex(signature));
  }

  private static String sha256(String text) {
    return Json.digestOfText(text).replace("sha256:", "");
  }

  private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(text.getBytes(UTF_8));
  }

  @Test
  void datadogsGapsAreLeftOutAndItsErrorWith200IsAFailure() {
    assertThat(datadog("avg:load{*} by {host}").samples().getFirst())
        .extracting("labels", "value", "min", "average")
        .containsExactly(Map.of("host", "sandbox"), 3.0, 1.0, 2.0);
    assertThatThrownBy(() -> datadog("load"))
        .hasMessageContainingAll("\"datadog\"", "Error parsing query");
  }

  private QueryPrometheus.Output datadog(String query) {
    return on.act(QueryDatadog.CONTRACT, new QueryDatadog.Input(query, Duration.ofMinutes(5), ""));
  }

  /** The answer has the shape of Datadog's API reference. */
  @Test
  void aDiagnosisReadsDatadogsKubernetesMetricsWithOneQuery() {
    on.configure("metrics: { kind: prometheus", "metrics: { kind: alertmanager");
    on.configure("kind: datadog", "kind: datadog, labels: { kube_cluster_name: prod-a }");
    on.answer(
        _ -> true,
        200,
        """
        {'status':'ok','series':[
          {'query_index':0,'pointlist':[[1000000.0,250000000.0],[1020000.0,null]],
           'tag_set':['kube_deployment:N/A','kube_stateful_set:db','kube_daemon_set:N/A','kube_container_name:main']},
          {'query_index':0,'pointlist':[[1000000.0,1.0]],'tag_set':['kube_deployment:other','kube_container_name:main']}]}
        """);
    MetricScope scope =
        new MetricScope("shop", List.of("StatefulSet/db"), new TreeMap<>(), List.of());

    MetricSource.Found found;
    try (KubernetesClient unused =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(Config.empty()).withMasterUrl("http://127.0.0.1:1").build())
            .build()) {
      found =
          MetricSources.configured(on.apis(), on.attempt, unused)
              .read(new Read.Metrics(scope), MetricTable.shipped(), Instant.now());
    }

    assertThat(found.series())
        .containsExactly(
            new Series(
                Signal.CPU,
                "Datadog",
                "shop",
                "StatefulSet/db",
                "main",
                0,
                List.of(1000L),
                List.of(0.25),
                Map.of()));
    assertThat(on.played.requests()).hasSize(1);
    assertThat(URLDecoder.decode(on.played.requests().getLast().query(), UTF_8))
        .contains(
            "max:kubernetes.cpu.usage.total{kube_cluster_name:prod-a,kube_namespace:shop} by {");
  }
}
