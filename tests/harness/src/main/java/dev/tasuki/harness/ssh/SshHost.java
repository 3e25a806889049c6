package dev.tasuki.harness.ssh;

import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** One of the {@link SshHosts}. Every user may write in its {@code /srv}. */
public final class SshHost {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String SSHD_PID = "/var/sshd.pid";

  private final String name;
  private final Path folder;
  private final List<String> command;
  private final List<HostLink> links = new CopyOnWriteArrayList<>();
  private Optional<ChildProcess> process = Optional.empty();
  private int routes;

  SshHost(String name, Path folder, List<String> command) {
    this.name = name;
    this.folder = folder;
    this.command = command;
    links.add(new HostLink(socket()));
  }

  public String name() {
    return name;
  }

  /** {@code 127.0.0.1:PORT}. */
  public String address() {
    return link().address();
  }

  /** The way to it, which a test can interrupt. */
  public HostLink link() {
    return links.getFirst();
  }

  HostLink newLink() {
    HostLink link = new HostLink(socket());
    links.add(link);
    return link;
  }

  /** Where an absolute path of the host is on this machine. {@code /run} is not visible. */
  public Path file(String path) {
    return folder.resolve(name + path);
  }

  public Path hostKey() {
    return file("/etc/ssh/ssh_host_ed25519_key");
  }

  /** The text of one of its files; empty if there is no such file. */
  public String read(String path) {
    return Files.exists(file(path)) ? textOf(file(path)) : "";
  }

  /** Writes a file that root owns. It is executable if it begins with {@code #!}. */
  public void write(String path, String text) {
    try {
      Files.createDirectories(file(path).resolveSibling(""));
      Files.setPosixFilePermissions(
          Files.writeString(file(path), text),
          PosixFilePermissions.fromString(text.startsWith("#!") ? "rwxr-xr-x" : "rw-r--r--"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs a script on it as root, without SSH. */
  public ProgramOutput run(String script) {
    ProcessBuilder inside =
        new ProcessBuilder(
            "nsenter",
            "-t",
            Long.toString(firstProcess()),
            "-m",
            "-n",
            "-p",
            "-u",
            "-i",
            "chroot",
            file("").toString(),
            "sh",
            "-c",
            script);
    inside.environment().clear();
    inside.environment().put("PATH", "/usr/local/bin:/usr/sbin:/usr/bin");
    return ProgramOutput.of(inside);
  }

  /** Lets it reach port 22 of another host by name, as a jump host does, until it is restarted. */
  public void routeTo(SshHost other) {
    routes++;
    String script =
        """
        echo '%1$s %2$s' >>/etc/hosts
        socat TCP-LISTEN:22,bind=%1$s,fork,nodelay UNIX-CONNECT:/run/sockets/%2$s >/dev/null 2>&1 &
        until busybox netstat -ltn | grep -qF %1$s:22; do kill -0 $! || exit; done
        """
            .formatted("127.0.1." + routes, other.name);
    var _ = run(script).ofSuccess();
  }

  /** Lets it read a folder of this machine under the same path, until it is restarted. */
  public void share(Path shared) {
    String mount = "mkdir -p \"$2\" && mount --bind -o ro \"$1\" \"$2\"";
    String process = Long.toString(firstProcess());
    String inside = file(shared.toString()).toString();
    var _ =
        ProgramOutput.of(
                List.of(
                    "nsenter",
                    "-t",
                    process,
                    "-m",
                    "sh",
                    "-c",
                    mount,
                    "sh",
                    shared.toString(),
                    inside))
            .ofSuccess();
  }

  /** What its OpenSSH server has logged. */
  public String log() {
    return textOf(folder.resolve(name + ".log"));
  }

  /** Kills all its processes at once. */
  public void powerOff() {
    if (process.isEmpty()) {
      return;
    }
    try (ChildProcess running = process.get()) {
      process = Optional.empty();
      if (running.alive()) {
        ProcessHandle.of(firstProcess()).ifPresent(ProcessHandle::destroyForcibly);
      }
      if (!Await.until(PATIENCE, () -> !running.alive())) {
        throw new IllegalStateException("the host " + name + " is still running");
      }
    }
  }

  /** Starts it with a new boot id, after a power cut if it was running. Its files stay. */
  public void boot() {
    powerOff();
    try {
      Files.deleteIfExists(socket());
      Files.deleteIfExists(file(SSHD_PID));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    process =
        Optional.of(
            ChildProcess.start(
                    new ChildProcess.Launch(
                        name, command, new TreeMap<>(), folder.resolve(name + ".log")))
                .awaitReady(
                    PATIENCE, () -> Files.exists(socket()) && Files.exists(file(SSHD_PID))));
  }

  void remove() {
    links.forEach(HostLink::close);
    powerOff();
  }

  private long firstProcess() {
    return Long.parseLong(textOf(folder.resolve(name + ".pid")).strip());
  }

  private Path socket() {
    return folder.resolve("sockets").resolve(name);
  }

  static String textOf(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
