package dev.tasuki.configuration.runner;

import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.configuration.secret.SecretReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Runs scripts on hosts over SSH.
 *
 * @param ec2Tags an instance in the account and region of the step that has all these tags is
 *     declared too; if empty, none is
 * @param port of the hosts that are found by their tags
 * @param knownHosts a file in OpenSSH's format, which also has the key of the jump host
 * @param stateDirectory where a script's files are kept on the host; absent for the default
 * @param tags of the listed hosts, by their names
 */
public record SshRunner(
    List<Host> hosts,
    SortedMap<String, String> ec2Tags,
    int port,
    Path knownHosts,
    Optional<Jump> jump,
    Optional<String> stateDirectory,
    SortedMap<String, SortedMap<String, String>> tags,
    Optional<String> encoding)
    implements RunnerPlace {
  public SshRunner {
    hosts = List.copyOf(hosts);
    ec2Tags = SortedMaps.copyOf(ec2Tags);
    tags = SortedMaps.copyOf(tags);
  }

  /** One whose hosts have no tags, and use UTF-8. */
  public SshRunner(
      List<Host> hosts,
      SortedMap<String, String> ec2Tags,
      int port,
      Path knownHosts,
      Optional<Jump> jump,
      Optional<String> stateDirectory) {
    this(hosts, ec2Tags, port, knownHosts, jump, stateDirectory, new TreeMap<>(), Optional.empty());
  }

  /**
   * A listed host.
   *
   * @param name as it is written in tasuki.yml and in steps, which may include a port
   * @param address a DNS name or an IP address, without brackets
   */
  public record Host(String name, String address, int port) {}

  /** A user with a private key, and optionally an OpenSSH certificate for that key. */
  public record Login(
      String user,
      SecretReference key,
      Optional<SecretReference> passphrase,
      Optional<Path> certificate) {}

  /** A jump host. Without a login of its own, it takes that of the step's identity. */
  public record Jump(Host host, Optional<Login> login) {}

  /** Finds a listed host by the name that a step gives. */
  public Optional<Host> host(String name) {
    return hosts.stream().filter(host -> host.name().equals(name)).findFirst();
  }

  @Override
  public String key() {
    return "ssh";
  }
}
