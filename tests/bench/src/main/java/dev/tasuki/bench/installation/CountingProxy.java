package dev.tasuki.bench.installation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.tasuki.processes.Await;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import io.grpc.CallOptions;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerMethodDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Stands between a program and Temporal, and notes the calls that pass. */
final class CountingProxy implements AutoCloseable {
  private static final Duration QUIET = Duration.ofMillis(500);

  private static final MethodDescriptor.Marshaller<byte[]> BYTES =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] value) {
          return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
          try {
            return stream.readAllBytes();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        }
      };

  private final ManagedChannel temporal;
  private final Server server;
  private final List<String> calls = new ArrayList<>();
  private final List<String> all = new ArrayList<>();
  private long last = System.nanoTime();

  CountingProxy(String temporalAddress) throws IOException {
    temporal =
        ManagedChannelBuilder.forTarget(temporalAddress)
            .usePlaintext()
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .directExecutor()
            .build();
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .directExecutor()
            .permitKeepAliveWithoutCalls(true)
            .permitKeepAliveTime(1, TimeUnit.SECONDS)
            .fallbackHandlerRegistry(
                new HandlerRegistry() {
                  @Override
                  public ServerMethodDefinition<?, ?> lookupMethod(
                      String name, @Nullable String authority) {
                    return passing(name);
                  }
                })
            .build()
            .start();
  }

  String address() {
    return "127.0.0.1:" + server.getPort();
  }

  /** The methods that were called since the last time, once no more calls come. */
  List<String> take() {
    if (!Await.until(Duration.ofMinutes(1), this::quiet)) {
      throw new IllegalStateException("the calls to Temporal do not end");
    }
    synchronized (this) {
      List<String> taken = List.copyOf(calls);
      calls.clear();
      return taken;
    }
  }

  /** Every method that is called in this time, polls too. */
  List<String> allDuring(Duration time) {
    synchronized (this) {
      all.clear();
    }
    Await.pause(time);
    synchronized (this) {
      return List.copyOf(all);
    }
  }

  /** Such as {@code 2 ListWorkflowExecutions, 1 QueryWorkflow}. */
  static String byMethod(List<String> calls) {
    return calls.stream()
        .distinct()
        .sorted()
        .map(method -> Collections.frequency(calls, method) + " " + method)
        .collect(Collectors.joining(", "));
  }

  private synchronized boolean quiet() {
    return System.nanoTime() - last > QUIET.toNanos();
  }

  private ServerMethodDefinition<byte[], byte[]> passing(String name) {
    MethodDescriptor<byte[], byte[]> method =
        MethodDescriptor.newBuilder(BYTES, BYTES)
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(name)
            .build();
    return ServerMethodDefinition.create(
        method, ServerCalls.asyncUnaryCall((request, answer) -> pass(method, request, answer)));
  }

  private void pass(
      MethodDescriptor<byte[], byte[]> method, byte[] request, StreamObserver<byte[]> answer) {
    // The cancellation reaches Temporal by itself; without a handler, a late answer would throw.
    ((ServerCallStreamObserver<byte[]>) answer).setOnCancelHandler(() -> {});
    note(Objects.requireNonNull(method.getBareMethodName()), request);
    ClientCalls.asyncUnaryCall(temporal.newCall(method, CallOptions.DEFAULT), request, answer);
  }

  /** A starter polls for tasks and watches the kill switch whether or not anybody asks it. */
  private synchronized void note(String method, byte[] request) {
    all.add(method);
    boolean watches =
        !method.startsWith("List") && new String(request, ISO_8859_1).contains(SwitchesWorkflow.ID);
    if (!method.startsWith("Poll") && !watches) {
      calls.add(method);
      last = System.nanoTime();
    }
  }

  @Override
  public void close() {
    server.shutdownNow();
    temporal.shutdownNow();
  }
}
