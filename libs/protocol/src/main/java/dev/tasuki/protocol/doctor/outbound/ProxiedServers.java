package dev.tasuki.protocol.doctor.outbound;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Chooses the server for which a health check asks the proxy. */
final class ProxiedServers {
  private ProxiedServers() {}

  /** A proxy may refuse hosts that it does not know, so this is one that tasuki.yml names. */
  static Optional<URI> first(TasukiConfiguration configuration, Outbound outbound) {
    return Stream.of(
            configuration.slack().stream().map(slack -> slack.api()),
            configuration.systems().byName().values().stream()
                .flatMap(system -> system.setting("url").stream()),
            configuration.api().issuers().values().stream().map(issuer -> issuer.url()),
            configuration.accounts().values().stream()
                .flatMap(account ->
                    account.regions().stream()
                        .map(region ->
                            account.endpoint().orElse("https://sts." + region + ".amazonaws.com"))),
            Stream.of("https://" + configuration.temporal().address()))
        .flatMap(Function.identity())
        .map(URI::create)
        .filter(url -> outbound.proxyFor(url).isPresent())
        .findFirst();
  }
}
