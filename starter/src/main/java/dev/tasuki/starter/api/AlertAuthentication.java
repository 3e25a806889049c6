package dev.tasuki.starter.api;

import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.starter.alert.AlertEndpoint;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpRequest;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Rejects alert requests without a valid integration token, before the body is read. */
@ServerFilter("/alerts/*")
final class AlertAuthentication {
  private static final String PATH = "/alerts/";
  private static final String INTEGRATION = "tasuki.integration";

  private final AlertEndpoint endpoint;

  AlertAuthentication(AlertEndpoint endpoint) {
    this.endpoint = endpoint;
  }

  @RequestFilter
  void authenticate(MutableHttpRequest<?> request) {
    request.setAttribute(
        INTEGRATION,
        endpoint.admit(
            request.getPath().substring(PATH.length()), headers(request), peer(request)));
  }

  /** The first value of each, by names in lower case. */
  static Map<String, String> headers(HttpRequest<?> request) {
    Map<String, String> headers = new HashMap<>();
    request
        .getHeaders()
        .forEachValue((name, value) -> headers.putIfAbsent(name.toLowerCase(Locale.ROOT), value));
    return headers;
  }

  static String peer(HttpRequest<?> request) {
    return request.getRemoteAddress().getAddress().getHostAddress();
  }

  /** The integration that a request was authenticated as. */
  static Integration integrationOf(HttpRequest<?> request) {
    return request
        .getAttribute(INTEGRATION, Integration.class)
        .orElseThrow(() -> new IllegalStateException("a route outside /alerts/ takes alerts"));
  }
}
