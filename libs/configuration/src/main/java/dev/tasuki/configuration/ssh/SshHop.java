package dev.tasuki.configuration.ssh;

import java.util.List;
import java.util.Optional;

/**
 * A server and a user, as the user's SSH configuration has resolved them.
 *
 * @param alias as it is typed after {@code ssh}, without a user or a port
 * @param keyAlias its name in the known hosts, if that is not its address
 * @param identityFiles as the configuration writes them
 * @param settings those that the configuration gives the alias but not its address, as {@code -o}
 *     takes them
 * @param jump the server through which it is reached
 */
public record SshHop(
    String alias,
    String user,
    String address,
    int port,
    Optional<String> keyAlias,
    List<String> identityFiles,
    List<String> settings,
    Optional<SshHop> jump) {
  public SshHop {
    identityFiles = List.copyOf(identityFiles);
    settings = List.copyOf(settings);
  }

  /** The address and the port, as approvers see them. */
  public String server() {
    return (address.contains(":") ? "[" + address + "]" : address)
        + ":"
        + port
        + keyAlias.map(name -> " (HostKeyAlias " + name + ")").orElse("");
  }

  /** The whole way, which begins with the first jump host. Equal ways lead to the same account. */
  public String way() {
    return jump.map(before -> before.way() + " → ").orElse("") + user + "@" + server();
  }
}
