package dev.tasuki.sandbox.scenario;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.SandboxOptions.Cluster;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.sandbox.kubernetes.Manifests;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The sandbox of {@code tasuki up}: it has a user's runbooks, allows drills, and brings failures
 * about that the user then responds to.
 */
public final class OpenSandbox implements AutoCloseable {
  /** The one scenario on a cluster that the fake cluster can do too. */
  private static final String NODE = "node";

  /** Production cannot be marked for drills. */
  private static final String DRILLS =
      """
      clusters: { prod-a: { environment: test, drills: true } }
      accounts: { prod: { environment: test, drills: true } }
      people: { groups: { "@drill-organisers": [hanako, taro] } }
      drills: { organisers: "@drill-organisers" }
      """;

  /** Both targets are fakes, so any user may propose what typed actions do there. */
  private static final String ONE_OFF =
      """
      - who: [hanako, taro, jiro]
        targets: [prod-a, prod]
        actions: ["kubernetes.*", "aws.*"]
        operations: ["autoscaling *", "ec2 *", "sts GetCallerIdentity"]
        approvers: ["%s"]
      """
          .formatted(DemoPerson.ON_CALL);

  private final ScenarioSandbox scenarios;
  private final Cluster cluster;
  private final List<Path> folders;
  private Optional<ArrangedScenario> arranged = Optional.empty();
  private Optional<RunbookTestAlert> firing = Optional.empty();

  /**
   * A failure that is there now.
   *
   * @param runs that its alert started; none if it has no alert
   * @param parameters that a user gives the runbook, beside those of the alert
   */
  public record Failure(
      String runbook, String target, List<String> runs, SortedMap<String, Object> parameters) {}

  /** Starts all but worker and starter. */
  public OpenSandbox(SandboxOptions options, List<Path> folders) throws IOException {
    this.cluster = options.cluster();
    this.folders = List.copyOf(folders);
    this.scenarios = new ScenarioSandbox(Sandbox::prepare, options, false, false);
    sandbox().reloadRunbooks();
    sandbox().aws().play(NodeOutage.QUIET_AWS);
    // On the other clusters, shop/web is a Deployment, and scenarios bring their own shop/api.
    if (sandbox().kubernetes() instanceof FakeKubernetes fake) {
      fake.addDeployment(Manifests.deployment("shop", "api", 3));
    }
  }

  public Sandbox sandbox() {
    return scenarios.sandbox();
  }

  /** Writes {@code tasuki.yml}. Each of these groups that it lacks gets all of the users. */
  public synchronized void configure(Collection<String> groups) throws IOException {
    configure(groups, UnaryOperator.identity());
  }

  /** The same with further settings. */
  public synchronized void configure(Collection<String> groups, UnaryOperator<ObjectNode> more)
      throws IOException {
    scenarios.adjust(all -> more.apply(adjusted(all, groups)));
  }

  public synchronized void startApplications() throws IOException {
    scenarios.startApplications();
  }

  /** With the configuration as it is now. Open runs continue. */
  public synchronized void restartApplications() {
    sandbox().endApplications();
    sandbox().startApplications();
  }

  private ObjectNode adjusted(ObjectNode all, Collection<String> groups) {
    try {
      all.withObject("/people/groups").remove("@drill-organisers");
      Json.mapper()
          .readerForUpdating(all)
          .readValue(ScenarioFiles.tree("tasuki.yml", DRILLS + NodeOutage.SETTINGS));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    all.withObject("/policy").set("one-off", ScenarioFiles.tree("tasuki.yml", ONE_OFF));
    folders.forEach(folder -> all.withArray("/runbooks").add(folder.toString()));
    ObjectNode known = all.withObject("/people/groups");
    groups.stream()
        .filter(group -> !known.has(group))
        .forEach(group ->
            known.putArray(group).add(DemoPerson.HANAKO).add(DemoPerson.TARO).add(DemoPerson.JIRO));
    return all;
  }

  /** The kind of cluster that a scenario needs, if it does not run on this one. */
  public static Optional<Cluster> needed(String name, Cluster cluster) {
    FailureScenario scenario = ScenarioFiles.read(name);
    if (name.equals(NODE) || !(scenario.containers() || scenario.usesCluster())) {
      return Optional.empty();
    }
    return Optional.of(scenario.containers() ? Cluster.CONTAINERS : Cluster.REAL)
        .filter(needed -> needed != cluster);
  }

  /** Brings a scenario about and fires its alert. The one before it is no longer simulated. */
  public synchronized Failure bringAbout(String name) throws IOException {
    arranged.filter(before -> before.unmended().isEmpty()).ifPresent(ArrangedScenario::tidyUp);
    arranged = Optional.empty();
    resolve();
    FailureScenario written = ScenarioFiles.read(name);
    String target = written.target().orElse(sandbox().clusterName());
    if (name.equals(NODE) && cluster != Cluster.REAL) {
      return new Failure(
          written.runbook(),
          target,
          fire(NodeOutage.bringAbout(sandbox()).alert()),
          new TreeMap<>());
    }
    if (!written.metrics().isEmpty()) {
      scenarios.servers().startMonitoring();
    }
    FailureScenario scenario = scenarios.prepare(name);
    ArrangedScenario now =
        new ArrangedScenario(sandbox(), scenarios.servers().repository(), scenario);
    now.bringAbout();
    scenarios.servers().serve(now);
    arranged = Optional.of(now);
    return new Failure(
        scenario.runbook(),
        target,
        now.alert().map(ScenarioFiles::alert).map(this::fire).orElse(List.of()),
        scenario.params().map(now.values()::fill).map(Json::tree).orElseGet(TreeMap::new));
  }

  /** Lets the scenario's controllers act once, and resolves its alert when the failure is gone. */
  public synchronized void keepGoing() {
    scenarios.servers().check();
    arranged.ifPresent(ArrangedScenario::control);
    if (firing.isPresent() && arranged.filter(now -> now.unmended().isEmpty()).isPresent()) {
      resolve();
    }
  }

  private List<String> fire(RunbookTestAlert alert) {
    firing = Optional.of(alert);
    return scenarios.servers().fire(alert);
  }

  private void resolve() {
    firing.ifPresent(scenarios.servers()::resolve);
    firing = Optional.empty();
  }

  @Override
  public void close() throws IOException {
    scenarios.close();
  }
}
