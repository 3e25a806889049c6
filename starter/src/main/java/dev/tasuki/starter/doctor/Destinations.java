package dev.tasuki.starter.doctor;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.outbound.Ways;
import dev.tasuki.starter.alert.sender.SnsTopics;
import dev.tasuki.starter.identity.IssuerCheckup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The servers that a starter calls only now and then, so that a closed way would show late. */
final class Destinations {
  private Destinations() {}

  static List<Checkup> checkups(
      TasukiConfiguration configuration, Outbound outbound, Locale language) {
    Ways ways = new Ways(configuration, outbound, language);
    List<Checkup> all = new ArrayList<>(ways.settings());
    for (Integration integration : configuration.alerts().values()) {
      if (integration.source().equals("sns")) {
        integration.settings().topics().stream()
            .map(topic -> SnsTopics.endpoint(integration.settings(), topic))
            .distinct()
            .forEach(url -> all.add(ways.reach("alerts." + integration.name() + ".topics", url)));
      }
    }
    for (ApiSettings.Issuer issuer : configuration.api().issuers().values()) {
      all.add(
          ways.shown(
              new IssuerCheckup(issuer, outbound, language), issuer.keys().orElse(issuer.url())));
    }
    for (ApiSettings.Client client : configuration.api().clients().values()) {
      client
          .callback()
          .ifPresent(
              to -> all.add(ways.reach("api.clients." + client.name() + ".callback", to.url())));
    }
    configuration
        .incidents()
        .model()
        .ifPresent(model -> all.add(ways.reach("incidents.summary-model", model.api())));
    return all;
  }
}
