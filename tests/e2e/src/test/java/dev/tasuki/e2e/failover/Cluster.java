package dev.tasuki.e2e.failover;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.workflows.namespace.Namespace;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The released Temporal server, as one cluster of a global namespace. */
final class Cluster implements AutoCloseable {
  static final String NAMESPACE = "tasuki";
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  final String name;

  /** By which the other cluster reaches this one. */
  final Link link;

  private final Path program = OtherPrograms.fetch(TestTools::fetchTemporalServer);
  private final Path command = OtherPrograms.fetch(ToolsCache::fetch).temporal();
  private final List<Integer> ports = Stream.generate(Ports::free).limit(8).toList();
  private final Path folder;
  private final WorkflowServiceStubs stubs;
  private Optional<ChildProcess> running = Optional.empty();

  Cluster(String name, int firstVersion, Path folder) throws IOException {
    this.name = name;
    this.folder = Files.createDirectories(folder);
    this.link = new Link(ports.getFirst());
    Files.writeString(folder.resolve("dynamic.yaml"), resource("dynamic.yaml", ports));
    Files.writeString(
        folder.resolve("server.yaml"),
        resource("server.yaml", ports)
            .replace("CLUSTER", name)
            .replace("VERSION", Integer.toString(firstVersion))
            .replace("FOLDER", folder.toString()));
    this.stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder().setTarget(address()).build());
  }

  /** A file beside this class, with these ports in place of PORT_0 and so on. */
  static String resource(String name, List<Integer> ports) throws IOException {
    return Pattern.compile("PORT_(.)")
        .matcher(Resources.toString(Resources.getResource(Cluster.class, name), UTF_8))
        .replaceAll(port -> ports.get(Integer.parseInt(port.group(1))).toString());
  }

  String address() {
    return "127.0.0.1:" + ports.getFirst();
  }

  void start() {
    List<String> start =
        List.of(
            program.toString(),
            "--config-file",
            folder.resolve("server.yaml").toString(),
            "--allow-no-auth",
            "start");
    running =
        Optional.of(
            ChildProcess.start(
                new ChildProcess.Launch(name, start, new TreeMap<>(), folder.resolve("log"))));
    running.get().awaitReady(PATIENCE, () -> operator("cluster health").code() == 0);
  }

  void kill() {
    running.ifPresent(ChildProcess::kill);
  }

  /** Types {@code temporal operator …}. */
  ProgramOutput operator(String words) {
    List<String> all = new ArrayList<>(List.of(command.toString(), "operator"));
    all.addAll(List.of(words.split(" ", -1)));
    all.addAll(List.of("--address", address()));
    return ProgramOutput.of(all);
  }

  /** Empty while it does not answer, or does not know the namespace. */
  Optional<Replication> replication() {
    try {
      return Optional.of(
          new Namespace(stubs, new TemporalSettings(address(), NAMESPACE)).replication());
    } catch (StatusRuntimeException e) {
      return Optional.empty();
    }
  }

  /** How many events this cluster has of a workflow; 0 if it has none, or does not answer. */
  long events(String workflow) {
    try {
      return stubs
          .blockingStub()
          .describeWorkflowExecution(
              DescribeWorkflowExecutionRequest.newBuilder()
                  .setNamespace(NAMESPACE)
                  .setExecution(WorkflowExecution.newBuilder().setWorkflowId(workflow))
                  .build())
          .getWorkflowExecutionInfo()
          .getHistoryLength();
    } catch (StatusRuntimeException e) {
      return 0;
    }
  }

  @Override
  public void close() throws IOException {
    stubs.shutdownNow();
    kill();
    link.close();
  }
}
