package dev.tasuki.sandbox.tools;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * {@code ${XDG_CACHE_HOME:-~/.cache}/tasuki/tools}: a Python environment with moto and the Temporal
 * command line, at the versions and hashes of {@code tools/requirements.txt}, a Kubernetes control
 * plane, at those of {@code tools/kubernetes}, Helm, Prometheus, and the released version, at the
 * commits of {@code tools/released}. Fetching is idempotent and safe when two do it at once.
 */
public final class ToolsCache {
  /**
   * The variable that says what keeps the data of the development server: {@code postgresql}, or
   * else its own database file.
   */
  public static final String SERVER = "TASUKI_TEMPORAL";

  private static final String UNPACK =
      """
      set -e
      mkdir -p "$1"
      cd "$1"
      rm -f "$2"_*.deb
      apt-get download "$2"
      dpkg -x "$2"_*.deb .
      rm "$2"_*.deb
      if [ "$2" = prometheus-alertmanager ]; then
        # Debian compiles the folder of its templates in. This one is relative, and as long.
        LC_ALL=C sed -i 's,/usr/share/prometheus/,.././share/prometheus/,g' "usr/bin/$2"
      fi
      """;

  private final Path home;
  private final Path requirements;
  private final Map<String, String> environment;
  private final Consumer<String> progress;
  private final Messages messages;
  private final CacheFolder cache;

  /**
   * A cache.
   *
   * @param home the checkout
   * @param environment of the process; {@code XDG_CACHE_HOME}, {@code HOME}, {@code PATH}, {@code
   *     KUBEBUILDER_ASSETS} and {@link #SERVER} are read
   * @param progress gets one line for each thing that is done
   * @param language of those lines
   */
  public ToolsCache(
      Path home, Map<String, String> environment, Consumer<String> progress, Locale language) {
    this.home = home;
    this.requirements = home.resolve("tools").resolve("requirements.txt");
    this.environment = Map.copyOf(environment);
    this.progress = progress;
    this.messages = Messages.of(ToolsCache.class, language);
    this.cache = new CacheFolder(this.environment, progress, messages);
  }

  /**
   * The tools, fetched if they are not there.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and what to do
   */
  public Tools fetch() {
    Path bin =
        cache
            .of("python", List.of(requirements), ready -> install(requirements, ready))
            .resolve("bin");
    Optional<Path> onPath = onPath("temporal");
    onPath.ifPresent(path -> progress.accept(messages.text("temporal.found", path)));
    Path temporal = onPath.orElse(bin.resolve("temporal"));
    boolean postgresql = environment.getOrDefault(SERVER, "").equals("postgresql");
    return new Tools(postgresql ? onPostgresql(temporal) : temporal, bin.resolve("python"));
  }

  /** The released Temporal server, built if it is not there, which takes ten minutes or more. */
  public Path fetchTemporalServer() {
    Path sources = home.resolve("tools").resolve("temporal");
    Path build = sources.resolve("server");
    return cache
        .of(
            "temporal-server",
            List.of(build, sources.resolve("go.mod"), sources.resolve("go.sum")),
            ready ->
                Command.run(
                    List.of(build.toString(), ready.toString()),
                    environment,
                    Text.of("try.temporal-server"),
                    progress))
        .resolve("server");
  }

  /** The same command, whose development server is the released one on PostgreSQL. */
  private Path onPostgresql(Path temporal) {
    Path sources = home.resolve("tools").resolve("temporal");
    Path build = sources.resolve("build");
    List<Path> pins =
        List.of(
            build,
            sources.resolve("temporal"),
            sources.resolve("go.mod"),
            sources.resolve("go.sum"),
            requirements);
    return cache
        .of(
            "temporal",
            pins,
            ready -> {
              progress.accept(messages.text("postgresql.building", ready));
              Command.run(
                  List.of(build.toString(), ready.toString(), temporal.toString()),
                  environment,
                  Text.of("try.temporal"),
                  _ -> {});
            })
        .resolve("temporal");
  }

  /**
   * The programs of a Kubernetes control plane: those of {@code KUBEBUILDER_ASSETS} and of the
   * {@code PATH} whose version fits, the others built if they are not there, which takes ten
   * minutes or more.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and what to do
   */
  public KubernetesPrograms fetchKubernetes() {
    return KubernetesPrograms.of(programs(GoTool.KUBERNETES));
  }

