package dev.tasuki.starter.identity;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * What a member signed in with. Exactly one of the last two is there.
 *
 * @param since when the provider saw the member, or the token was shown
 * @param token digest of the configured hash of an API token
 */
record Credential(String member, Instant since, Optional<OidcLogin> login, Optional<String> token) {
  /** Whether it stands for this member by the file that is in force now. */
  boolean holds(TasukiConfiguration configuration, Instant now) {
    Member found = configuration.people().members().get(member);
    if (found == null || !now.isBefore(since.plus(configuration.api().session()))) {
      return false;
    }
    if (login.isPresent()) {
      return login
          .get()
          .members(configuration.api(), configuration.people())
          .toList()
          .equals(List.of(member));
    }
    LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
    return found.tokens().stream()
        .filter(one -> today.isBefore(one.expires()))
        .anyMatch(one -> token.equals(Optional.of(Json.digestOfText(one.hash()))));
  }
}
