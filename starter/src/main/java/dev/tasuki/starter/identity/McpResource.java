package dev.tasuki.starter.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.tasuki.configuration.ConsoleSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.ApiSettings;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The MCP endpoint as a protected resource of OAuth (RFC 9728), by the file that is in force. */
public record McpResource(TasukiConfiguration configuration) {
  public static final String PATH = "/api/v1/mcp";
  public static final String METADATA = "/.well-known/oauth-protected-resource" + PATH;

  /** Whether a request is for the MCP endpoint. */
  public static boolean isPath(String path) {
    return path.matches(PATH + "/*");
  }

  /** Tells a client where to sign in; absent unless an agent has {@code sign-in}. */
  public Optional<SortedMap<String, Object>> metadata() {
    if (issuers().isEmpty()) {
      return Optional.empty();
    }
    SortedMap<String, Object> metadata = new TreeMap<>();
    metadata.put("resource", url());
    metadata.put(
        "authorization_servers",
        issuers().stream().map(ApiSettings.Issuer::url).distinct().toList());
    metadata.put("bearer_methods_supported", List.of("header"));
    if (!scopes().isEmpty()) {
      metadata.put("scopes_supported", scopes());
    }
    return Optional.of(metadata);
  }

  /** The header {@code WWW-Authenticate} that leads to the metadata, if there is any. */
  public Optional<String> challenge() {
    String scope = scopes().isEmpty() ? "" : ", scope=\"" + String.join(" ", scopes()) + "\"";
    return metadata().map(_ -> "Bearer resource_metadata=\"" + base() + METADATA + "\"" + scope);
  }

  String url() {
    return base() + PATH;
  }

  /** Whether a token says that a provider of agents has issued it for this endpoint. */
  boolean isAudienceOf(JWTClaimsSet said) {
    return said.getAudience().contains(url())
        && issuers().stream().anyMatch(it -> it.isSpelled(String.valueOf(said.getIssuer())));
  }

  /** One of a token's audiences by which members sign in. */
  Optional<String> audienceOfMembers(JWTClaimsSet said) {
    Stream<String> ofIssuers =
        configuration.api().issuers().values().stream()
            .filter(ApiSettings.Issuer::knowsPeople)
            .flatMap(it -> Stream.concat(Stream.of(it.audience()), it.webUiAudience().stream()));
    Optional<String> ofConsole =
        configuration.console().flatMap(ConsoleSettings::signIn).flatMap(it -> it.clientId());
    return Stream.concat(ofIssuers, ofConsole.stream())
        .filter(said.getAudience()::contains)
        .findFirst();
  }

  /** The agents whose sign-in fits a valid token. */
  List<String> agentsOf(VerifiedToken token) {
    return configuration.api().clients().values().stream()
        .filter(client ->
            client
                .agent()
                .flatMap(ApiSettings.Agent::signIn)
                .filter(it -> token.includes(it.claims()))
                .isPresent())
        .map(client -> ApiSettings.CLIENT + client.name())
        .toList();
  }

  /** The providers at which agents sign in. */
  List<ApiSettings.Issuer> issuers() {
    return configuration.api().issuers().values().stream()
        .filter(issuer -> logins().anyMatch(it -> it.claims().issuer().equals(issuer.name())))
        .toList();
  }

  private List<String> scopes() {
    return logins().flatMap(it -> it.scopes().stream()).distinct().toList();
  }

  private Stream<ApiSettings.AgentLogin> logins() {
    return configuration.api().clients().values().stream()
        .flatMap(client -> client.agent().flatMap(ApiSettings.Agent::signIn).stream());
  }

  private String base() {
    return configuration.links().starter().replaceFirst("/$", "");
  }
}
