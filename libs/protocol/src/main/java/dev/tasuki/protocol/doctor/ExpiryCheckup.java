package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.policy.Token;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Warns of credentials that will soon expire, and of a replacement that cannot be used.
 * Thread-safe.
 */
public final class ExpiryCheckup implements Checkup {
  public static final String METRIC = "tasuki.credentials.expiry.seconds";
  public static final String DESCRIPTION =
      "When the first credential of this process expires, as Unix time; NaN if none is known to.";

  private final String part;
  private final Supplier<List<Expiry>> credentials;
  private final InstantSource clock;
  private final Locale language;
  private volatile Optional<Instant> earliest = Optional.empty();

  /**
   * Of one part of tasuki.yml.
   *
   * @param credentials reads them anew; it throws {@link RunbookException} for one that is unusable
   */
  public ExpiryCheckup(
      String part, Supplier<List<Expiry>> credentials, InstantSource clock, Locale language) {
    this.part = part;
    this.credentials = credentials;
    this.clock = clock;
    this.language = language;
  }

  /**
   * Checks the last token of each member and API client. Tokens that have already expired are not
   * reported.
   */
  public static ExpiryCheckup ofTokens(
      TasukiConfiguration configuration, InstantSource clock, Locale language) {
    return new ExpiryCheckup(
        "people",
        () -> {
          List<Expiry> all = new ArrayList<>();
          configuration
              .people()
              .members()
              .forEach((name, member) ->
                  last("people.members." + name, name, member.tokens()).ifPresent(all::add));
          configuration
              .api()
              .clients()
              .forEach((name, client) ->
                  last("api.clients." + name, ApiSettings.CLIENT + name, client.tokens())
                      .ifPresent(all::add));
          return all.stream().filter(one -> clock.instant().isBefore(one.at())).toList();
        },
        clock,
        language);
  }

  private static Optional<Expiry> last(String part, String holder, List<Token> tokens) {
    return tokens.stream()
        .map(Token::expires)
        .max(Comparator.naturalOrder())
        .map(day ->
            new Expiry(
                part,
                Text.of("expiry.token", holder),
                Optional.empty(),
                day.atStartOfDay(ZoneOffset.UTC).toInstant()));
  }

  /** The value of the metric, by the last looks. */
  public static double earliest(List<ExpiryCheckup> checkups) {
    return checkups.stream()
        .flatMap(one -> one.earliest.stream())
        .mapToDouble(Instant::getEpochSecond)
        .min()
        .orElse(Double.NaN);
  }

  @Override
  public String part() {
    return part;
  }

  @Override
  public List<Diagnosis> look() {
    List<Expiry> all;
    try {
      all = credentials.get();
    } catch (RunbookException e) {
      return List.of(
          Diagnosis.degraded(
              part, e.text().in(language), Text.of("expiry.unusable.fix").in(language)));
    }
    earliest = all.stream().map(Expiry::at).min(Comparator.naturalOrder());
    return all.stream().flatMap(one -> one.warning(clock.instant(), language).stream()).toList();
  }
}
