package dev.tasuki.activities.aws.sdk;

import com.google.common.base.Throwables;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.activities.aws.call.AwsAccess.AwsGrant;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.journal.aws.AwsHttp;
import dev.tasuki.values.message.ShortText;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.AwsRequest;
import software.amazon.awssdk.awscore.AwsResponse;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.client.builder.SdkSyncClientBuilder;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.regions.Region;

/**
 * One client for each service and region, made when first used. Clients repeat nothing and hold no
 * credentials, so accounts share them. They own no connection or thread, so one that is dropped
 * need not be closed.
 */
final class SdkClients implements AutoCloseable {
  private static final int MOST_CLIENTS = 256;
  private static final int MOST_CONNECTIONS = 200;
  private static final Duration CONNECT = Duration.ofSeconds(3);

  /**
   * Shorter than AWS's idle timeout: a change sent on a connection that AWS has just closed has an
   * unknown outcome.
   */
  private static final Duration IDLE = Duration.ofSeconds(4);

  private final ConcurrentMap<ClientKey, Object> clients =
      CacheBuilder.newBuilder().maximumSize(MOST_CLIENTS).<ClientKey, Object>build().asMap();
  private final Transmission.FencedHttp http;

  private record ClientKey(String service, String region, Optional<URI> endpoint) {}

  SdkClients(Outbound outbound) {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("aws deadlines").daemon().factory());
    timer.setRemoveOnCancelPolicy(true);
    http =
        new Transmission.FencedHttp(
            AwsHttp.builder(outbound)
                .connectionTimeout(CONNECT)
                .connectionMaxIdleTime(IDLE)
                .maxConnections(MOST_CONNECTIONS)
                .build(),
            timer);
  }

  /** Throws what the SDK throws. A stream that is answered becomes the field {@code body}. */
  AwsAnswer send(AwsCall call, AwsGrant grant, Transmission transmission) {
    AwsService service = AwsServices.of(call.service());
    AwsOperation operation = service.operation(call.operation());
    SdkValues values = new SdkValues(service);
    Class<?> type = ServiceJars.load(service, service.metadata().sdkClient());
    Object client =
        clients.computeIfAbsent(
            new ClientKey(call.service(), grant.region(), grant.endpoint()),
            key -> client(service, key));
    AwsRequest.Builder request =
        (AwsRequest.Builder) builder(service, "model." + operation.sdkRequest(), "$Builder");
    Class<?> answered =
        ServiceJars.load(
            service, "model." + operation.sdkRequest().replaceFirst("Request$", "Response"));
    values.fill((SdkPojo) request, operation.input(), call.params(), "params");
    request.overrideConfiguration(
        own -> own.credentialsProvider(StaticCredentialsProvider.create(grant.credentials())));
    ScopedValue.Carrier sending = ScopedValue.where(Transmission.CURRENT, transmission);
    SortedMap<String, Object> fields = new TreeMap<>();
    AwsResponse response;
    if (operation.streams()) {
      ResponseBytes<?> download =
          (ResponseBytes<?>)
              sending.call(() ->
                  invoke(
                      type,
                      operation.sdkMethod() + "AsBytes",
                      ResponseBytes.class,
                      client,
                      request.build()));
      response = (AwsResponse) download.response();
      fields.put("body", Base64.getEncoder().encodeToString(download.asByteArrayUnsafe()));
    } else {
      response =
          (AwsResponse)
              sending.call(
                  () -> invoke(type, operation.sdkMethod(), answered, client, request.build()));
    }
    fields.putAll(values.read(response, operation.output()));
    String id =
        response
            .sdkHttpResponse()
            .firstMatchingHeader(List.of("x-amz-request-id", "x-amzn-RequestId"))
            .orElseGet(response.responseMetadata()::requestId);
    return new AwsAnswer(fields, id.equals("UNKNOWN") ? "" : ShortText.of(id, 128));
  }

  private Object client(AwsService service, ClientKey key) {
    AwsClientBuilder<?, ?> builder =
        (AwsClientBuilder<?, ?>) builder(service, service.metadata().sdkClient(), "Builder");
    ClientOverrideConfiguration.Builder settings =
        ClientOverrideConfiguration.builder()
            .retryStrategy(AwsRetryStrategy.doNotRetry())
            .scheduledExecutorService(http.timer());
    if (key.endpoint().isPresent()) {
      // No host can be made of a prefix and an IP address, so the SDK is given a name for the time
      // being.
      URI endpoint = key.endpoint().get();
      builder.endpointOverride(
          URI.create(endpoint.getScheme() + "://localhost" + endpoint.getRawPath()));
      settings.addExecutionInterceptor(new OneHost(endpoint));
      if (key.service().equals("s3")) {
        Class<?> s3 = ServiceJars.load(service, "S3BaseClientBuilder");
        invoke(s3, "forcePathStyle", s3, builder, true);
      }
    }
    ((SdkSyncClientBuilder<?, ?>) builder).httpClient(http);
    builder.region(Region.of(key.region()));
    builder.credentialsProvider(AnonymousCredentialsProvider.create());
    builder.overrideConfiguration(settings.build());
    return builder.build();
  }

  /** A configured endpoint gets every request, whatever host the SDK makes of the parameters. */
  private record OneHost(URI endpoint) implements ExecutionInterceptor {
    @Override
    public SdkHttpRequest modifyHttpRequest(
        Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
      return context.httpRequest().toBuilder()
          .protocol(endpoint.getScheme())
          .host(endpoint.getHost())
          .port(endpoint.getPort())
          .build();
    }
  }

  /** By a handle: reflection would load the classes of every operation of the service. */
  private static Object invoke(
      Class<?> type, String method, Class<?> returned, @Nullable Object on, Object... arguments) {
    MethodType signature =
        MethodType.methodType(
            returned, Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new));
    try {
      MethodHandle handle =
          on == null
              ? MethodHandles.publicLookup().findStatic(type, method, signature)
              : MethodHandles.publicLookup().findVirtual(type, method, signature).bindTo(on);
      return handle.invokeWithArguments(arguments);
    } catch (Throwable e) {
      Throwables.throwIfUnchecked(e);
      throw new IllegalStateException(type.getName() + "." + method, e);
    }
  }

  private static Object builder(AwsService service, String name, String suffix) {
    return invoke(
        ServiceJars.load(service, name), "builder", ServiceJars.load(service, name + suffix), null);
  }

  @Override
  public void close() {
    http.close();
  }
}
