package dev.tasuki.starter.api;

import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.identity.Identities;
import dev.tasuki.starter.identity.McpResource;
import dev.tasuki.starter.identity.SecretComparison;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpRequest;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/** Lets nobody to {@code /api} whose bearer token is not that of a configured person or client. */
@ServerFilter({"/api/**", "/openapi.yml"})
public final class ApiAuthentication {
  /** The only route of agents, and only theirs. */
  public static final String MCP = McpResource.PATH;

  static final String PERSON = "tasuki.person";

  /** The only routes that API clients may call. New routes are denied by default. */
  private static final Pattern OF_CLIENTS =
      Pattern.compile(
          "POST /api/v1/(runs(/[^/]+/rerun)?|plans|one-off-(plans|runs)|files|delayed-starts(/[^/]+/cancel)?)"
              + "|GET /api/v1/runs(/[^/]+(/(output|files)(/[^/]+)?|/log|/tables/[^/]+|/rerun)?)?"
              + "|GET (/api/v1/(runbooks|delayed-starts)|/openapi\\.yml)");

  private static final String CODEC = "/api/v1/codec/decode";

  private final Identities identities;
  private final Allowances allowances;
  private final Audit audit;

  ApiAuthentication(Identities identities, Allowances allowances, Audit audit) {
    this.allowances = allowances;
    this.identities = identities;
    this.audit = audit;
  }

  @RequestFilter
  @ExecuteOn(TaskExecutors.BLOCKING)
  void authenticate(MutableHttpRequest<?> request) {
    if (request.getPath().equals(SessionRoutes.ISSUERS)) {
      return;
    }
    InetAddress peer = request.getRemoteAddress().getAddress();
    try {
      request.setAttribute(PERSON, person(request, peer));
    } catch (RunbookException e) {
      audit.refused("access", "peer:" + peer.getHostAddress(), request.getPath(), e);
      throw e;
    }
  }

  private Person person(HttpRequest<?> request, InetAddress peer) {
    Optional<String> token =
        SecretComparison.bearer(request.getHeaders().findFirst(HttpHeaders.AUTHORIZATION));
    if (token.isEmpty()) {
      throw new RunbookException(RunbookError.UNAUTHENTICATED, Text.of("token.missing"));
    }
    if (!keptPrivate(request.isSecure(), peer)) {
      throw new RunbookException(RunbookError.UNAUTHENTICATED, Text.of("token.over-plain-http"));
    }
    Person person = holder(request, token.get());
    boolean agent = allowances.isAgent(person);
    if (agent != McpResource.isPath(request.getPath())) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          agent
              ? Text.of("agent.route", person.name(), MCP)
              : Text.of("agent.only", person.name()));
    }
    if (!agent
        && Allowances.isClient(person)
        && !isForClients(request.getMethodName(), request.getPath())) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, Text.of("client.route", person.name()));
    }
    return person;
  }

  /**
   * Temporal's Web UI sends its access token as the bearer token, which often only the provider can
   * read, and its ID token beside it.
   */
  private Person holder(HttpRequest<?> request, String bearer) {
    if (McpResource.isPath(request.getPath())) {
      return identities.atMcpEndpoint(bearer);
    }
    try {
      return identities.byToken(bearer);
    } catch (RunbookException e) {
      return request
          .getHeaders()
          .findFirst("Authorization-Extras")
          .filter(_ -> request.getPath().equals(CODEC))
          .flatMap(identities::byWebUiToken)
          .orElseThrow(() -> e);
    }
  }

  static boolean isForClients(String method, String path) {
    return OF_CLIENTS.matcher(method + " " + path).matches();
  }

  /** Whether the request was protected in transit, by TLS or by staying on loopback. */
  public static boolean keptPrivate(boolean encrypted, InetAddress peer) {
    return encrypted || peer.isLoopbackAddress();
  }

  /** The person that a request was authenticated as. */
  public static Person personOf(HttpRequest<?> request) {
    return request
        .getAttribute(PERSON, Person.class)
        .orElseThrow(() -> new IllegalStateException("a route outside /api/ asks for a person"));
  }
}
