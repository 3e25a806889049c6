package dev.tasuki.activities.probe;

import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.outbound.BoundedSockets;
import dev.tasuki.configuration.systems.ProbeSettings;
import dev.tasuki.configuration.systems.ProbeSettings.AllowedHosts;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Duration;

/** Where probes may go: to hosts that tasuki.yml lists, at addresses that the guard lets pass. */
public record ProbeHosts(ProbeSettings settings, AddressGuard guard) {
  /** A host that is listed, with the entry that lists it. */
  record Probed(String host, int port, AllowedHosts entry, AddressGuard guard) {
    BoundedSockets sockets(Duration within) throws IOException {
      return new BoundedSockets(guard, host, port, within);
    }
  }

  /** Throws {@code ADDRESS_REFUSED} for a host that is not listed, without resolving it. */
  Probed allowed(String host, long port) {
    return settings.allow().stream()
        .filter(entry -> entry.has(host, (int) port))
        .findFirst()
        .map(entry -> new Probed(host, (int) port, entry, guard))
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.ADDRESS_REFUSED, Text.of("probe.not-allowed", host + ":" + port)));
  }
}
