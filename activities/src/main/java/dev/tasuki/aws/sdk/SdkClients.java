package dev.tasuki.aws.sdk;

import com.google.common.cache.CacheBuilder;
import dev.tasuki.aws.call.AwsAccess.AwsGrant;
import dev.tasuki.aws.call.AwsAnswer;
import dev.tasuki.aws.call.AwsCall;
import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.message.ShortText;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.client.builder.SdkSyncClientBuilder;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.apache.ApacheHttpClient;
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
   * Below what AWS keeps open: a change on a connection that it just closed is an unknown outcome.
   */
  private static final Duration IDLE = Duration.ofSeconds(4);

  private final ConcurrentMap<ClientKey, Object> clients =
      CacheBuilder.newBuilder().maximumSize(MOST_CLIENTS).<ClientKey, Object>build().asMap();
  private final Transmission.FencedHttp http;

  private record ClientKey(String service, String region, Optional<URI> endpoint) {}

  SdkClients() {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("aws deadlines").daemon().factory());
    timer.setRemoveOnCancelPolicy(true);
    http =
        new Transmission.FencedHttp(
            ApacheHttpClient.builder()
                .connectionTimeout(CONNECT)
                .connectionMaxIdleTime(IDLE)
                .maxConnections(MOST_CONNECTIONS)
                .build(),
            timer);
  }

  /** Throws what the SDK throws. */
  AwsAnswer send(AwsCall call, AwsGrant grant, Transmission transmission) {
    AwsService service = AwsServices.of(call.service());
    AwsOperation operation = service.operation(call.operation());
    SdkValues values = new SdkValues(service);
    Class<?> type = ServiceJars.load(service, service.metadata().sdkClient());
    Object client =
        clients.computeIfAbsent(
            new ClientKey(call.service(), grant.region(), grant.endpoint()),
            key -> client(type, key));
    AwsRequest.Builder request =
        (AwsRequest.Builder)
            invoke(ServiceJars.load(service, "model." + operation.sdkRequest()), null, "builder");
    values.fill((SdkPojo) request, operation.input(), call.params(), "params");
    request.overrideConfiguration(
        own -> own.credentialsProvider(StaticCredentialsProvider.create(grant.credentials())));
    AwsResponse response =
        (AwsResponse)
            ScopedValue.where(Transmission.CURRENT, transmission)
                .call(() -> invoke(type, client, operation.sdkMethod(), request.build()));
    String id =
        response
            .sdkHttpResponse()
            .firstMatchingHeader(List.of("x-amz-request-id", "x-amzn-RequestId"))
            .orElseGet(response.responseMetadata()::requestId);
    return new AwsAnswer(
        values.read(response, operation.output()),
        id.equals("UNKNOWN") ? "" : ShortText.of(id, 128));
  }

  private Object client(Class<?> type, ClientKey key) {
    AwsClientBuilder<?, ?> builder = (AwsClientBuilder<?, ?>) invoke(type, null, "builder");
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
        invoke(
            ServiceJars.load(AwsServices.of("s3"), "S3BaseClientBuilder"),
            builder,
            "forcePathStyle",
            true);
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

  private static Object invoke(
      Class<?> type, @Nullable Object on, String method, Object... arguments) {
    try {
      return type.getMethod(
              method, Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new))
          .invoke(on, arguments);
    } catch (ReflectiveOperationException e) {
      switch (e.getCause()) {
        case RuntimeException thrown -> throw thrown;
        case Error error -> throw error;
        case null, default -> throw new IllegalStateException(type.getName() + "." + method, e);
      }
    }
  }

  @Override
  public void close() {
    http.close();
  }
}
