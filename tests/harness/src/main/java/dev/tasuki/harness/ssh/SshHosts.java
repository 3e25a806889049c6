package dev.tasuki.harness.ssh;

import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * Starts hosts with Debian's OpenSSH server and sudo, each in namespaces of its own. A host has the
 * users {@code deploy}, who may use sudo, {@code look}, who may not, and {@code app}, who cannot
 * log in. They are reached on ports of 127.0.0.1, so a worker needs {@code
 * outbound.allow-loopback}.
 */
public final class SshHosts implements AutoCloseable {
  private static final List<String> LOGINS = List.of("deploy", "look");

  private final Path home = Path.of(System.getProperty("tasuki.home", ".."));
  private final Queue<SshHost> hosts = new ConcurrentLinkedQueue<>();
  private final Path programs;
  private final Path folder;

  /** Whether this user can make such hosts here. That takes root on Linux. */
  public static boolean isPossible() {
    String check = "[ $(id -u) = 0 ] && command -v apt-get && unshare -nmpf true";
    return ProgramOutput.of(List.of("sh", "-c", check)).code() == 0;
  }

  /** Keeps all files in this folder, whose path must be short enough for Unix sockets. */
  public SshHosts(Path folder) throws IOException {
    this.folder = folder.toAbsolutePath();
    this.programs =
        TestTools.fetchOpenssh(new ToolsCache(home, System.getenv(), _ -> {}, Locale.ENGLISH));
    Files.createDirectories(folder.resolve("sockets"));
    Files.createDirectories(folder.resolve("keys"));
    Files.writeString(knownHosts(), "");
    LOGINS.forEach(user -> newKey(key(user), "-t", "ed25519"));
  }

  /** Starts a host with these lines in its {@code sshd_config}, and adds it to the known hosts. */
  public SshHost start(String name, String... sshdConfig) {
    List<String> command =
        List.of(
            home.resolve("tools/programs/openssh/host").toString(),
            programs.toString(),
            folder.toString(),
            name);
    SshHost host = new SshHost(name, folder, command);
    hosts.add(host);
    host.write("/etc/ssh/sshd_config", String.join("\n", sshdConfig) + "\n");
    for (String user : LOGINS) {
      host.write("/etc/ssh/authorized/" + user, publicKey(key(user)));
    }
    newKey(host.hostKey(), "-t", "ed25519");
    host.boot();
    trust(host, host.link());
    return host;
  }

  /** Opens one more port to a host, which a worker takes for another known host. */
  public HostLink newLink(SshHost host) {
    HostLink link = host.newLink();
    trust(host, link);
    return link;
  }

  private void trust(SshHost host, HostLink link) {
    String line =
        "[127.0.0.1]:" + link.port() + "," + host.name() + " " + publicKey(host.hostKey());
    try {
      Files.writeString(knownHosts(), line, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Path knownHosts() {
    return folder.resolve("known_hosts");
  }

  /** The private key of {@code deploy} or {@code look}, or the place for another key. */
  public Path key(String name) {
    return folder.resolve("keys").resolve(name);
  }

  /** Makes or replaces a key, with these options of {@code ssh-keygen}. */
  public void newKey(Path file, String... options) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    keygen(
        Stream.concat(Stream.of("-N", "", "-C", "test", "-f", file.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  /** Runs {@code ssh-keygen}, and returns what it printed. */
  public String keygen(String... arguments) {
    String program = programs.resolve("packages/usr/bin/ssh-keygen").toString();
    return ProgramOutput.of(Stream.concat(Stream.of(program), Stream.of(arguments)).toList())
        .ofSuccess();
  }

  /** The line of the public key that lies beside a private key. */
  public static String publicKey(Path privateKey) {
    return SshHost.textOf(Path.of(privateKey + ".pub"));
  }

  @Override
  public void close() {
    hosts.forEach(SshHost::remove);
  }
}
