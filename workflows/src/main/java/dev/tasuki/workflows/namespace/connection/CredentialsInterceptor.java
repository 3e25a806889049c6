package dev.tasuki.workflows.namespace.connection;

import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.temporal.TemporalAccess;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.configuration.temporal.ValueSource;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors.CheckedForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Adds the API key and the headers to each call, and gives a failure its explanation. Without
 * usable credentials a call is not sent, and fails as if Temporal were away: it is tried again.
 */
final class CredentialsInterceptor implements ClientInterceptor {
  private static final String AUTHORIZATION = "authorization";

  /** Temporal Cloud routes by it. The SDK adds it only to the calls of a workflow client. */
  private static final String NAMESPACE = "temporal-namespace";

  private final TemporalSettings place;
  private final Optional<ReloadedTls> tls;
  private final Reloaded<Map<String, String>> headers;
  private final ConnectionFailures failures;

  CredentialsInterceptor(
      TemporalSettings place, Optional<ReloadedTls> tls, Secrets secrets, InstantSource clock) {
    this.place = place;
    this.tls = tls;
    this.failures = new ConnectionFailures(place);
    List<ValueSource> sources = new ArrayList<>(place.access().headers().values());
    place.access().apiKey().ifPresent(sources::add);
    this.headers = new Reloaded<>(sources, secrets, clock, this::make);
  }

  private Reloaded.Made<Map<String, String>> make(Function<ValueSource, String> content) {
    TemporalAccess access = place.access();
    Map<String, String> all = new TreeMap<>();
    if (access.tls().isPresent()) {
      all.put(NAMESPACE, place.namespace());
    }
    access.headers().forEach((name, source) -> all.put(name, line(name, source, content)));
    access
        .apiKey()
        .map(source -> line(AUTHORIZATION, source, content).replaceFirst("(?i)^bearer +", ""))
        .ifPresent(key -> all.put(AUTHORIZATION, "Bearer " + key));
    return new Reloaded.Made<>(all, Instant.MAX);
  }

  private static String line(
      String header, ValueSource source, Function<ValueSource, String> content) {
    String value = content.apply(source).strip();
    if (!value.matches("[ -~]*")) {
      throw Pem.unusable(Text.of("temporal.bad-header", header, source.where()));
    }
    return value;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return new CheckedForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      protected void checkedStart(Listener<A> listener, Metadata sent) throws StatusException {
        add(sent);
        delegate()
            .start(
                new SimpleForwardingClientCallListener<>(listener) {
                  @Override
                  public void onClose(Status status, Metadata trailers) {
                    super.onClose(failures.explained(status), trailers);
                  }
                },
                sent);
      }
    };
  }

  private void add(Metadata sent) throws StatusException {
    try {
      tls.ifPresent(ReloadedTls::check);
      headers
          .current()
          .forEach((name, value) -> {
            Metadata.Key<String> key = Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
            sent.discardAll(key);
            sent.put(key, value);
          });
    } catch (RunbookException e) {
      throw failures.explained(Status.UNAVAILABLE.withCause(e)).asException();
    }
  }
}
