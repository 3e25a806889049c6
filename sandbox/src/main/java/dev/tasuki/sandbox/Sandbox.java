package dev.tasuki.sandbox;

import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Supervisor;
import dev.tasuki.processes.TemporalServer;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.sandbox.alert.SourcePost;
import dev.tasuki.sandbox.aws.FakeAws;
import dev.tasuki.sandbox.aws.wire.WireModels;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.sandbox.kubernetes.KubernetesCluster;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.sandbox.process.MotoServer;
import dev.tasuki.sandbox.systems.FakeSystems;
import dev.tasuki.sandbox.tools.Tools;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The whole system on this machine: Temporal, worker and starter as processes, fakes for AWS,
 * Kubernetes and Slack. Several may run at once, with folders of their own. Closing ends everything
 * that it has not borrowed from a {@link SandboxHost}. Not thread-safe.
 */
public final class Sandbox implements AutoCloseable {

  private static final Duration ALERT = Duration.ofMinutes(3);

  private final SandboxOptions options;
  private final SandboxHost host;
  private final StateFolder folder;
  private final ToolsCache cache;
  private final Tools tools;
  private final List<DemoPerson> people = DemoPerson.all();
  private final String alertToken = DemoPerson.secret();
  private final StarterApi api;
  private final Supervisor supervisor = new Supervisor(InstantSource.system());
  private final Deque<AutoCloseable> parts = new ConcurrentLinkedDeque<>();
  private final KubernetesCluster kubernetes;
  private final SandboxSlack slack;
  private final Optional<SignedInCodec> codec;
  private final FakeAws aws;
  private final FakeSystems systems;
  private final SandboxCluster cluster;

  private ChildProcess temporal;
  private final ChildProcess moto;
  private final SandboxApplications applications;

  private Sandbox(SandboxOptions options, SandboxHost host) {
    this.host = part(host);
    this.options = options;
    this.cache =
        new ToolsCache(
            options.home(), options.environment(), options.progress(), options.language());
    this.tools = cache.fetch();
    this.folder = part(StateFolder.make(options.folder()));
    this.applications = new SandboxApplications(options, folder, supervisor, host);
    this.api = new StarterApi(starterUrl());
    try {
      tell("demo.progress.servers");
      this.codec =
          options.ports().temporalUi() > 0
              ? Optional.of(part(new SignedInCodec(starterUrl(), person(DemoPerson.HANAKO))))
              : Optional.empty();
      CompletableFuture<ChildProcess> server = Await.beside(this::launchTemporal);
      CompletableFuture<ChildProcess> amazon =
          Await.beside(() -> host.moto().orElseGet(this::launchOwnMoto));
      this.kubernetes = part(SandboxCluster.kubernetes(options, cache, folder.file("kubernetes")));
      this.slack = part(SandboxSlack.start(options.ports().slack(), starterUrl(), people));
      this.systems = part(new FakeSystems());
      this.temporal = Await.result(server);
      this.moto = supervisor.require(Await.result(amazon));
      if (kubernetes instanceof RealCluster real) {
        real.running().processes().forEach(supervisor::require);
      }
      URI motoUrl = URI.create("http://127.0.0.1:" + options.ports().moto());
      WireModels models = host.awsModels(tools);
      this.aws = part(FakeAws.start(options.ports().aws(), models, motoUrl, StateFolder.REGION));
      aws.play(SandboxContacts.SCENARIO);
      tell("demo.progress.cluster", options.nodes());
      MotoServer.seed(options.ports().moto());
      this.cluster = part(SandboxCluster.start(aws, kubernetes, options.nodes()));
      folder.write(
          new StateFolder.Facts(
              options.ports(),
              host.namespace(),
              kubernetes.kubeconfig(StateFolder.CLUSTER),
              aws.url(),
              people,
              alertToken,
              slack.settings(),
              systems,
              options.neighbour(),
              options.language()));
    } catch (RuntimeException e) {
      closeParts();
      throw e;
    }
  }

  /**
   * Starts everything but worker and starter, so that a caller may choose their order.
   *
   * @throws dev.tasuki.values.error.RunbookException when something that is needed is missing
   */
  public static Sandbox prepare(SandboxOptions options) {
    return prepare(options, SandboxHost.NONE);
  }

  /** The same with the parts that a host lends. */
  public static Sandbox prepare(SandboxOptions options, SandboxHost host) {
    return new Sandbox(options, host);
  }

