package dev.tasuki.sandbox.tools;

import dev.tasuki.configuration.installation.RenderTool;
import dev.tasuki.processes.SearchPath;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Fetches or builds what {@code tools/programs} pins, into {@code
 * ${XDG_CACHE_HOME:-~/.cache}/tasuki/tools}. Fetching is idempotent and safe when two do it at
 * once.
 */
public final class ToolsCache {
  /**
   * The variable that says what keeps the data of the development server: {@code postgresql}, or
   * else its own database file.
   */
  public static final String SERVER = "TASUKI_TEMPORAL";

  /** The folder of the checkout or the archive whose scripts fetch and build programs. */
  static final String PROGRAMS = "tools/programs";

  private final Path home;
  private final Path requirements;
  private final Map<String, String> environment;
  private final Consumer<String> progress;
  private final Locale language;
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
    this.requirements = home.resolve(PROGRAMS).resolve("moto/requirements.txt");
    this.environment = Map.copyOf(environment);
    this.progress = progress;
    this.language = language;
    this.cache = new CacheFolder(this.environment, progress, language);
  }

  /**
   * The tools, fetched if they are not there.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and what to do
   */
  public Tools fetch() {
    Path python =
        cache
            .of("python", List.of(requirements), ready -> install(requirements, ready))
            .resolve("bin/python");
    Optional<Path> onPath = onPath("temporal");
    onPath.ifPresent(path -> progress.accept(Text.of("tools.temporal.found", path).in(language)));
    Path temporal = onPath.orElseGet(this::fetchPinnedTemporal);
    boolean postgresql = environment.getOrDefault(SERVER, "").equals("postgresql");
    return new Tools(postgresql ? onPostgresql(temporal) : temporal, python);
  }

  /**
   * The Temporal that {@code tasuki run} and {@code tasuki server} use too, from conda-forge or
   * from its makers.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and what to do
   */
  public Path fetchPinnedTemporal() {
    Path program = RenderTool.TEMPORAL.inCache(environment);
    if (!Files.isExecutable(program)) {
      RenderToolFetch fetch =
          new RenderToolFetch(home, environment, line -> progress.accept(line.in(language)));
      cache.locked("temporal", () -> fetch.into(List.of(RenderTool.TEMPORAL), Optional.empty()));
    }
    return program;
  }

  /** The same command, whose development server is the released one on PostgreSQL. */
  private Path onPostgresql(Path temporal) {
    Path sources = home.resolve(PROGRAMS).resolve("temporal");
    Path build = sources.resolve("build");
    List<Path> pins =
        List.of(
            build,
            sources.resolve("temporal"),
            sources.resolve("go.mod"),
            sources.resolve("go.sum"),
            sources.resolve("fetch"));
    return cache
        .of(
            "temporal",
            pins,
            ready -> {
              progress.accept(Text.of("tools.postgresql.building", ready).in(language));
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

  /** The programs of a Go tool by name, from the {@code PATH} or built. */
  public SortedMap<String, Path> programs(GoTool tool) {
    return new GoBuild(tool, home, environment, progress, language, cache).programs();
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
    if (onPath("apt-get").isEmpty()) {
      throw Missing.because(Text.of("tools.prometheus"));
    }
    return PrometheusPrograms.in(
        fetchedByScript("prometheus", "Prometheus").resolve("packages/usr/bin"));
  }

  /** Alertmanager, found as {@link #fetchPrometheus} finds Prometheus. Run it in its own folder. */
  public Path fetchAlertmanager() {
    String debian = "prometheus-alertmanager";
    return onPath("alertmanager")
        .or(() -> onPath(debian))
        .orElseGet(() -> fetchAlertmanagerPackage().resolve(debian));
  }

  /** The folder with the programs of Debian's Alertmanager. */
  public Path fetchAlertmanagerPackage() {
    return fetchedByScript("alertmanager", "Alertmanager").resolve("packages/usr/bin");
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

  /**
   * The folder that {@code tools/programs/nodes/fetch} fills for a cluster with real nodes.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and what to do
   */
  public Path fetchNodes() {
    return fetchedByScript("nodes", "kubelet, containerd");
  }

  /**
   * The folder that a script below {@code tools/programs} fills. It is filled again when the script
   * or one of the pinned files beside it changes.
   */
  public Path builtByScript(String name, String script, List<String> pinned, String... arguments) {
    Path build = home.resolve(PROGRAMS).resolve(script);
    Map<String, String> variables = new HashMap<>(environment);
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    return cache.of(
        name,
        Stream.concat(Stream.of(build), pinned.stream().map(build::resolveSibling)).toList(),
        ready ->
            Command.run(
                Stream.concat(Stream.of(build.toString(), ready.toString()), Stream.of(arguments))
                    .toList(),
                variables,
                Text.of("try.build-program", name),
                progress));
  }

  /** A Python environment with the packages of {@code tools/programs/NAME/requirements.txt}. */
  public Path pythonWith(String name) {
    return pythonWith(name, home.resolve(PROGRAMS).resolve(name).resolve("requirements.txt"));
  }

  /** A Python environment with the packages that a file pins by their hashes. */
  public Path pythonWith(String name, Path pinned) {
    return cache.of(name, List.of(pinned), ready -> install(pinned, ready));
  }

  /** The folder that {@code tools/programs/NAME/fetch} fills. */
  public Path fetchedByScript(String name, String title) {
    Path fetch = home.resolve(PROGRAMS).resolve(name).resolve("fetch");
    return cache.of(
        name,
        List.of(fetch),
        ready -> {
          progress.accept(Text.of("tools.program.fetching", title, ready).in(language));
          Command.run(
              List.of(fetch.toString(), ready.toString()),
              environment,
              Text.of("try.fetch", title),
              progress);
        });
  }

  private void install(Path pinned, Path ready) throws IOException {
    Path python = PythonProgram.on(environment.getOrDefault("PATH", ""));
    // A virtual environment holds its own absolute path, so it is made in place and its marker is
    // what appears atomically.
    progress.accept(Text.of("tools.fetching", ready).in(language));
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
            // The file pins every package. Pip 23 would look for newer ones that have extras.
            "--no-deps",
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

  public Optional<Path> onPath(String program) {
    return SearchPath.find(environment.getOrDefault("PATH", ""), program);
  }
}
