package dev.tasuki.starter.identity;

import dev.tasuki.protocol.api.login.SessionAnswer;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.Optional;

/** Sessions as signed tokens: every starter can check one, and none has to remember it. */
final class SessionTokens {
  static final String PREFIX = SessionAnswer.PREFIX;

  private final Signer signer;
  private final Verifier verifier;

  /** Text, so that nothing is parsed before its signature is checked. */
  @SignedAs("SessionText")
  record SessionText(String json) {}

  record Session(OidcLogin login, Instant expires) {}

  SessionTokens(Signer signer, Verifier verifier) {
    this.signer = signer;
    this.verifier = verifier;
  }

  String write(Session session) {
    String json = Json.write(session);
    return PREFIX + SignedTexts.write(json, signer.sign(new SessionText(json)));
  }

  /** Empty unless a known key has signed it as it stands. */
  Optional<Session> read(String token) {
    return Optional.of(token)
        .filter(it -> it.startsWith(PREFIX))
        .flatMap(it -> SignedTexts.read(it.substring(PREFIX.length()), SessionText::new, verifier))
        .map(text -> Json.read(text.json(), Session.class));
  }
}
