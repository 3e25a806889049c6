package dev.tasuki.starter.api;

import dev.tasuki.configuration.TasukiConfiguration.Integration;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.starter.alert.AlertCounts;
import dev.tasuki.starter.alert.Integrations;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.identity.SecretComparison;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpRequest;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;

/** Lets nobody post alerts who shows no token of the integration, before any of them is read. */
@ServerFilter("/alerts/*")
final class AlertAuthentication {
  private static final String PATH = "/alerts/";
  private static final String INTEGRATION = "tasuki.integration";

  private final Integrations integrations;
  private final AlertCounts counts;
  private final Audit audit;

  AlertAuthentication(Integrations integrations, AlertCounts counts, Audit audit) {
    this.integrations = integrations;
    this.counts = counts;
    this.audit = audit;
  }

  @RequestFilter
  void authenticate(MutableHttpRequest<?> request) {
    String name = request.getPath().substring(PATH.length());
    try {
      request.setAttribute(
          INTEGRATION,
          integrations.authenticated(
              name,
              SecretComparison.bearer(request.getHeaders().findFirst(HttpHeaders.AUTHORIZATION))));
    } catch (RunbookException e) {
      counts.unauthenticated(name);
      String peer = request.getRemoteAddress().getAddress().getHostAddress();
      audit.refused("access", "peer:" + peer, request.getPath(), e);
      throw e;
    }
  }

  /** The integration that a request was authenticated as. */
  static Integration integrationOf(HttpRequest<?> request) {
    return request
        .getAttribute(INTEGRATION, Integration.class)
        .orElseThrow(() -> new IllegalStateException("a route outside /alerts/ takes alerts"));
  }
}
