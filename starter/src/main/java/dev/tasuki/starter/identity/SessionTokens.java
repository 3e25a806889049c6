package dev.tasuki.starter.identity;

import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.api.SessionAnswer;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.values.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sessions as signed tokens: every starter can check one, and none has to remember it. */
final class SessionTokens {
  static final String PREFIX = SessionAnswer.PREFIX;
  private static final Pattern FORM = Pattern.compile(PREFIX + "([\\w-]+)\\.([\\w-]+)\\.([\\w-]+)");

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
    Signed<SessionText> signed = signer.sign(new SessionText(Json.write(session)));
    return Stream.of(signed.body().json(), signer.id(), signed.signature().orElseThrow())
        .map(
            part ->
                Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(part.getBytes(StandardCharsets.UTF_8)))
        .collect(Collectors.joining(".", PREFIX, ""));
  }

  /** Empty unless a known key has signed it as it stands. */
  Optional<Session> read(String token) {
    Matcher parts = FORM.matcher(token);
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      SessionText text =
          verifier.verify(
              new Signed<>(
                  new SessionText(decoded(parts.group(1))),
                  Optional.of(decoded(parts.group(2))),
                  Optional.of(decoded(parts.group(3)))));
      return Optional.of(Json.read(text.json(), Session.class));
    } catch (RunbookException | IllegalArgumentException forged) {
      return Optional.empty();
    }
  }

  private static String decoded(String part) {
    return new String(Base64.getUrlDecoder().decode(part), StandardCharsets.UTF_8);
  }
}