  /** Starts everything and waits until it is ready. */
  public static Sandbox start(SandboxOptions options) {
    Sandbox sandbox = prepare(options);
    try {
      sandbox.tell("demo.progress.applications");
      sandbox.startApplications();
      return sandbox;
    } catch (RuntimeException e) {
      sandbox.close();
      throw e;
    }
  }

  /** Has each starter from now on follow the files in its folders of runbooks. */
  public void reloadRunbooks() {
    applications.reloadRunbooks();
  }

  /** Starts worker and starter, unless they are running, and waits for both. */
  public void startApplications() {
    applications.launch(Application.WORKER, Application.STARTER);
  }

  /**
   * Starts these as processes, which can be killed, and waits until they are ready. One that runs
   * in this JVM is stopped first.
   */
  public void startAsProcess(Application... these) {
    applications.launchProcesses(List.of(these));
  }

  /** Starts the worker and waits until it is ready. */
  public void startWorker() {
    applications.launch(Application.WORKER);
  }

  /** Starts the starter, on its old port, and waits until it is ready. */
  public void startStarter() {
    applications.launch(Application.STARTER);
  }

  /** Starts Temporal again on its database file and its old ports, and waits until it serves. */
  public void startTemporal() {
    temporal = launchTemporal();
  }

  /** Ends the worker as a crash would. */
  public void killWorker() {
    applications.kill(Application.WORKER);
  }

  /** Ends the starter as a crash would. */
  public void killStarter() {
    applications.kill(Application.STARTER);
  }

  /** Ends Temporal as a crash would. */
  public void killTemporal() {
    temporal.kill();
  }

  /** Adds a server that the sandbox cannot work without. The caller still has to end it. */
  public ChildProcess require(ChildProcess server) {
    return supervisor.require(server);
  }

  /**
   * Restarts a worker or a starter that has crashed, and reports that as progress. Call it
   * regularly while the sandbox is left to a user.
   *
   * @throws dev.tasuki.values.error.RunbookException when Temporal or another server has crashed
   */
  public void supervise() {
    supervisor.check();
    supervisor
        .restartCrashed()
        .forEach(failure -> options.progress().accept(failure.text().in(options.language())));
  }

  public KubernetesCluster kubernetes() {
    return kubernetes;
  }

  public FakeAws aws() {
    return aws;
  }

  public SandboxSlack slack() {
    return slack;
  }

  public FakeSystems systems() {
    return systems;
  }

  public StarterApi api() {
    return api;
  }

  /** Somebody of the sandbox, by a name that {@link DemoPerson} has. */
  public DemoPerson person(String name) {
    return people.stream().filter(person -> person.name().equals(name)).findFirst().orElseThrow();
  }

  /** The file that holds a person's API token, for the command line's {@code --credentials}. */
  public Path tokenFile(String name) {
    return folder.secretFile(person(name).name() + "-token");
  }

  public String alertToken() {
    return alertToken;
  }

  /** Posts an alert once. */
  public StarterApi.Answer postAlert(String body) {
    return api.postAlert(StateFolder.INTEGRATION, alertToken, body);
  }

  /**
   * Sends an alert as Alertmanager does: again and again, while nobody answers or is to be asked
   * later.
   *
   * @return the last answer; status 0 when there was none for minutes
   */
  public StarterApi.Answer sendAlert(String body) {
    systems.alerted(body);
    return api.insist(ALERT, () -> postAlert(body));
  }

  /** Sends an alert as its source would, and gives the ids of its runs. */
  public List<String> send(RunbookTestAlert alert) {
    SourcePost post = SourcePost.of(alert, Instant.now(), StateFolder.REGION);
    systems.alerted(post.body());
    return api.insist(ALERT, () -> api.postAlert(post.integration(), alertToken, post.body()))
        .runs();
  }

  /** Makes the node with the most budgeted pods NotReady, and says which one it is. */
  public String makeNodeUnhealthy() {
    String node = cluster.busiestNode();
    kubernetes.nodeReady(node, false);
    return node;
  }

  /** A node that the StatefulSet orders of the cluster's shop needs. */
  public String nodeOfOrders() {
    return cluster.nodeOfOrders();
  }

  /** From now on the budget of the cluster's shop forbids every eviction. */
  public void blockEvictions() {
    cluster.blockEvictions();
  }

  public void allowEvictions() {
    cluster.allowEvictions();
  }

