package dev.tasuki.sandbox.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.YamlWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A sandbox in which scenarios are run, one after the other. Its worker has the cluster roles of
 * {@code tasuki permissions}, and one AWS role to read and one to change.
 */
public final class ScenarioSandbox implements AutoCloseable {
  private static final Pattern GROUP = Pattern.compile("\"(@(?!owner\")[a-z][-a-z0-9]*)\"");
  private static final String ROLES =
      """
      accounts:
        prod:
          read: { role: "arn:aws:iam::123456789012:role/tasuki-read" }
          change: { role: "arn:aws:iam::123456789012:role/tasuki-change" }
      storms: { runs-per-hour: 100, loop-after: 20 }
      """;

  private final Sandbox sandbox;
  private final ScenarioServers servers;
  private final String usual;
  private final Supplier<List<String>> shippedGroups =
      Suppliers.memoize(() ->
          shipped().stream()
              .flatMap(runbook -> GROUP.matcher(Json.write(runbook.pin())).results())
              .map(found -> found.group(1))
              .distinct()
              .toList());
  private UnaryOperator<ObjectNode> adjusted = UnaryOperator.identity();
  private Optional<? extends JsonNode> ofScenario = Optional.empty();
  private String running = "";
  private int round;

  /**
   * Starts all but worker and starter.
   *
   * @param monitoring whether Prometheus and Alertmanager are the real ones
   */
  public ScenarioSandbox(SandboxOptions options, boolean monitoring) throws IOException {
    this(Sandbox::prepare, options, monitoring);
  }

  /** The same in a sandbox that the caller prepares. */
  public ScenarioSandbox(
      Function<SandboxOptions, Sandbox> prepare, SandboxOptions options, boolean monitoring)
      throws IOException {
    this(prepare, options, monitoring, true);
  }

  ScenarioSandbox(
      Function<SandboxOptions, Sandbox> prepare,
      SandboxOptions options,
      boolean monitoring,
      boolean leastRights)
      throws IOException {
    sandbox = prepare.apply(options);
    servers =
        new ScenarioServers(
            sandbox,
            new ToolsCache(
                options.home(), options.environment(), options.progress(), options.language()));
    try {
      usual = Files.readString(sandbox.configuration());
      if (monitoring) {
        servers.startMonitoring();
      }
      if (leastRights) {
        allow(shipped());
      } else {
        allowBesideAllActions();
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  public Sandbox sandbox() {
    return sandbox;
  }

  /** Gives the worker in the cluster only what these runbooks need. */
  public void allow(Collection<CheckedRunbook> runbooks) {
    if (sandbox.kubernetes() instanceof RealCluster cluster) {
      cluster.allow(
          ClusterRoles.of(runbooks.stream().flatMap(one -> one.calls().stream()).toList()));
    }
  }

  /** The rights that depend on the kind of an object are known only from the runbooks. */
  private void allowBesideAllActions() {
    if (sandbox.kubernetes() instanceof RealCluster cluster) {
      ClusterRoles ofRunbooks =
          ClusterRoles.of(shipped().stream().flatMap(one -> one.calls().stream()).toList());
      cluster.allow(
          ClusterRoles.split(
              Stream.of(RealCluster.permissions(), ofRunbooks.read(), ofRunbooks.change())
                  .flatMap(List::stream)
                  .toList()));
    }
  }

  /** Reads a scenario, and has worker and starter run with the configuration that it needs. */
  public FailureScenario prepare(String name) throws IOException {
    String number = Integer.toString(++round);
    FailureScenario scenario =
        ScenarioFiles.read(name, key -> key.equals("ROUND") ? number : servers.placeholder(key));
    ofScenario = scenario.configuration();
    runWith(configuration(ofScenario));
    return scenario;
  }

  /** Has worker and starter run with all shipped runbooks, for runs that follow no scenario. */
  public void startApplications() throws IOException {
    runWith(configuration(Optional.empty()));
  }

  ScenarioServers servers() {
    return servers;
  }

  /** Changes every configuration from now on. Running applications reload what they can. */
  public void adjust(UnaryOperator<ObjectNode> change) throws IOException {
    adjusted = change;
    String wanted = configuration(ofScenario);
    if (!wanted.equals(running)) {
      Files.writeString(sandbox.configuration(), wanted);
      running = running.isEmpty() ? "" : wanted;
    }
  }

  private void runWith(String wanted) throws IOException {
    if (!wanted.equals(running)) {
      running = "";
      sandbox.endApplications();
      Files.writeString(sandbox.configuration(), wanted);
      sandbox.startApplications();
      running = wanted;
    }
  }

  /** Runs a scenario returned by {@link #prepare}. */
  public FinishedScenario play(FailureScenario scenario, ScenarioAudience audience) {
    return new ScenarioRun(sandbox, servers, scenario, audience, Optional.empty()).play();
  }

  /** Runs it up to the change that its {@code undo} names, and has responders take the run back. */
  public FinishedScenario playAndUndo(FailureScenario scenario, ScenarioAudience audience) {
    return new ScenarioRun(
            sandbox, servers, scenario, audience, Optional.of(scenario.undo().orElseThrow()))
        .play();
  }

  /** The next scenario starts worker and starter anew. */
  public void stopApplications() {
    if (!running.isEmpty()) {
      sandbox.killWorker();
      sandbox.killStarter();
      running = "";
    }
  }

  @Override
  public void close() throws IOException {
    try (sandbox) {
      servers.close();
    }
  }

  private String configuration(Optional<? extends JsonNode> more) throws IOException {
    ObjectNode all = (ObjectNode) ScenarioFiles.tree("tasuki.yml", usual);
    all.remove("shipped");
    Stream.concat(Stream.of(DemoPerson.ON_CALL), shippedGroups.get().stream())
        .forEach(group ->
            all.withObject("/people/groups")
                .putArray(group)
                .add(DemoPerson.HANAKO)
                .add(DemoPerson.TARO)
                .add(DemoPerson.JIRO));
    // Merges mappings, and appends to lists.
    var merging = Json.mapper().readerForUpdating(all);
    merging.readValue(ScenarioFiles.tree("tasuki.yml", ROLES + servers.configuration()));
    if (more.isPresent()) {
      merging.readValue(more.get());
    }
    // By its first line the folder is known as a sandbox's.
    return usual.lines().findFirst().orElseThrow()
        + "\n"
        + YamlWriter.write(Json.tree(adjusted.apply(all)));
  }

  private static Collection<CheckedRunbook> shipped() {
    return Library.shipped().runbooks().values();
  }
}
