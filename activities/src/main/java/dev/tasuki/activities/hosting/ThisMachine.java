package dev.tasuki.activities.hosting;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a process knows of its own place without asking any server. */
public final class ThisMachine {
  private static final Logger LOG = LoggerFactory.getLogger(ThisMachine.class);

  private final Map<String, String> environment;
  private final Host host;

  /**
   * Reads the chart's variables, and two files of Linux.
   *
   * @param root of the file system
   * @param addresses of the machine's network interfaces
   */
  public ThisMachine(Map<String, String> environment, Path root, List<String> addresses) {
    this.environment = Map.copyOf(environment);
    String node = variable("TASUKI_NODE_NAME");
    Set<String> names = new HashSet<>(addresses);
    names.add(node);
    names.add(variable("TASUKI_NODE_IP"));
    names.add(read(root.resolve("proc/sys/kernel/hostname")));
    names.remove("");
    // The firmware of a Nitro instance has the instance's id as its asset tag.
    String tag = read(root.resolve("sys/devices/virtual/dmi/id/board_asset_tag"));
    this.host = new Host(node, tag.matches("i-[0-9a-f]{8,17}") ? tag : "", "", "", names);
  }

  public static ThisMachine ofThisProcess() {
    return new ThisMachine(System.getenv(), Path.of("/"), addresses());
  }

  Host host() {
    return host;
  }

  boolean isInPod() {
    return !variable("KUBERNETES_SERVICE_HOST").isEmpty() || pod().isPresent();
  }

  /** Absent unless the variables name it. */
  Optional<OwnPod> pod() {
    String namespace = variable("TASUKI_POD_NAMESPACE");
    String name = variable("TASUKI_POD_NAME");
    return namespace.isEmpty() || name.isEmpty()
        ? Optional.empty()
        : Optional.of(new OwnPod(namespace, name, "", "", host));
  }

  String podUid() {
    return variable("TASUKI_POD_UID");
  }

  private String variable(String name) {
    return environment.getOrDefault(name, "").strip();
  }

  private static String read(Path file) {
    try {
      return Files.isReadable(file) ? Files.readString(file).strip() : "";
    } catch (IOException e) {
      LOG.info("{} cannot be read: {}", file, e.toString());
      return "";
    }
  }

  private static List<String> addresses() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
          .map(InetAddress::getHostAddress)
          .map(address -> address.replaceFirst("%.*", ""))
          .toList();
    } catch (SocketException e) {
      LOG.info("The addresses of this machine cannot be listed: {}", e.toString());
      return List.of();
    }
  }
}
