package dev.tasuki.configuration.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunnersReaderTest {
  private static final String FILE =
      """
      accounts:
        prod: { id: "111122223333", regions: [ap-northeast-1] }
      clusters:
        prod-a: { kubeconfig: config, account: prod }
        lab: { kubeconfig: config, environment: staging, may-change: [kube-system] }
      runners:
        hosts:
          ssh:
            hosts: [app-1, { names: ["app-2:2200", "[fd00::5]"], tags: { role: db } }]
            encoding: shift_jis
            port: 2222
            known-hosts: known_hosts
            jump: { host: bastion }
          identities:
            deploy: { user: deploy, key: file:deploy, sudo: app }
            look: { user: look, key: env:LOOK, reads: true }
          secrets:
            admin: aws-secretsmanager:rds!db-1#password
            token: kubernetes:shop/api/TOKEN
          runbooks: [restart]
          targets: [prod-a]
        fleet:
          ssm: { ec2-tags: { Role: app }, state-directory: /var/lib/scripts }
          identities: { ops: { run-as: ops } }
          runbooks: []
          targets: [prod]
        tools:
          job:
            namespace: ops
            image: example.com/tools@sha256:%s
            volumes: [{ path: /data, claim: data }, { path: /keys, secret: keys }]
          identities:
            admin: { service-account: admin }
            view: { service-account: view, reads: true }
          runbooks: [restart]
          targets: [lab]
        web:
          pod: { workloads: [{ namespace: shop, workload: statefulset/web }] }
          runbooks: [restart]
          targets: [prod-a, lab]
      """
          .formatted("0".repeat(64));

  private static Loaded read(String text) {
    return ConfigurationReader.read(
        Path.of("/etc/tasuki/tasuki.yml"), text, new TreeMap<>(), _ -> {});
  }

  private static Runner runner(String name) {
    Loaded loaded = read(FILE);
    assertThat(loaded.text()).isEmpty();
    return RunnerRules.of(loaded.configuration().orElseThrow().runners(), name).runner();
  }

  @Test
  void aHostTakesTheRunnersPortUnlessItHasItsOwn() {
    SshRunner ssh = (SshRunner) runner("hosts").place();

    assertThat(ssh.hosts())
        .containsExactly(
            new SshRunner.Host("app-1", "app-1", 2222),
            new SshRunner.Host("app-2:2200", "app-2", 2200),
            new SshRunner.Host("[fd00::5]", "fd00::5", 2222));
    assertThat(ssh.jump().orElseThrow().host().port()).isEqualTo(22);
    assertThat(ssh.tags()).containsOnlyKeys("app-2:2200", "[fd00::5]");
    assertThat(ssh.encoding()).contains("Shift_JIS");
    assertThat(ssh.knownHosts()).isEqualTo(Path.of("/etc/tasuki/known_hosts"));
  }

  @Test
  void aReadingIdentityGetsNoSecretThatItDoesNotList() {
    Runner hosts = runner("hosts");

    assertThat(hosts.secrets().values())
        .containsExactly(
            new RunnerSecret.InSecretsManager("rds!db-1", Optional.of("password")),
            new RunnerSecret.InKubernetes("shop", "api", "TOKEN"));
    assertThat(hosts.identities().values())
        .extracting(RunnerIdentity::secrets)
        .containsExactly(List.of("admin", "token"), List.of());
  }

  @Test
  void aReadingJobMountsNoSecretAndCannotWriteToAClaim() {
    RunnerRules tools = new RunnerRules(runner("tools"));
    JobRunner.FromImage image = (JobRunner.FromImage) ((JobRunner) tools.runner().place()).source();

    assertThat(image.volumesFor(tools.identity(Optional.empty(), true)))
        .containsExactly(new RunnerVolume("/data", RunnerVolume.Type.CLAIM, "data", true));
    assertThat(image.volumesFor(tools.identity(Optional.empty(), false)))
        .extracting(RunnerVolume::readOnly)
        .containsExactly(false, true);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          user: look | user: root | runs as root
          user: look | user: look, sudo: root | runs as root
          user: look | user: deploy | uses for changes
          user: look | user: app | uses for changes
          service-account: view | service-account: admin | uses for changes
          shift_jis | KOI8-U | is no encoding that Tasuki supports
          sudo: app | sudo: true | is no user name
          run-as: ops | run-as: "ops; id" | is no user name
          run-as: ops | user: ops | run-as
          identities: { ops: { run-as: ops } } | ungated: [] | does not say which user
          app-1, | "app-*", | is no host name
          app-1, | root@app-1, | is no host name
          app-2:2200 | app-2:70000 | is no host name
          known-hosts: known_hosts | state-directory: /srv | known-hosts
          Role: app | Role: "*" | without wildcards
          Role: app | Env: prod, Role: | needs exactly one value
          { Role: app } | {} | has no hosts
          /var/lib/scripts | /var/../etc | is no absolute path
          runbooks: [] | ungated: [sha256:12ab] | copy the whole digest
          runbooks: [] | pod: {} | cannot be used together
          ssm: | smm: | job, pod, ssm, ssh
          targets: [prod] | targets: [] | lists no targets
          targets: [prod] | targets: [lab] | is in no account
          targets: [prod] | targets: [prud] | prud
          targets: [lab] | targets: [prod] | is an account
          namespace: shop | namespace: kube-system | is protected in the cluster prod-a
          namespace: ops | namespace: tasuki | is protected in the cluster lab
          tools@sha256: | tools: | sha256
          statefulset/web | web | deployment/NAME
          statefulset/web | statefulset/web, containers: [] | is empty
          targets: [prod-a, lab] | identities: { a: { reads: true } } | identity of the application
          env:LOOK | env:LOOK, secrets: [tokn] | is no secret of this runner
          """)
  void aMistakeIsRefusedWithItsReason(String right, String wrong, String reason) {
    Loaded loaded = read(FILE.replace(right, wrong));

    assertThat(loaded.configuration()).isEmpty();
    assertThat(loaded.text()).contains(reason);
  }

  @Test
  void aJobTakesAUserAndValidLabels() {
    String file =
        FILE.replace(
            "namespace: ops",
            "namespace: ops\n      run-as-user: 1000\n      labels: { azure.workload.identity/use: true }");
    JobRunner job =
        (JobRunner)
            RunnerRules.of(read(file).configuration().orElseThrow().runners(), "tools")
                .runner()
                .place();

    assertThat(job.labels()).containsEntry("azure.workload.identity/use", "true");
    assertThat(((JobRunner.FromImage) job.source()).runAsUser()).contains(1000L);
    assertThat(read(file.replace("use: true", "use: [a]")).text()).contains("exactly one value");
    assertThat(read(file.replace("use: true", "use: a b")).text()).contains("a b");
    assertThat(read(file.replace("user: 1000", "user: 0")).text()).contains("run-as-user");
  }

  @Test
  void aProtectedNamespaceIsAcceptedWhereTheClusterAllowsIt() {
    assertThat(read(FILE.replace("namespace: ops", "namespace: kube-system")).text()).isEmpty();
  }

  @Test
  void aReadingUserMayNotChangeTheSameHostThroughAnotherRunner() {
    String other =
        """
          other:
            ssh: { hosts: ["app-1:2222"], known-hosts: known_hosts }
            identities: { fix: { user: look, key: env:KEY } }
            runbooks: [restart]
        """;

    assertThat(read(FILE + other).text()).contains("the identity fix of the runner other");
    assertThat(read(FILE + other.replace("app-1", "db-1")).text()).isEmpty();
  }

  @Test
  void listedHostsThatStagingAndProductionShareAreWarnedOf() {
    assertThat(read(FILE.replace("targets: [prod-a]", "targets: [prod-a, lab]")).text())
        .contains("any of these environments: production, staging");
  }

  @ParameterizedTest
  @ValueSource(strings = {"token: hunter2", "TOKEN: hunter2", "token: { value: hunter2 }"})
  void aSecretThatIsWrittenOutIsNotRepeated(String line) {
    assertThat(read(FILE.replace("token: kubernetes:shop/api/TOKEN", line)).text())
        .contains("is no reference to a secret")
        .doesNotContain("hunter2");
  }
}
