package dev.tasuki.workflows.namespace.connection;

import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.temporal.TemporalAccess;
import dev.tasuki.configuration.temporal.TemporalAccess.Tls;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.protocol.doctor.Expiry;
import dev.tasuki.protocol.doctor.ExpiryCheckup;
import dev.tasuki.values.message.Text;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The credentials for Temporal, as the files hold them now. */
public final class TemporalCredentials {
  private TemporalCredentials() {}

  /**
   * While a replacement is unusable the connection goes on with the earlier one, so only this tells
   * of it.
   */
  public static ExpiryCheckup checkup(
      TemporalSettings place, Secrets secrets, InstantSource clock, Locale language) {
    return new ExpiryCheckup(
        "temporal.tls", () -> expiries(place.access(), secrets), clock, language);
  }

  private static List<Expiry> expiries(TemporalAccess access, Secrets secrets) {
    List<Expiry> all = new ArrayList<>();
    access
        .tls()
        .flatMap(Tls::client)
        .ifPresent(own -> {
          String where = own.certificate().where();
          X509Certificate first =
              Pem.certificates(own.certificate().read(secrets), where).getFirst();
          if (Pem.keyOf(first, own.key().read(secrets), own.key().where()).isEmpty()) {
            throw Pem.unusable(Text.of("temporal.other-key", own.key().where(), where));
          }
          all.add(Expiry.of("temporal.tls", Text.of("expiry.certificate", where), first));
        });
    // A bundle may keep an authority that has been replaced.
    access
        .tls()
        .flatMap(Tls::authority)
        .flatMap(own ->
            Pem.certificates(own.read(secrets), own.where()).stream()
                .max(Comparator.comparing(X509Certificate::getNotAfter))
                .map(last ->
                    Expiry.of("temporal.tls", Text.of("expiry.certificate", own.where()), last)))
        .ifPresent(all::add);
    access
        .apiKey()
        .flatMap(key ->
            Expiry.ofToken(
                "temporal.api-key", Text.of("expiry.token-in", key.where()), key.read(secrets)))
        .ifPresent(all::add);
    return all;
  }
}
