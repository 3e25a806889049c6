package dev.tasuki.e2e.temporal;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.stub.StreamObserver;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.api.workflowservice.v1.DescribeNamespaceResponse;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.api.workflowservice.v1.GetSystemInfoResponse;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceImplBase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** A frontend that only describes a namespace, and remembers who asked last. */
final class TlsFrontend extends WorkflowServiceImplBase implements AutoCloseable {
  private final Server server;
  private volatile Metadata headers = new Metadata();
  private volatile Optional<SSLSession> session = Optional.empty();
  private volatile Optional<String> authorization = Optional.empty();

  private TlsFrontend(Optional<SslContext> tls) throws IOException {
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    tls.ifPresent(builder::sslContext);
    server = builder.addService(this).intercept(new Door()).build().start();
  }

  static TlsFrontend plain() throws IOException {
    return new TlsFrontend(Optional.empty());
  }

  static TlsFrontend mutual(Issued own, Issued ofClients) throws IOException {
    return new TlsFrontend(
        Optional.of(
            GrpcSslContexts.configure(
                    SslContextBuilder.forServer(own.keys().getPrivate(), own.certificate()),
                    SslProvider.JDK)
                .trustManager(ofClients.certificate())
                .clientAuth(ClientAuth.REQUIRE)
                .build()));
  }

  int port() {
    return server.getPort();
  }

  String address() {
    return "127.0.0.1:" + port();
  }

  void demand(String value) {
    authorization = Optional.of(value);
  }

  String client() throws SSLPeerUnverifiedException {
    return session.orElseThrow().getPeerPrincipal().getName();
  }

  List<String> header(String name) {
    List<String> values = new ArrayList<>();
    Optional.ofNullable(headers.getAll(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)))
        .ifPresent(all -> all.forEach(values::add));
    return values;
  }

  @Override
  public void getSystemInfo(
      GetSystemInfoRequest request, StreamObserver<GetSystemInfoResponse> to) {
    to.onNext(GetSystemInfoResponse.getDefaultInstance());
    to.onCompleted();
  }

  @Override
  public void describeNamespace(
      DescribeNamespaceRequest request, StreamObserver<DescribeNamespaceResponse> to) {
    to.onNext(DescribeNamespaceResponse.getDefaultInstance());
    to.onCompleted();
  }

  @Override
  public void close() {
    server.shutdownNow();
  }

  private final class Door implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata sent, ServerCallHandler<Q, A> next) {
      headers = sent;
      session = Optional.ofNullable(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
      if (authorization
          .filter(value -> !header("authorization").equals(List.of(value)))
          .isEmpty()) {
        return next.startCall(call, sent);
      }
      call.close(Status.PERMISSION_DENIED.withDescription("Request unauthorized."), new Metadata());
      return new ServerCall.Listener<>() {};
    }
  }
}
