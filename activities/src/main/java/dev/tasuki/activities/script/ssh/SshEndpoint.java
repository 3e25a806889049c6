package dev.tasuki.activities.script.ssh;

import dev.tasuki.activities.script.host.TaggedInstances;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.sshd.common.SshConstants;

/**
 * An SSH server.
 *
 * @param name as steps and messages write it
 * @param keyNames its names in the known hosts and in certificates, the most specific first
 */
public record SshEndpoint(String name, String address, int port, List<String> keyNames) {
  public SshEndpoint {
    keyNames =
        keyNames.stream()
            .filter(one -> !one.isEmpty())
            .map(one -> one.toLowerCase(Locale.ROOT))
            .toList();
  }

  public static SshEndpoint of(SshRunner.Host host) {
    return new SshEndpoint(host.name(), host.address(), host.port(), List.of(host.address()));
  }

  public static SshEndpoint of(TaggedInstances.Instance instance, int port) {
    if (instance.address().isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_UNSENT, Text.of("hosts.no-address", instance.id()));
    }
    return new SshEndpoint(
        instance.id(),
        instance.address(),
        port,
        List.of(instance.id(), instance.dnsName(), instance.address()));
  }

  /** The names to look up in the known hosts. As in OpenSSH, a name with the port comes first. */
  List<String> lookupNames() {
    return port == SshConstants.DEFAULT_PORT
        ? keyNames
        : keyNames.stream().flatMap(one -> Stream.of("[" + one + "]:" + port, one)).toList();
  }
}
