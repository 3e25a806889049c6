package dev.tasuki.protocol.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;

/**
 * When a credential stops working.
 *
 * @param part the key of tasuki.yml that names it
 * @param issued absent if it does not say
 */
public record Expiry(String part, Text what, Optional<Instant> issued, Instant at) {
  private static final Duration EARLIEST_WARNING = Duration.ofDays(14);
  private static final Duration LATEST_WARNING = Duration.ofMinutes(10);

  public static Expiry of(String part, Text what, X509Certificate certificate) {
    return new Expiry(
        part,
        what,
        Optional.of(certificate.getNotBefore().toInstant()),
        certificate.getNotAfter().toInstant());
  }

  /**
   * Of a JSON Web Token that has an end; absent for any other token. Its signature is not checked.
   */
  public static Optional<Expiry> ofToken(String part, Text what, String token) {
    String[] pieces = token.strip().split("\\.", -1);
    if (pieces.length != 3) {
      return Optional.empty();
    }
    JsonNode claims;
    try {
      claims = Json.mapper().readTree(Base64.getUrlDecoder().decode(pieces[1]));
    } catch (IOException | IllegalArgumentException noWebToken) {
      return Optional.empty();
    }
    return moment(claims.path("exp"))
        .map(end -> new Expiry(part, what, moment(claims.path("iat")), end));
  }

  private static Optional<Instant> moment(JsonNode seconds) {
    return seconds.isNumber()
        ? Optional.of(
            Instant.ofEpochSecond(Math.clamp(seconds.asLong(), 0, Instant.MAX.getEpochSecond())))
        : Optional.empty();
  }

  /**
   * Issuers renew with a fifth of the life left at the latest, so a short-lived credential is not
   * reported before that.
   */
  Optional<Diagnosis> warning(Instant now, Locale language) {
    Duration ahead =
        issued.map(from -> Duration.between(from, at).dividedBy(6)).orElse(EARLIEST_WARNING);
    if (now.plusSeconds(
            Math.clamp(ahead.toSeconds(), LATEST_WARNING.toSeconds(), EARLIEST_WARNING.toSeconds()))
        .isBefore(at)) {
      return Optional.empty();
    }
    Text text =
        now.isBefore(at) ? Text.of("expiry.soon", what, at) : Text.of("expiry.over", what, at);
    return Optional.of(
        Diagnosis.degraded(part, text.in(language), Text.of("expiry.fix").in(language)));
  }
}
