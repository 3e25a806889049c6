package dev.tasuki.e2e.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Release;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.containers.ImageRegistry;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.testing.MarkdownPage;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * What a team does with the chart's trial after its first fix.
 *
 * @param shell runs a command in the unpacked archive, and gives what it has printed
 */
record RunningTrial(Kubectl kubectl, UnaryOperator<String> shell) {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String TEMPORAL =
      """
      apiVersion: v1
      kind: Pod
      metadata: { name: temporal }
      spec:
        containers:
          - name: temporal
            image: "%s/tasuki:%s"
            command: [/opt/tasuki/lib/temporal, server, start-dev, --headless, --ip=0.0.0.0, --namespace=tasuki]
            env: [{ name: USER, value: temporal }]
            readinessProbe: { tcpSocket: { port: 7233 }, periodSeconds: 1 }
      """
          .formatted(ImageRegistry.ADDRESS, Release.VERSION);

  void assertItReloadsItsRunbooks() {
    String pods = kubectl.run("--namespace=tasuki", "get", "pods", "--output=name");
    String plan = "plan node-replace -p node=n1 || :";
    assertThat(tasuki(plan)).doesNotContain("TSK302");

    var _ =
        shell.apply(
            "helm upgrade tasuki deploy/chart/tasuki --namespace tasuki --reuse-values --set 'config.shipped={workload-diagnose}'");
    kubectl.run("--namespace=tasuki", "annotate", "pods", "--all", "reloaded=now");

    assertThat(Await.until(PATIENCE, () -> tasuki(plan).contains("TSK302"))).isTrue();
    assertThat(kubectl.run("--namespace=tasuki", "get", "pods", "--output=name")).isEqualTo(pods);
  }

  void assertItMovesToAnotherTemporal() {
    kubectl.apply("temporal", TEMPORAL);
    var _ = tasuki("freezes declare sale --reason 'winter sale'");
    kubectl.awaitCondition("temporal", "pod/temporal", "Ready");
    String address =
        kubectl
            .run("--namespace=temporal", "get", "pod/temporal", "--output=jsonpath={.status.podIP}")
            .strip();

    String commands =
        MarkdownPage.of("docs/operate/moving.md").section("3. ").blocks("sh").getLast();
    assertThat(shell.apply(commands.replace("temporal.example.com", address)))
        .contains("added TasukiTags");

    assertThat(Await.until(PATIENCE, () -> tasuki("freezes || :").contains("winter sale")))
        .isTrue();
    assertThat(tasuki("audit --kind intent")).contains("workload-diagnose");
    var _ = tasuki("audit verify");
  }

  private String tasuki(String arguments) {
    return shell.apply(
        "kubectl --namespace tasuki exec deployment/tasuki --container tasuki -- java @tasuki "
            + arguments);
  }
}
