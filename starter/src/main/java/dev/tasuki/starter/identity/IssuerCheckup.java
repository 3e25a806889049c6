package dev.tasuki.starter.identity;

import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.policy.ApiSettings.Issuer;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.text.ParseException;
import java.time.Clock;
import java.util.List;
import java.util.Locale;

/** Fetches the keys of an OpenID provider as a login does. */
public record IssuerCheckup(Issuer issuer, Outbound outbound, Locale language) implements Checkup {
  @Override
  public String part() {
    return "api.issuers." + issuer.name();
  }

  @Override
  public List<Diagnosis> look() {
    try {
      int keys = new OpenIdProvider(issuer, outbound, Clock.systemUTC()).fetchKeys();
      return List.of(Diagnosis.good(part(), Text.of("issuer.keys", keys).in(language)));
    } catch (IOException | ParseException e) {
      String why = Bounded.line(CauseText.message(e), 200).in(language);
      return List.of(
          Diagnosis.degraded(
              part(),
              Text.of("issuer.no-keys", why).in(language),
              Text.of("issuer.no-keys.fix").in(language)));
    }
  }
}
