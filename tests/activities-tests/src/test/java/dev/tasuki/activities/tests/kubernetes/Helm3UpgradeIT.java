package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.kubernetes.ApplyObject;
import dev.tasuki.catalogue.kubernetes.PatchObject;
import dev.tasuki.catalogue.kubernetes.SetField;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.testing.RenderTools;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Where the real Helm 3 cannot repair a change by Tasuki, following Tasuki's advice does. */
@OnlyInLongSuite
@Tag(LongSuite.GIT)
class Helm3UpgradeIT {
  private static final String SERVICE =
      """
      apiVersion: v1
      kind: Service
      metadata: { name: api }
      spec: { selector: { app: api }, ports: [ { name: http, port: %d } ] }
      """;

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  @TempDir private Path folder;
  private ShopRelease release;
  private HandlersOnCluster handlers;

  @BeforeEach
  void open() {
    release = new ShopRelease(shop, folder, RenderTools.path("helm"));
    handlers = shop.onCluster().adminHandlers();
  }

  private ProgramOutput deployPort(int port) throws IOException {
    return release.deploy(SERVICE.formatted(port));
  }

  private ProgramOutput deploy(String container, String volumes) throws IOException {
    return release.deploy(
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: api }
        spec:
          selector: { matchLabels: { app: api } }
          template:
            metadata: { labels: { app: api } }
            spec: { nodeName: %s, containers: [ { name: main, %s } ], volumes: [ %s ] }
        """
            .formatted(shop.node(1), container, volumes));
  }

  /** Makes an approved change, and gives its advice, with which the approval request has ended. */
  private <I extends Record> List<String> change(ActionContract<I, ?> contract, I input) {
    Map<String, Object> constants = Map.of("kind", "Deployment", "op", "undo");
    Look look = handlers.look(contract, input, RealAttempt.ungated().input(constants));
    RealAttempt attempt = RealAttempt.approved(look.facts()).input(constants);
    assertThat(handlers.act(contract, input, attempt).changed()).isTrue();
    List<String> advice = Text.inEnglish(attempt.advice());
    assertThat(look.effects().subList(look.effects().size() - advice.size(), look.effects().size()))
        .isEqualTo(advice);
    return advice;
  }

  /** Runs the commands of the advice in a shell, as a user would. */
  private void follow(List<String> advice) {
    List<String> commands = advice.stream().filter(line -> line.startsWith("kubectl ")).toList();
    assertThat(commands).isNotEmpty();
    for (String command : commands) {
      ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", command);
      shell
          .environment()
          .put("PATH", SharedControlPlane.programs().kubectl().getParent().toString());
      shell
          .environment()
          .put("KUBECONFIG", Kubectl.of(shop.plane(), folder).kubeconfig().toString());
      shell.environment().put("KUBECACHEDIR", folder.resolve("kubectl-cache").toString());
      var _ = ProgramOutput.of(shell).ofSuccess();
    }
  }

  private SetField.Input port(int from, int to) {
    return new SetField.Input(
        "Service",
        shop.namespace(),
        "api",
        "/spec/ports/0/port",
        String.valueOf(from),
        String.valueOf(to));
  }

  private List<Integer> ports() {
    return shop
        .client()
        .services()
        .inNamespace(shop.namespace())
        .withName("api")
        .get()
        .getSpec()
        .getPorts()
        .stream()
        .map(ServicePort::getPort)
        .toList();
  }

  private PodSpec pod() {
    return shop.deployed("api").get().getSpec().getTemplate().getSpec();
  }

  private Container container() {
    return pod().getContainers().getFirst();
  }

  @Test
  void afterAChangedPortTheCommandLetsTheUpgradePass() throws IOException {
    var _ = deployPort(80).ofSuccess();
    List<String> advice = change(SetField.CONTRACT, port(80, 81));
    assertThat(advice.getFirst())
        .contains("Service/api has ports[81], where the record of the Helm release shop has 80");
    assertThat(deployPort(82).text()).contains("Duplicate value");

    follow(advice);

    var _ = deployPort(82).ofSuccess();
    assertThat(ports()).containsExactly(82);
  }

  @Test
  void afterAChangedPortTheEditOfTheChartMakesTheRecordTrue() throws IOException {
    var _ = deployPort(80).ofSuccess();
    assertThat(change(SetField.CONTRACT, port(80, 81)).getFirst())
        .contains("Write 81 in the chart");

    var _ = deployPort(81).ofSuccess();
    var _ = deployPort(82).ofSuccess();

    assertThat(ports()).containsExactly(82);
  }

  @Test
  void aPortThatHelmDidNotWriteIsNotTakenForItsRecord() throws IOException {
    var _ = deployPort(80).ofSuccess();
    change(SetField.CONTRACT, port(80, 81));
    List<String> advice = change(SetField.CONTRACT, port(81, 82));
    assertThat(advice.getFirst()).contains("ports[82]", "may lack").doesNotContain("81");

    follow(advice.stream().map(line -> line.replace("VALUE", "83")).toList());

    var _ = deployPort(83).ofSuccess();
    assertThat(ports()).containsExactly(83);
  }

  @Test
  void theAttemptAfterALostOneStillHasTheAdvice() throws IOException {
    var _ = deployPort(80).ofSuccess();
    RealAttempt lost = RealAttempt.ungated();
    handlers.act(SetField.CONTRACT, port(80, 81), lost);
    RealAttempt next = lost.again();

    assertThat(handlers.act(SetField.CONTRACT, port(80, 81), next).changed()).isTrue();

    assertThat(next.advice()).hasSize(2).isEqualTo(lost.advice());
  }

  @Test
  void whatARollbackBroughtBackGoesWithTheCommands() throws IOException {
    var _ =
        deploy(
                "image: 'api:1', env: [ { name: OLD, value: hunter2 } ], ports: [ { name: http, containerPort: 80 } ], volumeMounts: [ { name: old, mountPath: \"/it's $HOME\" } ]",
                "{ name: old, emptyDir: {} }")
            .ofSuccess();
    shop.awaitRunning(1);
    String next = "env: [ { name: NEW, value: b } ], ports: [ { name: http, containerPort: 90 } ]";
    var _ = deploy("image: 'api:2', " + next, "").ofSuccess();
    shop.await(() ->
        "2"
            .equals(
                shop.deployed("api")
                    .get()
                    .getMetadata()
                    .getAnnotations()
                    .get("deployment.kubernetes.io/revision")));

    List<String> advice =
        change(
            Rollout.CONTRACT, new Rollout.Input("undo", "Deployment", shop.namespace(), "api", 1));

    assertThat(advice).hasSize(4).noneMatch(line -> line.contains("hunter2"));
    assertThat(advice.get(0)).contains("containers[main].ports[80]", "has 90", "before the next");
    assertThat(advice.get(2))
        .contains("containers[main].env[OLD]", "volumes[old]", "after the next");
    follow(advice.subList(0, 2));
    var _ = deploy("image: 'api:3', " + next, "").ofSuccess();
    assertThat(container().getEnv()).extracting(EnvVar::getName).contains("OLD");
    follow(advice.subList(2, 4));
    assertThat(container().getImage()).isEqualTo("api:3");
    assertThat(container().getEnv()).extracting(EnvVar::getName).containsExactly("NEW");
    assertThat(container().getPorts())
        .extracting(ContainerPort::getContainerPort)
        .containsExactly(90);
    assertThat(container().getVolumeMounts()).isEmpty();
    assertThat(pod().getVolumes()).isEmpty();
  }

  @Test
  void anEntryThatAnApplyAddedAndThatBlocksTheUpgradeIsRemovedBeforeIt() throws IOException {
    var _ = deployPort(80).ofSuccess();
    Map<String, Object> admin = Map.of("name", "admin", "port", 90);
    List<String> advice =
        change(
            ApplyObject.CONTRACT,
            new ApplyObject.Input(
                "Service",
                "",
                shop.namespace(),
                "api",
                Map.of("spec", Map.of("ports", List.of(admin))),
                false));
    String next = SERVICE.formatted(80).replace("80 }", "80 }, { name: admin, port: 91 }");
    assertThat(release.deploy(next).text()).contains("Duplicate value");

    follow(advice);

    var _ = release.deploy(next).ofSuccess();
    assertThat(ports()).containsExactlyInAnyOrder(80, 91);
  }

  @Test
  void anEntryThatAPatchAddedBecomesHelmsOnceTheChartHasIt() throws IOException {
    var _ = deployPort(80).ofSuccess();
    List<Object> both =
        List.of(Map.of("name", "http", "port", 80), Map.of("name", "admin", "port", 90));
    List<String> advice =
        change(
            PatchObject.CONTRACT,
            new PatchObject.Input(
                "Service",
                "",
                shop.namespace(),
                "api",
                Map.of("spec", Map.of("ports", both)),
                "",
                ""));
    assertThat(advice.getFirst()).contains("Service/api has ports[90].", "Add it to the chart");

    var _ =
        release
            .deploy(SERVICE.formatted(80).replace("80 }", "80 }, { name: admin, port: 90 }"))
            .ofSuccess();
    var _ = deployPort(80).ofSuccess();

    assertThat(ports()).containsExactly(80);
  }

  @Test
  void aChangedValueOfAnEntryNeedsNoAdvice() throws IOException {
    var _ = deploy("image: 'api:1', env: [ { name: MODE, value: a } ]", "").ofSuccess();
    String value = "/spec/template/spec/containers/0/env/0/value";

    assertThat(
            change(
                SetField.CONTRACT,
                new SetField.Input("Deployment", shop.namespace(), "api", value, "\"a\"", "\"b\"")))
        .isEmpty();

    var _ = deploy("image: 'api:2', env: [ { name: MODE, value: c } ]", "").ofSuccess();
    assertThat(container().getEnv()).extracting(EnvVar::getValue).containsExactly("c");
  }
}
