package dev.tasuki.e2e.containers;

import static dev.tasuki.e2e.documents.ShownConfiguration.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.installation.Release;
import dev.tasuki.configuration.installation.RenderTool;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.ImageRegistry;
import dev.tasuki.testing.PluginJars;
import dev.tasuki.testing.RenderTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Installs the archive's image and chart in a sandbox's cluster, with its Temporal and fakes. */
final class HelmRelease {
  static final String NAMESPACE = "tasuki";

  /**
   * What differs from the chart's smallest example. A node has room for all four pods, and they
   * start with little processor time.
   */
  private static final String VALUES =
      """
      image: { repository: "%s/tasuki", tag: test }
      payloads: { storageClass: shared }
      journal: { claim: journal }
      runbooks: { configMap: runbooks }
      plugins: { volume: { configMap: { name: plugins } } }
      pods:
        javaOptions: -XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError -XX:TieredStopAtLevel=1
        resources: { requests: { cpu: 100m, memory: 400Mi }, limits: { memory: 1Gi } }
      starter: { replicas: 2, secrets: [sandbox] }
      workers: [{ name: default, pools: [default], replicas: 2, thisCluster: change, secrets: [sandbox] }]
      """
          .formatted(ImageRegistry.ADDRESS);

  /** Every node sees the cluster's folder, as it would a network file system. */
  private static final String VOLUME =
      """
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: NAME }
      spec:
        storageClassName: shared
        accessModes: [ReadWriteMany]
        capacity: { storage: 10Gi }
        local: { path: /mnt/state/volumes/NAME }
        nodeAffinity:
          required:
            nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/os, operator: Exists }] }]
      """;

  private static final String JOURNAL =
      """
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: journal }
      spec: { storageClassName: shared, accessModes: [ReadWriteMany], resources: { requests: { storage: 1Gi } } }
      """;

  private static final String RUNBOOKS =
      """
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: runbooks }
      data:
        our-own.yaml: |
          runbook: our-own
          title: A runbook of the team
          category: node
          owner: "@sre-oncall"
          target: cluster
          steps:
            - { id: ask, action: team.version }
            - finish: { outcome: done, message: "Kubernetes is at ${steps.ask.gitVersion}." }
      """;

  private static final String PLUG_IN =
      """
      package team;
      import dev.tasuki.sdk.*;
      @Action(name = "team.version", summary = "Reads the version.", target = Action.Target.CLUSTER)
      public final class Version implements Read<Version.Input, Version.Output> {
        public record Input() {}
        public record Output(String gitVersion) {}
        public Output read(Input input, Context context) throws Exception {
          var url = context.kubernetes().server().resolve("/version");
          return context.kubernetes().send(java.net.http.HttpRequest.newBuilder(url)).as(Output.class);
        }
      }
      """;

  private final Sandbox sandbox;
  private final ContainerCluster cluster;
  private final Path folder;
  private final Path release;

  HelmRelease(Sandbox sandbox, Path folder) {
    this.sandbox = sandbox;
    this.cluster = ContainerCluster.of(sandbox.kubernetes());
    this.folder = folder;
    this.release = unpack(folder);
  }

  /** Gives what Helm has printed. */
  String install() throws IOException {
    Path jar = PluginJars.compiled(release.resolve("plugins/team.jar"), PLUG_IN);
    pushImage(cluster, release, "tasuki:test");
    String node = sandbox.kubernetes().nodes().getFirst().at("/metadata/name").asText();
    for (String volume : List.of("first", "second")) {
      cluster.node(node).run("mkdir", "-p", "/mnt/state/volumes/" + volume).ofSuccess();
      cluster.kubectl().apply("", VOLUME.replace("NAME", volume));
    }
    cluster.kubectl().apply(NAMESPACE, JOURNAL + "---\n" + RUNBOOKS);
    cluster
        .kubectl()
        .run(
            "--namespace=" + NAMESPACE,
            "create",
            "secret",
            "generic",
            "sandbox",
            "--from-file=" + secrets());

    cluster
        .kubectl()
        .run("--namespace=" + NAMESPACE, "create", "configmap", "plugins", "--from-file=" + jar);
    return helm("install", values());
  }

  /** Upgrades it to an edited {@code config}. */
  void upgrade(Consumer<ObjectNode> edit) throws IOException {
    ObjectNode values = values();
    edit.accept(values.withObject("/config"));
    helm("upgrade", values);
  }

  private String helm(String command, ObjectNode values) throws IOException {
    Path file = Files.writeString(folder.resolve("values.json"), values.toString());
    return run(
        TestTools.fetchHelm(NeedsContainers.TOOLS),
        command,
        "tasuki",
        release.resolve("deploy/chart/tasuki"),
        "--kubeconfig=" + cluster.kubectl().kubeconfig(),
        "--namespace=" + NAMESPACE,
        "--values=" + file);
  }

  /** Unpacks the release archive into the folder, and gives its place there. */
  static Path unpack(Path folder) {
    String name = "tasuki-" + Release.VERSION;
    run(
        "tar",
        "-C",
        folder,
        "-xf",
        NeedsContainers.HOME.resolve("dist/target/" + name + ".tar.gz"));
    return folder.resolve(name);
  }

  static void pushImage(ContainerCluster cluster, Path release, String image) throws IOException {
    Path layout = release.resolveSibling("image");
    // The image is built without a network.
    for (RenderTool tool : RenderTool.ALL) {
      Files.copy(
          tool.inCache(RenderTools.fetch()),
          release.resolve("lib").resolve(tool.name()),
          StandardCopyOption.REPLACE_EXISTING);
    }
    run(
        NeedsContainers.HOME.resolve("tools/programs/buildah/image"),
        TestTools.fetchBuildah(NeedsContainers.TOOLS),
        System.getProperty("java.home"),
        release,
        layout);
    cluster.registry().push(layout, image);
  }

  /** The sandbox's own configuration, as pods reach what it names. */
  private ObjectNode values() throws IOException {
    String text =
        Files.readString(sandbox.configuration())
            .replace(secrets().toString(), "/run/secrets/sandbox");
    for (int port :
        List.of(sandbox.ports().temporal(), sandbox.ports().aws(), sandbox.ports().slack())) {
      cluster.publish(port);
      text = text.replace("127.0.0.1:" + port, ContainerCluster.HOST + ":" + port);
    }
    ObjectNode config = yaml(text);
    config.remove(List.of("worker", "starter", "evidence", "runbooks", "systems", "probes"));
    config.withObject("/journal").remove(List.of("folder", "spool"));

    JsonNode example =
        yaml(Files.readString(release.resolve("deploy/chart/tasuki/examples/small.yaml")));
    ObjectNode here =
        config
            .withObject("/clusters")
            .retain(sandbox.clusterName())
            .withObjectProperty(sandbox.clusterName());
    here.remove(List.of("kubeconfig", "context"));
    here.put("in-cluster", true).set("change", example.requiredAt("/config/clusters/here/change"));
    return yaml(VALUES).set("config", config);
  }

  private Path secrets() {
    return sandbox.folder().resolve("secrets");
  }

  private static String run(Object... command) {
    return ProgramOutput.of(Stream.of(command).map(Object::toString).toList()).ofSuccess();
  }
}
