package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.LiveSettings;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.protocol.policy.WorkloadFixes;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Helm chart, as its examples are installed. */
class ChartIT {
  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  @TempDir private Path folder;

  @Test
  void podsReachThePodIdentityAgentUnlessThatIsSwitchedOff() throws Exception {
    Path small = HelmChart.example("small");
    Path off =
        Files.writeString(folder.resolve("off.yaml"), "networkPolicy: { podIdentity: false }");
    HelmChart chart = new HelmChart(folder);

    assertThat(chart.template("tasuki", List.of(small)).ofSuccess())
        .containsPattern("port: 80 }]\\s+to: .*169.254.170.23/32.*fd00:ec2::23/128");
    assertThat(chart.template("tasuki", List.of(small, off)).ofSuccess()).doesNotContain("169.254");
  }

  @Test
  void workersAndTheTrialAreToldTheirPodAndNode() throws Exception {
    HelmChart chart = new HelmChart(folder);
    Path trial = Files.writeString(folder.resolve("trial.yaml"), "image: { repository: a.test/t }");

    for (Path values : List.of(HelmChart.example("small"), trial)) {
      assertThat(chart.template("tasuki", List.of(values)).ofSuccess())
          .containsPattern("TASUKI_POD_UID, .* metadata.uid ")
          .containsPattern("TASUKI_NODE_NAME, .* spec.nodeName ");
    }
  }