  /**
   * Helm: that of the {@code PATH} if its version fits, else built if it is not there, which takes
   * some minutes.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and what to do
   */
  public Path fetchHelm() {
    return Objects.requireNonNull(programs(GoTool.HELM).get("helm"));
  }

  /** Helm 3 from conda-forge, for tests. That of the {@code PATH} may be another version. */
  public Path fetchHelm3() {
    return fetchedByScript("helm3", "Helm 3").resolve("helm");
  }

  /** kube-state-metrics, found or built as {@link #fetchHelm} does it. */
  public Path fetchKubeStateMetrics() {
    return Objects.requireNonNull(programs(GoTool.KUBE_STATE_METRICS).get("kube-state-metrics"));
  }

  private SortedMap<String, Path> programs(GoTool tool) {
    return new GoBuild(tool, home, environment, progress, messages, cache).programs();
  }

  /**
   * Prometheus and promtool: those on the {@code PATH}, else those of the Debian package, which
   * needs no root and is there in seconds.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and what to do
   */
  public PrometheusPrograms fetchPrometheus() {
    Optional<Path> promtool = onPath("promtool");
    Optional<Path> prometheus = onPath("prometheus");
    if (promtool.isPresent() && prometheus.isPresent()) {
      return new PrometheusPrograms(prometheus.get(), promtool.get());
    }
    if (onPath("apt-get").isEmpty() || onPath("dpkg").isEmpty()) {
      throw Missing.because(Text.of("tools.prometheus"));
    }
    return PrometheusPrograms.in(programsOfPackage("prometheus"));
  }

  /** Alertmanager, found as {@link #fetchPrometheus} finds Prometheus. Run it in its own folder. */
  public Path fetchAlertmanager() {
    String debian = "prometheus-alertmanager";
    return onPath("alertmanager")
        .or(() -> onPath(debian))
        .orElseGet(() -> programsOfPackage(debian).resolve(debian));
  }

  /** Alertmanager's command line, found as {@link #fetchAlertmanager} finds the server. */
  public Path fetchAmtool() {
    return onPath("amtool")
        .orElseGet(() -> programsOfPackage("prometheus-alertmanager").resolve("amtool"));
  }

  /** nginx, found as {@link #fetchPrometheus} finds Prometheus. */
  public Path fetchNginx() {
    return onPath("nginx")
        .orElseGet(() -> programsOfPackage("nginx").resolveSibling("sbin").resolve("nginx"));
  }

  /** The checker of GitHub workflows: that of the {@code PATH}, else that of conda-forge. */
  public Path fetchActionlint() {
    return onPath("actionlint")
        .orElseGet(() -> fetchedByScript("actionlint", "actionlint").resolve("actionlint"));
  }

  /** Gitea, found as {@link #fetchActionlint} finds its program. */
  public Path fetchGitea() {
    return onPath("gitea").orElseGet(() -> fetchedByScript("gitea", "Gitea").resolve("gitea"));
  }

  /** The Temporal that {@code tasuki server} runs. */
  public Path fetchEmbeddedTemporal() {
    return fetchedByScript("temporal", "Temporal").resolve("temporal");
  }

  /** The folder of Keycloak's distribution. */
  public Path fetchKeycloak() {
    return fetchedByScript("keycloak", "Keycloak").resolve("keycloak");
  }

  /** A headless Chromium, for tests. */
  public Path fetchChromium() {
    return fetchedByScript("chromium", "Chromium").resolve("chromium");
  }

  /** The checker of systemd's units. */
  public Path fetchSystemdAnalyze() {
    return fetchedByScript("systemd", "systemd").resolve("systemd-analyze");
  }

  private Path programsOfPackage(String name) {
    return cache.of(name, List.of(), ready -> unpack(name, ready)).resolve("usr").resolve("bin");
  }

  private void unpack(String name, Path ready) throws IOException {
    progress.accept(messages.text(name + ".fetching", ready));
    Command.run(
        List.of("sh", "-c", UNPACK, "sh", ready.toString(), name),
        Map.of(),
        Text.of("try.debian", name),
        _ -> {});
  }

