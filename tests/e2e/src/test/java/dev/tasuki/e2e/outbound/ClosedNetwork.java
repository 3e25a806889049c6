package dev.tasuki.e2e.outbound;

import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A network namespace with nothing but a loopback interface: no route and no DNS. Unix sockets
 * carry one port out of it, the proxy's, and some ports into it.
 */
public final class ClosedNetwork implements AutoCloseable {
  private final Pipes pipes = new Pipes();
  private final ChildProcess holder;

  /** Whether this machine lets this user make one. */
  public static boolean isPossible() {
    return ProgramOutput.of(
                List.of(
                    "sh",
                    "-c",
                    "command -v nsenter && PATH=$PATH:/usr/sbin unshare -rnm ip link set lo up"))
            .code()
        == 0;
  }

  /** Each port has the same number inside and outside. */
  public ClosedNetwork(Path folder, int proxy, List<Integer> inward) throws IOException {
    pipes.pass(socket(folder, proxy), Pipes.port(proxy));
    List<String> command =
        new ArrayList<>(
            List.of(
                "unshare",
                "-rn",
                "sh",
                "-c",
                "PATH=$PATH:/usr/sbin ip link set lo up && exec \"$@\"",
                "sh",
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                ClosedNetwork.class.getName(),
                folder.toString(),
                Integer.toString(proxy)));
    for (int port : inward) {
      pipes.pass(Pipes.port(port), socket(folder, port));
      command.add(Integer.toString(port));
    }
    holder =
        ChildProcess.start(
                new ChildProcess.Launch(
                    "namespace", command, new TreeMap<>(), folder.resolve("namespace.log")))
            .awaitReady(
                Duration.ofMinutes(1),
                () -> Files.exists(socket(folder, inward.getLast()).getPath()));
  }

  private static UnixDomainSocketAddress socket(Path folder, int port) {
    return UnixDomainSocketAddress.of(folder.resolve(Integer.toString(port)));
  }

  /** The inner ends: {@code FOLDER PROXY-PORT INWARD-PORT…}. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path folder = Path.of(arguments[0]);
    List<Integer> ports = Stream.of(arguments).skip(1).map(Integer::valueOf).toList();
    try (Pipes inner = new Pipes()) {
      inner.pass(Pipes.port(ports.getFirst()), socket(folder, ports.getFirst()));
      for (int port : ports.subList(1, ports.size())) {
        inner.pass(socket(folder, port), Pipes.port(port));
      }
      Thread.currentThread().join();
    }
  }

  /** The same command, run inside. */
  public List<String> inside(List<String> command) {
    return Stream.concat(
            Stream.of(
                "nsenter", "--preserve-credentials", "-U", "-n", "-t", Long.toString(holder.pid())),
            command.stream())
        .toList();
  }

  @Override
  public void close() throws IOException {
    holder.close();
    pipes.close();
  }
}
