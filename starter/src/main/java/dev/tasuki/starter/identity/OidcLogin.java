package dev.tasuki.starter.identity;

import com.google.common.base.Ascii;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.policy.People;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * An identity asserted by an OIDC provider, and when. Sessions store this instead of a member name,
 * so each request uses the current configuration.
 *
 * @param issuer the issuer's URL
 * @param mail present only if the provider verified it
 * @param claims the claim that identifies members, if it is not {@code sub}
 */
record OidcLogin(
    String issuer,
    String audience,
    String subject,
    Optional<String> mail,
    Instant at,
    SortedMap<String, String> claims) {
  /** The names of the members that it stands for. */
  Stream<String> members(ApiSettings api, People people) {
    return api.issuers().values().stream()
        .filter(one -> one.url().equals(issuer) && one.audience().equals(audience))
        .flatMap(one -> people.members().values().stream().filter(member -> is(member, one)))
        .map(Member::name)
        .distinct();
  }

  private boolean is(Member member, ApiSettings.Issuer by) {
    if (by.subjects().containsKey(member.name())) {
      String id = by.matchesSub() ? subject : claims.get(by.subjectClaim());
      return id != null && id.equals(by.subjects().get(member.name()));
    }
    // Not equalsIgnoreCase, to which some letters of other alphabets are the same as ours.
    return by.byMail()
        && mail.isPresent()
        && member.contact().mail().map(Ascii::toLowerCase).equals(mail.map(Ascii::toLowerCase));
  }
}
