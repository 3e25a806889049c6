package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.ProgramOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * One of the chart's examples, installed as {@code tasuki} in a shop that lets in restricted pods.
 */
record InstalledChart(Shop shop, Path folder) {
  /**
   * Installs it, with all pods on the shop's first node.
   *
   * @param storageClass that the example names
   * @return what kubectl said
   */
  String install(String example, String storageClass) throws IOException, InterruptedException {
    shop.restricted();
    provideVolume("payloads", storageClass);
    provideVolume("journal", storageClass);
    Path here =
        Files.writeString(
            folder.resolve("here.yaml"),
            "pods: { nodeSelector: { kubernetes.io/hostname: %s } }".formatted(shop.node(1)));
    HelmChart chart = new HelmChart(folder);
    ProgramOutput rendered =
        chart.template(shop.namespace(), List.of(chart.exampleWithKeys(example), here));
    assertThat(rendered.code()).as(rendered.text()).isZero();
    ProgramOutput said =
        Kubectl.of(shop.plane(), folder)
            .say(
                "apply",
                "--server-side",
                "--validate=strict",
                "--namespace=" + shop.namespace(),
                "--filename=" + Files.writeString(folder.resolve("all.yaml"), rendered.text()));
    assertThat(said.code()).as(said.text()).isZero();
    return said.text();
  }

  private void provideVolume(String claim, String storageClass) {
    shop.create(
        """
        apiVersion: v1
        kind: PersistentVolume
        metadata: { name: %1$s-%3$s }
        spec:
          capacity: { storage: 100Gi }
          accessModes: [ReadWriteMany, ReadWriteOnce]
          storageClassName: "%2$s"
          claimRef: { namespace: %1$s, name: tasuki-%3$s }
          hostPath: { path: /nowhere }
        """
            .formatted(shop.namespace(), storageClass, claim));
  }

  /** The tasuki.yml that its pods read, in a file. */
  Path configuration() throws IOException {
    return Files.writeString(
        folder.resolve("tasuki.yml"),
        shop.client()
            .configMaps()
            .inNamespace(shop.namespace())
            .withName("tasuki")
            .get()
            .getData()
            .getOrDefault("tasuki.yml", ""));
  }
}
