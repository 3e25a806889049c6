package dev.tasuki.protocol.api.login;

import java.util.Optional;

/**
 * One entry of {@code GET /api/v1/issuers}: where users log in.
 *
 * @param clientId by which the provider knows Tasuki
 * @param publicClientSecret what a provider such as Google demands of a public client too
 * @param scope absent for {@code openid email}
 */
public record LoginIssuer(
    String name,
    String url,
    String clientId,
    Optional<String> publicClientSecret,
    Optional<String> scope) {
  @Override
  public String toString() {
    return "LoginIssuer[" + name + "]";
  }
}
