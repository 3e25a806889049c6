package dev.tasuki.activities.gitops.render.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.configuration.installation.RenderTool;
import dev.tasuki.testing.RenderTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real programs run without a network namespace here, as they do in a restricted pod. */
final class RenderProgramsIT {
  private static final Confinement NO_NAMESPACE = new Confinement(List::of);
  private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}}\n";

  private final AtomicInteger requests = new AtomicInteger();
  private final LoopbackServer server =
      new LoopbackServer(exchange -> {
        requests.incrementAndGet();
        LoopbackServer.answer(exchange, 200, "text/plain", MAP.formatted("remote"));
      });
  private RunLimits limits = RunLimits.STANDARD;

  @TempDir Path machine;

  @BeforeEach
  void writeAChartAndFilesOutside() throws IOException {
    write("Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}");
    write("../outside/map.yaml", MAP.formatted("outside"));
    write("../outside/kustomization.yaml", "resources: [map.yaml]");
  }

  @AfterEach
  void nothingWasAsked() {
    server.close();
    assertThat(requests).hasValue(0);
  }

  @Test
  void aChartIsRenderedWithItsValuesOnThisSystem() throws Exception {
    write("templates/a.yaml", "a: {{ .Values.a }} {{ .Values.b }} {{ .Values.c }}");
    write("prod.yaml", "a: 本番");
    write("c.txt", "three");
    List<String> arguments =
        List.of("template", ".", "--values", "prod.yaml", "--set=b=2", "--set-file", "c=c.txt");

    assertThat(
            RenderPrograms.find(RenderTools.fetch())
                .run(RenderProgram.HELM, arguments, checkout(), checkout()))
        .contains("a: 本番 2 three");
  }

  @Test
  void aMissingProgramIsNamedAndFoundOnceItIsFetched() throws Exception {
    Map<String, String> environment = Map.of("HOME", machine.toString());
    RenderPrograms programs = RenderPrograms.find(environment);
    List<String> arguments = List.of("template", ".");
    write("templates/a.yaml", "a: b");

    assertThatThrownBy(() -> programs.run(RenderProgram.HELM, arguments, checkout(), checkout()))
        .hasMessageContainingAll("\"helm\"", "tasuki tools");
    Path cached = RenderTool.HELM.inCache(environment);
    Files.createDirectories(cached.resolveSibling(""));
    Files.createSymbolicLink(cached, RenderTool.HELM.inCache(RenderTools.fetch()));

    assertThat(programs.run(RenderProgram.HELM, arguments, checkout(), checkout()))
        .contains("a: b");
    assertThat(new RenderProgramsCheckup(environment, Locale.ENGLISH).look().getFirst().line())
        .contains("lacks kustomize,", "tasuki tools");
  }

  @Test
  void aTemplateThatLoopsIsKilled() throws IOException {
    limits = new RunLimits(Duration.ofSeconds(1), 384, 16);
    write(
        "templates/a.yaml",
        "{{ $l := until 9999 }}" + "{{ range $l }}".repeat(3) + "{{ end }}".repeat(3));

    assertThatThrownBy(this::helm).hasMessage("helm was stopped after 1 seconds.");
    assertThat(ProcessHandle.current().children())
        .noneMatch(child -> child.info().command().orElse("").endsWith("/helm"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a: {{ repeat 3000000000 \"x\" | len }}",
        "{{ $l := list }}{{ range until 2000 }}{{ $l = append $l (repeat 1000000 \"x\") }}{{ end }}"
      })
  void aTemplateThatAllocatesIsKilled(String template) throws IOException {
    limits = new RunLimits(Duration.ofMinutes(1), 96, 16);
    write("templates/a.yaml", template);

    assertThatThrownBy(this::helm).hasMessageContaining("more than 96 MiB of memory");
  }

  @Test
  void aLongOutputIsRefusedAndNotCut() throws IOException {
    limits = new RunLimits(Duration.ofMinutes(1), 384, 1);
    write("templates/a.yaml", "a: {{ repeat 1300000 \"x\" }}");

    assertThatThrownBy(this::helm).hasMessageContaining("prints more than 1 MiB");
  }

  @Test
  void aTemplateSeesNoEnvironmentNameServerOrCluster() throws Exception {
    write(
        "templates/a.yaml",
        "a: '{{ getHostByName \"localhost\" }}{{ lookup \"v1\" \"Secret\" \"\" \"\" | len }}'");
    write("values.schema.json", "{\"$ref\": \"" + server.url() + "/schema.json\"}");
    assertThat(helm()).contains("a: '0'");

    write("templates/a.yaml", "a: {{ env \"HOME\" }}");
    assertThatThrownBy(this::helm).hasMessageContaining("function \"env\" not defined");
  }

  @Test
  void aFailureIsShortMaskedAndWithoutTheFolder() throws IOException {
    write("kustomization.yaml", "resources: [gone.yaml]");
    write(
        "templates/a.yaml", "{{ fail (print \"password=hunter2secret \" (repeat 9000 \"x \")) }}");

    assertThatThrownBy(this::kustomize)
        .hasMessageContaining("gone.yaml")
        .hasMessageNotContaining(machine.toString());
    assertThatThrownBy(this::helm)
        .hasMessageMatching("helm failed: execution error at .{0,600}")
        .hasMessageNotContaining("hunter2");

    write("kustomization.yaml", "secretGenerator: [{name: a, literals: [A=hunter2, broken]}]");
    assertThatThrownBy(this::kustomize)
        .hasMessageContaining("literal sources")
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--values=../outside/map.yaml",
        "--values=OUTSIDE/map.yaml",
        "--values=Chart.yaml,../outside/map.yaml",
        "--values=SERVER/values.yaml",
        "--set-file=a=Chart.yaml,b=../outside/map.yaml",
        "--set-file=a={../outside/map.yaml}",
        "--set-file=a=SERVER/a",
        "--post-renderer=cat",
        "--dependency-update",
        "--enable-dns"
      })
  void helmIsNotStartedWithAnArgumentThatLeadsOutside(String argument) {
    assertThatThrownBy(() -> helm(filled(argument)))
        .hasMessageMatching("(The rendering|Helm would not) .*");
  }

  @Test
  void aLinkMayLeadAnywhereInTheCheckoutButNotOut() throws Exception {
    write("shared/a.yaml", "a: linked");
    Files.createSymbolicLink(checkout().resolve("templates"), Path.of("shared"));
    assertThat(helm()).contains("a: linked");

    Files.createSymbolicLink(checkout().resolve("shared/b"), machine.resolve("outside"));
    write("kustomization.yaml", "resources: [shared/b]");
    assertThatThrownBy(this::helm).hasMessageContaining("outside the repository");
    assertThatThrownBy(this::kustomize).hasMessageContaining("outside the repository");
  }

  @Test
  void anOrdinaryKustomizationPassesTheChecks() throws Exception {
    write("base/map.yaml", MAP.formatted("shop"));
    write("base/kustomization.yaml", "\uFEFFresources:\r\n- map.yaml # 本番\r\n");
    write("plugins/kustomization.yaml", "resources: [prefix.yaml]");
    write(
        "plugins/prefix.yaml",
        """
        {apiVersion: builtin, kind: PrefixTransformer, metadata: {name: p}, prefix: my-,
         fieldSpecs: [{path: /metadata/name}]}
        """);
    write(
        "kustomization.yaml",
        """
        resources: [base]
        commonAnnotations: {path: /metrics, docs: "https://example.com"}
        configMapGenerator: [{name: more, literals: [DIR=/var/log], files: [a=base/map.yaml]}]
        patches:
        - target: {name: shop}
          patch: '[{"op": "add", "path": "/data", "value": {"up": "../.."}}]'
        transformers:
        - plugins
        - |
          apiVersion: builtin
          kind: SuffixTransformer
          metadata: {name: s} # 末尾
          suffix: -a
          fieldSpecs: [{path: metadata/name}]
        """);

    assertThat(kustomize()).contains("name: my-shop-a", "DIR: /var/log", "up: ../..");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "resources: [../outside]",
        "resources: [SERVER/map.yaml]",
        "resources: ['file://OUTSIDE']",
        "RESOURCES: [../outside/map.yaml]",
        "resourceſ: [../outside/map.yaml]",
        "# a comment\u2028resources: [../outside/map.yaml]",
        "resources: [!!binary Li4vb3V0c2lkZQ==]",
        "metadata: {annotations: &a {resources: [../outside]}}\n<<: *a",
        "bases: [../outside]",
        "components: [../outside]",
        "crds: [SERVER/crd.json]",
        "configurations: [OUTSIDE/map.yaml]",
        "openapi: {path: SERVER/schema.json}",
        "patches: [{path: ../outside/map.yaml}]",
        "patchesJson6902: [{path: SERVER/patch.json}]",
        "patchesStrategicMerge: [../outside/map.yaml]",
        "replacements: [{path: SERVER/a.yaml}]",
        "configMapGenerator: [{name: a, files: [a=OUTSIDE/map.yaml]}]",
        "secretGenerator: [{name: a, envs: [../outside/map.yaml]}]",
        "generators: ['{apiVersion: builtin, kind: ConfigMapGenerator, files: [OUTSIDE/map.yaml]}']",
        "generators: [plugins/generator.yaml]",
        "generators: [plugins]",
        "transformers: [patched]"
      })
  void kustomizeIsNotStartedOnAnEntryThatLeadsOutside(String kustomization) throws IOException {
    write("kustomization.yaml", "resources: [inner/..//overlay]");
    write("overlay/kustomization.yaml", filled(kustomization).replace("../", "../../"));
    write("overlay/plugins/kustomization.yaml", "resources: [generator.yaml]");
    write(
        "overlay/plugins/generator.yaml",
        "{apiVersion: builtin, kind: ConfigMapGenerator, files: [../../outside/map.yaml]}");
    write("overlay/patched/kustomization.yaml", "patches: [{patch: '[]'}]");

    assertThatThrownBy(this::kustomize)
        .hasMessageMatching("The rendering would .*|.*cannot tell which files.*");
  }

  @Test
  void aFunctionOfAKustomizationIsNotRun() throws IOException {
    write("run", "#!/bin/sh\n: >ran");
    assertThat(checkout().resolve("run").toFile().setExecutable(true)).isTrue();
    write("kustomization.yaml", "generators: [function.yaml]");
    write(
        "function.yaml",
        """
        apiVersion: example.com/v1
        kind: Own
        metadata: {name: own, annotations: {config.kubernetes.io/function: "exec: {path: ./run}"}}
        """);

    assertThatThrownBy(this::kustomize).hasMessageContaining("external plugins disabled");
    assertThat(checkout().resolve("ran")).doesNotExist();
  }

  @Test
  void withoutTheChecksTheEnvironmentStillKeepsAProgramOffline() throws Exception {
    write("kustomization.yaml", "patches: [{path: '" + server.url() + "/patch.yaml'}]");
    Path kustomize = RenderTool.KUSTOMIZE.inCache(RenderTools.fetch());
    ProcessBuilder command =
        NO_NAMESPACE.command(kustomize, List.of("build"), limits).directory(checkout().toFile());

    assertThat(BoundedRun.of("kustomize", command, limits).errors()).contains("refusing to use");
    assertThat(command.environment()).doesNotContainValue(System.getenv("PATH"));
  }

  private String helm(String... more) throws NotRendered {
    List<String> arguments = new ArrayList<>(List.of("template", "."));
    arguments.addAll(List.of(more));
    return run(RenderProgram.HELM, arguments);
  }

  private String kustomize() throws NotRendered {
    return run(
        RenderProgram.KUSTOMIZE, List.of("build", ".", "--load-restrictor=LoadRestrictionsNone"));
  }

  private String run(RenderProgram program, List<String> arguments) throws NotRendered {
    return new RenderPrograms(RenderTools.fetch(), limits, NO_NAMESPACE)
        .run(program, arguments, checkout(), checkout());
  }

  private String filled(String text) {
    return text.replace("SERVER", server.url())
        .replace("OUTSIDE", machine.resolve("outside").toString());
  }

  private Path checkout() {
    return machine.resolve("checkout");
  }

  private void write(String name, String content) throws IOException {
    Path file = checkout().resolve(name).normalize();
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, content);
  }
}
