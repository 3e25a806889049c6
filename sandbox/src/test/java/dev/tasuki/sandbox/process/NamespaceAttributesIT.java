package dev.tasuki.sandbox.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.TemporalServer;
import dev.tasuki.runs.view.RunAttribute;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.workflows.namespace.NamespaceAttributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc.OperatorServiceBlockingStub;
import io.temporal.api.operatorservice.v1.RemoveSearchAttributesRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a real server with its SQL database. */
final class NamespaceAttributesIT {
  private static final String NAMESPACE = "default";

  @TempDir private Path folder;
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private ChildProcess server;
  private WorkflowServiceStubs stubs;
  private OperatorServiceBlockingStub operator;

  @BeforeEach
  void start() {
    Path home = Path.of(System.getProperty("tasuki.home", "..")).toAbsolutePath().normalize();
    TemporalServer.Options options =
        new TemporalServer.Options(
            new ToolsCache(home, System.getenv(), _ -> {}, Locale.ENGLISH).fetch().temporal(),
            folder.resolve("temporal.db"),
            folder.resolve("temporal.log"),
            Ports.free(),
            Ports.free(),
            0);
    server = TemporalServer.start(options);
    stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .setTarget(options.address())
                .addGrpcClientInterceptor(
                    new ClientInterceptor() {
                      @Override
                      public <Q, A> ClientCall<Q, A> interceptCall(
                          MethodDescriptor<Q, A> method, CallOptions given, Channel next) {
                        calls.add(method.getFullMethodName());
                        return next.newCall(method, given);
                      }
                    })
                .build());
    operator = OperatorServiceGrpc.newBlockingStub(stubs.blockingStub().getChannel());
  }

  @AfterEach
  void stop() {
    stubs.shutdownNow();
    server.close();
  }

  @Test
  void aNamespaceThatIsFullOfKeywordsOfItsOwnStillTakesWhatRunsNeed() {
    assertThat(found().missing()).as("on a server that we set up").isEmpty();
    assertThat(calls)
        .as("each call of the operator API leaves a connection open in the server")
        .isNotEmpty()
        .noneMatch(call -> call.contains("OperatorService"));

    remove(found().types().keySet());
    assertThat(found().missing()).containsExactly(RunAttribute.values());

    IntStream.range(0, 10)
        .forEach(i -> add("TheirOwn" + i, IndexedValueType.INDEXED_VALUE_TYPE_KEYWORD));
    assertThatThrownBy(() -> add("OneMore", IndexedValueType.INDEXED_VALUE_TYPE_KEYWORD))
        .hasMessageContaining("cannot have more than 10");
    found()
        .missing()
        .forEach(attribute -> add(attribute.word(), NamespaceAttributes.typeOf(attribute)));
    assertThat(found().missing()).isEmpty();
  }

  @Test
  void anAttributeOfAnotherTypeIsMissing() {
    remove(found().types().keySet());
    add(RunAttribute.TAGS.word(), IndexedValueType.INDEXED_VALUE_TYPE_TEXT);
    assertThat(found().missing()).containsExactly(RunAttribute.TAGS);
    assertThatThrownBy(() -> NamespaceAttributes.ask(stubs, "nobodys"))
        .isInstanceOf(StatusRuntimeException.class);
  }

  private NamespaceAttributes found() {
    return NamespaceAttributes.ask(stubs, NAMESPACE);
  }

  private void add(String name, IndexedValueType type) {
    var _ =
        operator.addSearchAttributes(
            AddSearchAttributesRequest.newBuilder()
                .setNamespace(NAMESPACE)
                .putSearchAttributes(name, type)
                .build());
  }

  private void remove(Iterable<String> names) {
    var _ =
        operator.removeSearchAttributes(
            RemoveSearchAttributesRequest.newBuilder()
                .setNamespace(NAMESPACE)
                .addAllSearchAttributes(names)
                .build());
  }
}