  @Test
  void aProxyIsLetThroughAndIsNotUsedWithinTheCluster() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("values.yaml"),
            "config: { outbound: { proxy: 'http://proxy.test:3128/', no-proxy: [corp.test] } }");
    assertThat(
            new HelmChart(folder)
                .template("tasuki", List.of(HelmChart.example("small"), file))
                .ofSuccess())
        .contains(
            "ports: [{ port: 3128 }]", "corp.test,.svc,.cluster.local,$(KUBERNETES_SERVICE_HOST)");
  }

  @Test
  void theStarterReachesTheGitServerOfTheFollowedBranch() throws Exception {
    Path small = HelmChart.example("small");
    Path file =
        Files.writeString(
            folder.resolve("values.yaml"),
            """
            config:
              runbooks: { repository: team, branch: main }
              systems:
                git: { kind: gitea, url: "https://git.test:3000", repositories: { team: { project: a/b } } }
            """);
    Path both = Files.writeString(folder.resolve("both.yaml"), "runbooks: { configMap: ours }");
    HelmChart chart = new HelmChart(folder);

    assertThat(chart.template("tasuki", List.of(small, file)).ofSuccess())
        .contains("ports: [{ port: 3000 }]", "repository: team");
    assertThat(chart.template("tasuki", List.of(small, file, both)).text()).contains("both set");
  }

  @Test
  void withABucketNoPodSharesAVolumeAndAllHaveTheCertificateForTemporal() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("values.yaml"),
            """
            payloads: { volume: false }
            pods: { secrets: [temporal] }
            config:
              evidence: { s3: { bucket: acme, region: ap-northeast-1 } }
              journal: { s3: { bucket: audit, region: ap-northeast-1, retain-days: 400 } }
              temporal: { tls: { certificate: /run/secrets/temporal/tls.crt, key: "file:/run/secrets/temporal/tls.key" } }
            """);
    String text =
        new HelmChart(folder)
            .template("tasuki", List.of(HelmChart.example("small"), file))
            .ofSuccess();
    assertThat(text)
        .contains("bucket: acme", "spool: /var/spool/tasuki")
        .doesNotContainIgnoringCase("PersistentVolumeClaim")
        .doesNotContain("/var/lib/tasuki/payloads");
    assertThat(text.lines())
        .filteredOn(
            line -> line.matches(".*mountPath: (/run/secrets/temporal|/var/spool/tasuki).*"))
        .hasSize(4);
  }

  @Test
  void aJournalGetsItsVolumeInEveryPodAndTheStarterItsRole() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("values.yaml"),
            "{ journal: { claim: audit }, starter: { serviceAccountAnnotations: { role: writer } } }");
    String text =
        new HelmChart(folder).template("tasuki", List.of(HelmChart.example("small"), file)).text();
    assertThat(text).contains("folder: /var/lib/tasuki/journal", "role: writer");
    assertThat(text.lines())
        .filteredOn(
            line -> line.contains("claimName: audit") || line.contains("name: journal, mountPath"))
        .hasSize(4);
  }

  @Test
  void runnersGetTheirPortsKeysAndRoles() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("values.yaml"),
            """
            workers: [{ name: default, pools: [default], thisCluster: change, secrets: [ssh] }]
            thisCluster:
              roles: |
                kind: Role
                metadata: { name: tasuki-change, namespace: shop }
                rules: [{ apiGroups: [""], resources: [pods/exec], verbs: [create] }]
            config:
              runners:
                direct:
                  ssh: { hosts: [app-1, "app-2:2200"], known-hosts: /run/secrets/ssh/known_hosts }
                  identities: { deploy: { user: deploy, key: "file:/run/secrets/ssh/deploy" } }
                  secrets: { password: "kubernetes:shop/db/password" }
                tagged: { ssh: { ec2-tags: { Role: app }, port: 2201 } }
                behind: { ssh: { hosts: [db-1], port: 2202, jump: { host: bastion, port: 2203 } } }
            """);

    assertThat(
            new HelmChart(folder)
                .template("tasuki", List.of(HelmChart.example("small"), file))
                .ofSuccess())
        .contains("{ port: 22 }", "{ port: 2200 }", "{ port: 2201 }", "{ port: 2203 }")
        .containsOnlyOnce("mountPath: /run/secrets/ssh")
        .containsPattern(
            "kind: RoleBinding\\s+metadata:\\s+name: \\S+-change\\s+namespace: \"shop\"")
        .doesNotContain("{ port: 2202 }", "ClusterRole");
  }

  @Test
  void everyPodMountsThePlugInsAndWorkersReachTheTemporalOfAWorkflow() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("values.yaml"),
            """
            image: { repository: registry.example/tasuki }
            plugins: { volume: { configMap: { name: jars } } }
            config:
              plugins:
                pager: { settings: { key: OPS }, secrets: { login: "file:/run/secrets/pager/login" } }
              workflows:
                cache.evict: { inputs: { key: string }, temporal: { address: "temporal.test:7300" } }
                cache.fill: { inputs: { token: string } }
            """);
    HelmChart chart = new HelmChart(folder);
    String trial = chart.template("tasuki", List.of(file)).ofSuccess();
    String small = chart.template("tasuki", List.of(HelmChart.example("small"), file)).ofSuccess();
    String volume = "- {\"configMap\":{\"name\":\"jars\"},\"name\":\"plugins\"}";
    String mount = "- { name: plugins, mountPath: /etc/tasuki/plugins, readOnly: true }";

    assertThat(trial).contains("folder: /etc/tasuki/plugins", "key: OPS", mount, volume);
    assertThat(small).contains("folder: plugins", "key: OPS", "{ port: 7300 }");
    assertThat(small.lines().map(String::strip).filter(List.of(mount, volume)::contains))
        .containsExactly(mount, volume, mount, volume);
  }

  private List<String> checksums(String config) throws IOException {
    Path file = Files.writeString(folder.resolve("values.yaml"), "config: " + config);
    String text =
        new HelmChart(folder).template("tasuki", List.of(HelmChart.example("small"), file)).text();
    assertThat(text).contains("mountPath: /etc/tasuki,").doesNotContain("subPath:");
    return text.lines().filter(line -> line.contains("checksum/config")).toList();
  }

  @Test
  void onlySectionsThatNeedARestartReplacePods() throws IOException {
    List<String> before = checksums("{}");
    String reloaded =
        LiveSettings.RELOADED.stream()
            .map(key -> key + ": { added: {} }")
            .collect(Collectors.joining(", ", "{ ", " }"));

    assertThat(checksums(reloaded)).hasSize(2).isEqualTo(before);
    assertThat(checksums("{ zone: Pacific/Auckland }")).doesNotContainAnyElementsOf(before);
  }

  @ParameterizedTest
  @CsvSource({"small, '', 2", "production, shared, 6"})
  void whatAnExampleRendersIsTakenWithoutAWarningAndItsPodsRun(
      String example, String storageClass, int pods) throws Exception {
    InstalledChart chart = new InstalledChart(shop, folder);

    String said = chart.install(example, storageClass);

    assertThat(said.lines()).allMatch(line -> line.endsWith(" serverside-applied"));
    shop.awaitRunning(pods);
    assertThat(ConfigurationReader.read(chart.configuration(), new TreeMap<>()).text()).isEmpty();
  }

  @Test
  void theStandbysExampleRendersValidSettings() throws IOException {
    HelmChart chart = new HelmChart(folder);
    String rendered =
        chart
            .template(
                "tasuki",
                List.of(chart.exampleWithKeys("production"), HelmChart.example("standby")))
            .ofSuccess();
    String settings =
        new KubernetesSerialization()
            .<List<HasMetadata>>unmarshal(rendered).stream()
                .filter(
                    it -> it instanceof ConfigMap && it.getMetadata().getName().equals("tasuki"))
                .map(it -> ((ConfigMap) it).getData().get("tasuki.yml"))
                .findFirst()
                .orElseThrow();

    Loaded loaded =
        ConfigurationReader.read(folder.resolve("tasuki.yml"), settings, new TreeMap<>(), _ -> {});
    assertThat(loaded.text()).isEmpty();
    assertThat(loaded.configuration().orElseThrow().failover()).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "config: { runners: { a: { secrets: { admin: s3cret } } } }     | admin",
        "config: { runners: { a: { identities: { b: { passphrase: s3cret } } } } } | passphrase",
        "config: { plugins: { flags: { secrets: { login: s3cret } } } } | login",
        "config: { workflows: { a.b: { temporal: { api-key: k3y } } } } | api-key",
        "plugins: { volume: { configMap: jars } }                       | configMap",
        "{ plugins: { volume: { nfs: {} } }, config: { plugins: { folder: a } } } | both set",
        "config: { slack: { bot-token: xoxb-1 } }                       | bot-token",
        "config: { alerts: { main: { tokens: [ s3cret ] } } }           | tokens",
        "config: { keys: { signing: { id: a, key: MC4CAQAw } } }        | key",
        "config: { people: { groups: { '@a': { pager: R0UT1NG } } } }   | pager",
        "config: { systems: { pager: { api-key: k3y } } }               | api-key",
        "config: { systems: { a: { services: { shop: R0UT1NG } } } }    | shop",
        "config: { journal: { postgresql: { password: pw } } }          | password",
        "config: { api: { clients: { a: { callback: { secrets: [s] } } } } } | secrets",
        "config: { outbound: { proxy-password: pw } }                   | proxy-password",
        "config: { starter: { port: 80 } }                              | starter",
        "pods: { env: { SLACK_TOKEN: xoxb-1 } }                         | SLACK_TOKEN",
        "payloads: { volume: false }                                    | config.evidence.s3",
        "starter: { replica: 2 }                                        | replica",
        "workers: [ { name: a, pools: [production] } ]                  | workers",
        "image: { repository: '' }                                      | image.repository is"
            + " empty",
        "config: { temporal: { address: '' } }                          | temporal.address is empty"
      })
  void valuesThatAreWrongAreNamed(String values, String named) throws Exception {
    Path file = Files.writeString(folder.resolve("values.yaml"), values);

    ProgramOutput said =
        new HelmChart(folder).template("tasuki", List.of(HelmChart.example("small"), file));

    assertThat(said.code()).as(said.text()).isNotZero();
    assertThat(said.text()).contains(named);
  }

  @Test
  void withOnlyAnImageItIsATrialThatGetsRightsToChangeOnlyForAllowedRunbooks() throws Exception {
    Path image =
        Files.writeString(
            folder.resolve("image.yaml"), "image: { repository: registry.example/tasuki }");
    Path allow =
        Files.writeString(folder.resolve("allow.yaml"), "trial: { allow: [release-rollback] }");
    Path wrong = Files.writeString(folder.resolve("wrong.yaml"), "trial: { allow: [rollback] }");
    HelmChart chart = new HelmChart(folder);

    assertThat(chart.template("tasuki", List.of(image)).ofSuccess())
        .containsOnlyOnce("kind: Deployment")
        .contains("database: data/temporal.db")
        .doesNotContain("- patch", "- delete", "- secrets", "tasuki-changes", "- execute");
    assertThat(chart.template("tasuki", List.of(image, allow)).ofSuccess())
        .contains("- patch", "tasuki-changes", "- execute", "- release-rollback")
        .doesNotContain("- workload-diagnose");
    Path set =
        Files.writeString(
            folder.resolve("set.yaml"),
            "trial: { allow: [workload-fixes, gitops-fix, node-retire] }");
    assertThat(chart.template("tasuki", List.of(image, set)).ofSuccess())
        .contains(WorkloadFixes.RUNBOOKS)
        .contains("- node-retire", "- pods/resize", "- pods/eviction")
        .containsOnlyOnce("- gitops-fix")
        .doesNotContain(WorkloadFixes.NAME, "- secrets");
    assertThat(chart.template("tasuki", List.of(image, wrong)).text())
        .contains("trial.allow names \"rollback\"");
    assertThat(chart.template("tasuki", List.of(HelmChart.example("small"), allow)).ofSuccess())
        .doesNotContain("trial", "temporal.db");
  }

  @Test
  void thePrometheusOperatorGetsEveryPortAndTheShippedRules() throws IOException {
    Path monitored =
        Files.writeString(
            folder.resolve("monitored.yaml"),
            """
            image: { repository: registry.example/tasuki }
            monitoring: { podMonitor: true, rules: true, labels: { release: stack } }
            config: { telemetry: { traces: { endpoint: "http://collector:4318/otlp" } } }
            """);
    Path open =
        Files.writeString(
            folder.resolve("open.yaml"),
            "networkPolicy: { managementFrom: [{ namespaceSelector: {} }] }");
    HelmChart chart = new HelmChart(folder);

    assertThat(HelmChart.CHART.resolve("files/tasuki.rules.yml"))
        .as("Helm reads no file outside the chart, so copy it again")
        .hasSameBinaryContentAs(HelmChart.CHART.resolve("../../monitoring/tasuki.rules.yml"));
    assertThat(chart.template("tasuki", List.of(monitored)).text())
        .contains("lets nobody read metrics");
    assertThat(chart.template("tasuki", List.of(monitored, open)).ofSuccess())
        .contains(
            "release: stack", "port: worker, path", "alert: TasukiRunHeld", "{{ $labels.runbook }}")
        .doesNotContain("runbook_url");
    assertThat(
            chart
                .template("tasuki", List.of(HelmChart.example("small"), monitored, open))
                .ofSuccess())
        .contains("port: management, path", "ports: [{ port: 4318 }]")
        .doesNotContain("port: worker");
  }

  @Test
  void anUpgradeKeepsTheTokenThatAnEarlierReleaseMadeButAdoptsNoOtherSecret() {
    shop.create(
        """
        apiVersion: v1
        kind: Secret
        metadata:
          name: old-tasuki-alerts
          labels: { app.kubernetes.io/managed-by: Helm }
          annotations: { meta.helm.sh/release-name: old, meta.helm.sh/release-namespace: %s }
        data: { token: b2xk }
        """
            .formatted(shop.namespace()));

    assertThat(renderedInCluster("old"))
        .contains("token: b2xk", "secretName: old-tasuki-alerts", "file:/run/secrets/alerts/token");
    assertThat(renderedInCluster("old-tasuki")).doesNotContain("old-tasuki-alerts");
  }

  private String renderedInCluster(String release) {
    return new HelmChart(folder)
        .helm(
            List.of(
                "install",
                release,
                HelmChart.CHART.toString(),
                "--dry-run=server",
                "--disable-openapi-validation",
                "--set=image.repository=registry.example/tasuki",
                "--namespace=" + shop.namespace(),
                "--kubeconfig=" + Kubectl.of(shop.plane(), folder).kubeconfig()))
        .ofSuccess();
  }
}