  /**
   * The release of a commit, built from the history of the checkout if it is not there, which takes
   * some minutes: {@code lib} and, for each application, a file with its class path.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and what to do
   */
  public Path fetchRelease(String commit) {
    Path build = home.resolve("tools").resolve("released").resolve("build");
    return cache.of(
        "released-" + commit,
        List.of(build),
        ready -> {
          progress.accept(messages.text("released.building", ready));
          Command.run(
              List.of(build.toString(), ready.toString(), commit),
              Map.of("JAVA_HOME", System.getProperty("java.home")),
              Text.of("try.released"),
              _ -> {});
        });
  }

  /**
   * A folder with PostgreSQL's programs in {@code bin}, and in {@code lib} the libraries that this
   * machine lacks for them.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and what to do
   */
  public Path fetchPostgresql() {
    return fetchedByScript("postgresql", "PostgreSQL");
  }

  /** Likewise MariaDB: a folder with {@code mariadbd} and {@code lib}. */
  public Path fetchMariadb() {
    return fetchedByScript("mariadb", "MariaDB");
  }

  /**
   * The folder that {@code tools/nodes/fetch} fills for a cluster with real nodes.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and what to do
   */
  public Path fetchNodes() {
    return fetchedByScript("nodes", "kubelet, containerd");
  }

  /** A Python with the official MCP client, for tests; ruff lies beside it. */
  public Path fetchMcpClient() {
    Path pinned = home.resolve("tools").resolve("mcp").resolve("requirements.txt");
    return cache.of("mcp", List.of(pinned), ready -> install(pinned, ready)).resolve("bin/python");
  }

  /** The program of tinyproxy, for tests. */
  public Path fetchTinyproxy() {
    return fetchedByScript("tinyproxy", "tinyproxy").resolve("tinyproxy");
  }

  /** A folder with buildah, for {@code tools/buildah/image}. */
  public Path fetchBuildah() {
    return fetchedByScript("buildah", "buildah");
  }

  /** A folder with {@code redis-server}, and in {@code lib} the libraries that it needs. */
  public Path fetchRedis() {
    return fetchedByScript("redis", "Redis");
  }

  /**
   * A controller of {@code tools/controllers}, for tests: a folder with {@code bin} and {@code
   * crds}. It is built if it is not there, which takes ten minutes or more.
   */
  public Path fetchController(String name) {
    Path sources = home.resolve("tools").resolve("controllers");
    Path build = sources.resolve("build");
    return cache.of(
        name,
        List.of(build, sources.resolve(name + "/go.mod"), sources.resolve(name + "/go.sum")),
        ready ->
            Command.run(
                List.of(build.toString(), ready.toString(), name),
                environment,
                Text.of("try.build-program", name),
                _ -> {}));
  }

  private Path fetchedByScript(String name, String title) {
    Path fetch = home.resolve("tools").resolve(name).resolve("fetch");
    return cache.of(
        name,
        List.of(fetch),
        ready ->
            Command.run(
                List.of(fetch.toString(), ready.toString()),
                environment,
                Text.of("try.fetch", title),
                progress));
  }

  private void install(Path pinned, Path ready) throws IOException {
    Path python = onPath("python3").orElseThrow(() -> Missing.because(Text.of("tools.python")));
    // A virtual environment holds its own absolute path, so it is made in place and its marker is
    // what appears atomically.
    progress.accept(messages.text("fetching", ready));
    Command.run(
        List.of(python.toString(), "-m", "venv", "--clear", ready.toString()),
        Map.of(),
        Text.of("try.venv"),
        _ -> {});
    Command.run(
        List.of(
            ready.resolve("bin").resolve("python").toString(),
            "-m",
            "pip",
            "install",
            "--disable-pip-version-check",
            "--no-input",
            "--progress-bar",
            "off",
            "--require-hashes",
            "-r",
            pinned.toString()),
        Map.of(),
        Text.of("try.packages"),
        this::collecting);
  }

  private void collecting(String line) {
    if (line.startsWith("Collecting ")) {
      progress.accept("  " + line.replaceFirst("Collecting (\\S+).*", "$1"));
    }
  }

  private Optional<Path> onPath(String program) {
    return SearchPath.find(environment.getOrDefault("PATH", ""), program);
  }
}
