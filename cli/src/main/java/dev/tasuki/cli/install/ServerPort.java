package dev.tasuki.cli.install;

import dev.tasuki.configuration.TasukiConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** A port that a part of the server listens on, and the key of tasuki.yml that sets it. */
record ServerPort(String setting, String host, int number) {
  private static final int CONNECT_MILLIS = 1_000;

  static ServerPort of(EmbeddedTemporal temporal) {
    return new ServerPort("temporal.address", "127.0.0.1", temporal.port());
  }

  static List<ServerPort> all(TasukiConfiguration settings) {
    TasukiConfiguration.Listen starter = settings.starter();
    List<ServerPort> ports = new ArrayList<>();
    ports.add(new ServerPort("starter.port", starter.host(), starter.port()));
    ports.add(new ServerPort("starter.management-port", starter.host(), starter.managementPort()));
    ports.add(
        new ServerPort(
            "worker.management-port",
            settings.worker().host(),
            settings.worker().managementPort()));
    EmbeddedTemporal.of(settings).map(ServerPort::of).ifPresent(ports::add);
    return ports;
  }

  boolean listens() {
    try (Socket socket = new Socket()) {
      InetAddress address = InetAddress.getByName(host);
      socket.connect(
          new InetSocketAddress(
              address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address, number),
          CONNECT_MILLIS);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }
}
