package dev.tasuki.starter.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a valid token of an issuer says about its holder. */
record VerifiedToken(ApiSettings.Issuer issuer, JWTClaimsSet claims) {
  private static final Set<String> YES = Set.of("true", "1");

  OidcLogin login() {
    SortedMap<String, String> more = new TreeMap<>();
    if (!issuer.matchesSub()) {
      claim(issuer.subjectClaim()).ifPresent(value -> more.put(issuer.subjectClaim(), value));
    }
    boolean verified = mailVerified().orElse(issuer.assumeMailVerified());
    return new OidcLogin(
        issuer.url(),
        issuer.audience(),
        claims.getSubject(),
        claim("email").filter(_ -> verified),
        claims.getIssueTime().toInstant(),
        more);
  }

  boolean says(ApiSettings.Claims wanted) {
    return wanted.issuer().equals(issuer.name())
        && wanted.values().entrySet().stream()
            .allMatch(claim -> claim.getValue().equals(claims.getClaim(claim.getKey())));
  }

  /**
   * As {@link #says}, but a claim that is a list, such as {@code groups}, need only have the value.
   */
  boolean includes(ApiSettings.Claims wanted) {
    return wanted.issuer().equals(issuer.name())
        && wanted.values().entrySet().stream()
            .allMatch(claim -> includes(claim.getKey(), claim.getValue()));
  }

  private boolean includes(String name, String value) {
    Object said = claims.getClaim(name);
    return said instanceof List<?> list ? list.contains(value) : value.equals(said);
  }

  /** For a token that matches no member, explains why each of the issuer's lookups failed. */
  List<Text> whyNoMember() {
    List<Text> reasons = new ArrayList<>();
    if (issuer.byMail()) {
      reasons.add(claim("email").map(this::whyNotByMail).orElseGet(() -> lacks("email")));
    }
    if (!issuer.subjects().isEmpty()) {
      String name = issuer.subjectClaim();
      reasons.add(
          claim(name)
              .map(value -> Text.of("oidc.unlisted", name, Bounded.line(value, 200), issuer.name()))
              .orElseGet(() -> lacks(name)));
    }
    return reasons;
  }

  private Text whyNotByMail(String mail) {
    String shown = Bounded.line(mail, 200);
    if (login().mail().isPresent()) {
      return Text.of("oidc.mail-unknown", shown);
    }
    return mailVerified().isPresent()
        ? Text.of("oidc.mail-unverified", shown)
        : Text.of("oidc.mail-unconfirmed", shown, issuer.name());
  }

  private static Text lacks(String claim) {
    return Text.of("oidc.no-claim", claim);
  }

  /** Empty if the token does not say. Entra ID has a claim of its own for it. */
  private Optional<Boolean> mailVerified() {
    return claim("email_verified").or(() -> claim("xms_edov")).map(YES::contains);
  }

  private Optional<String> claim(String name) {
    return Optional.ofNullable(claims.getClaim(name)).map(Object::toString);
  }
}
