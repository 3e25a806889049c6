package dev.tasuki.activities.systems.service;

import dev.tasuki.activities.kubernetes.read.ApiCalls;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Finds a route to a Service. A pod of the cluster calls it directly, or else through the API
 * server's proxy. From outside, the proxy comes first, and then port forwarding, which needs no
 * open port between the control plane and the nodes except the kubelet's.
 *
 * @param direct checks direct connections; absent outside the cluster, where the same name could
 *     lead to a Service of another cluster
 */
public record ServiceConnector(KubernetesClient client, Optional<AddressGuard> direct) {
  /** A firewall drops packets silently, so the second route does not wait for the first to fail. */
  private static final Duration HEAD_START = Duration.ofMillis(750);

  private enum Route {
    DIRECT,
    PROXY,
    FORWARD
  }

  public static ServiceConnector of(KubernetesClient client, Map<String, String> environment) {
    // The outbound proxy cannot reach a Service of this cluster.
    return new ServiceConnector(
        client,
        isInside(client.getMasterUrl().getHost(), environment)
            ? Optional.of(new AddressGuard(false, Outbound.UNSET))
            : Optional.empty());
  }

  private static boolean isInside(String apiServer, Map<String, String> environment) {
    String own = environment.get("KUBERNETES_SERVICE_HOST");
    return own != null
        && (apiServer.equals(own)
            || apiServer.equals("[" + own + "]")
            || apiServer.matches("kubernetes\\.default(\\.svc(\\.cluster\\.local)?)?"));
  }

  /**
   * Returns the first route that answers. Connect again after one of its requests has failed.
   *
   * @param probe the path of a request that costs the server little
   * @throws RunbookException that says what happened on each route
   */
  public JsonEndpoint connect(ServiceAddress service, String probe, Duration within) {
    List<Route> routes =
        direct.isPresent()
            ? List.of(Route.DIRECT, Route.PROXY)
            : List.of(Route.PROXY, Route.FORWARD);
    long end = System.nanoTime() + within.toNanos();
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    CompletionService<JsonEndpoint> finished = new ExecutorCompletionService<>(threads);
    Map<Route, Future<JsonEndpoint>> tried = new EnumMap<>(Route.class);
    try {
      int failed = 0;
      while (failed < routes.size() && end - System.nanoTime() > 0) {
        if (tried.size() < routes.size()) {
          Route next = routes.get(tried.size());
          tried.put(next, finished.submit(() -> probed(next, service, probe)));
        }
        long wait = tried.size() < routes.size() ? HEAD_START.toNanos() : end - System.nanoTime();
        Future<JsonEndpoint> one = finished.poll(wait, TimeUnit.NANOSECONDS);
        if (one != null) {
          if (one.state() == Future.State.SUCCESS) {
            return one.resultNow();
          }
          failed++;
        }
      }
      throw unreachable(tried);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("cluster.stopping"), e);
    } finally {
      threads.shutdownNow();
    }
  }

  private JsonEndpoint probed(Route route, ServiceAddress service, String probe) {
    JsonEndpoint endpoint =
        switch (route) {
          case DIRECT ->
              JsonEndpoint.at(
                  "http://" + service.host() + ":" + service.port() + service.prefix(),
                  direct.orElseThrow());
          case PROXY -> proxied(service);
          case FORWARD -> ForwardedPort.to(client, service);
        };
    var _ = endpoint.get(probe);
    return endpoint;
  }

  private JsonEndpoint proxied(ServiceAddress service) {
    String proxy =
        "/api/v1/namespaces/%s/services/%s:%s/proxy%s"
            .formatted(service.namespace(), service.name(), service.port(), service.prefix());
    return path -> ApiCalls.get(client, proxy + path, body -> ServiceAnswers.read(200, body));
  }

  private static RunbookException unreachable(Map<Route, Future<JsonEndpoint>> tried) {
    List<Throwable> failures = new ArrayList<>();
    List<Text> reasons = new ArrayList<>();
    tried.forEach((route, attempt) -> {
      Throwable failure =
          attempt.state() == Future.State.FAILED ? attempt.exceptionNow() : new TimeoutException();
      failures.add(failure);
      reasons.add(explain(route, failure));
    });
    return new RunbookException(
        ServiceAnswers.denied(failures.getFirst())
            ? RunbookError.TARGET_DENIED
            : RunbookError.TARGET_TRANSIENT,
        Text.join("; ", reasons));
  }

  private static Text explain(Route route, Throwable failure) {
    boolean late = ServiceAnswers.timedOut(failure);
    Text reason = ServiceAnswers.reason(failure);
    return switch (route) {
      case DIRECT ->
          late ? Text.of("service-route.direct.timeout") : Text.of("service-route.direct", reason);
      case PROXY ->
          late ? Text.of("service-route.proxy.timeout") : Text.of("service-route.proxy", reason);
      case FORWARD -> Text.of("service-route.forward", reason);
    };
  }
}