  /** The cluster's name in the configuration. */
  public String clusterName() {
    return StateFolder.CLUSTER;
  }

  public SandboxPorts ports() {
    return options.ports();
  }

  /** Of a second configured cluster, which the alert integration may not name. */
  public String neighbourName() {
    return StateFolder.NEIGHBOUR;
  }

  public Path folder() {
    return folder.path();
  }

  public Path configuration() {
    return folder.configuration();
  }

  /** Edits {@code tasuki.yml}, for the applications that start after it. */
  public void configure(UnaryOperator<String> edit) throws IOException {
    Files.writeString(configuration(), edit.apply(Files.readString(configuration())));
  }

  /** The worker's kubeconfig, whose current context is the one that reads. */
  public Path kubeconfig() {
    return folder.secretFile("kubeconfig");
  }

  /**
   * How a person reaches the cluster with kubectl; absent for the fake, which brings no kubectl.
   */
  public Optional<UserKubectl> kubectl() {
    return kubernetes
        .forPeople(StateFolder.CLUSTER)
        .map(access ->
            new UserKubectl(access.kubectl(), folder.kubeconfigForPeople(access.kubeconfig())));
  }

  /** A kubeconfig for a user's own kubectl, which may edit it without disturbing the worker. */
  public Path usersKubeconfig() {
    return kubectl()
        .map(UserKubectl::kubeconfig)
        .orElseGet(() -> folder.kubeconfigForPeople(kubernetes.kubeconfig(StateFolder.CLUSTER)));
  }

  /** Without a slash at the end. */
  public String starterUrl() {
    return "http://127.0.0.1:" + options.ports().starter();
  }

  /** Temporal's Web UI; empty text if it is not wanted. */
  public String temporalUiUrl() {
    int port = options.ports().temporalUi();
    return port > 0 ? "http://127.0.0.1:" + port : "";
  }

  /** The page of a run in Temporal's Web UI. */
  public String temporalPage(String run) {
    return temporalUiUrl()
        + "/namespaces/"
        + namespace()
        + "/workflows/"
        + URLEncoder.encode(run, StandardCharsets.UTF_8);
  }

  /** The Temporal namespace of worker and starter. */
  public String namespace() {
    return host.namespace();
  }

  /** Creates a namespace in Temporal, unless it exists. */
  public void ensureNamespace(String name) {
    TemporalServer.ensureNamespace(options.ports().temporalHttp(), name);
  }

  /** {@code host:port} of Temporal. */
  public String temporalAddress() {
    return "127.0.0.1:" + options.ports().temporal();
  }

  /** The running child processes, for measuring. */
  public List<ChildProcess> processes() {
    return Stream.concat(Stream.of(temporal, moto), applications.processes())
        .filter(ChildProcess::alive)
        .toList();
  }

  /** The log files of the servers, and of all applications that have run. */
  public List<Path> logs() throws IOException {
    try (Stream<Path> own = Files.list(folder.file("logs"))) {
      return Stream.concat(Stream.of(temporal.log(), moto.log()), own).distinct().toList();
    }
  }

  /**
   * Ends worker and starter. A process that has no class archive yet is first given time to write
   * it.
   */
  public void endApplications() {
    applications.endAll();
  }

  @Override
  public void close() {
    endApplications();
    closeParts();
  }

  private void closeParts() {
    while (!parts.isEmpty()) {
      try {
        parts.pop().close();
      } catch (Exception e) {
        throw new IllegalStateException("a part of the sandbox does not close", e);
      }
    }
  }

  private <T extends AutoCloseable> T part(T part) {
    parts.push(part);
    return part;
  }

  private ChildProcess launchOwnMoto() {
    return part(MotoServer.start(tools.python(), options.ports().moto(), folder.log("moto")));
  }

  private ChildProcess launchTemporal() {
    return supervisor.require(host.temporal().orElseGet(this::launchOwnTemporal));
  }

  private ChildProcess launchOwnTemporal() {
    SandboxPorts ports = options.ports();
    ChildProcess server =
        TemporalServer.start(
            new TemporalServer.Options(
                tools.temporal(),
                folder.file("temporal.db"),
                folder.log("temporal"),
                ports.temporal(),
                ports.temporalHttp(),
                ports.temporalUi(),
                options.history(),
                codec.map(SignedInCodec::url).orElse("")));
    return part(server);
  }

  private void tell(String key, Object... arguments) {
    options.progress().accept(Text.of(key, arguments).in(options.language()));
  }
}
