package dev.tasuki.configuration.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PortsTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @Test
  void aPortIsGivenOnceThoughNobodyListensOnIt() {
    assertThat(IntStream.range(0, 200).map(_ -> Ports.free())).doesNotHaveDuplicates();
  }

  @Test
  void anotherProcessSeesThatAPortIsTaken() throws Exception {
    int port = Ports.free();
    assertThatExceptionOfType(BindException.class)
        .isThrownBy(() -> new DatagramSocket(new InetSocketAddress(LOOPBACK, port)).close());
    try (ServerSocket server = new ServerSocket(port, 1, LOOPBACK)) {
      assertThat(server.getLocalPort()).isEqualTo(port);
    }
  }

  @Test
  void aWishedPortThatSomebodyUsesOrHasTakenIsReplaced() throws Exception {
    try (ServerSocket used = new ServerSocket(0, 1, LOOPBACK)) {
      assertThat(Ports.freeOr(used.getLocalPort())).isNotEqualTo(used.getLocalPort());
    }
    int wished = Ports.free();
    assertThat(Ports.freeOr(wished)).isNotEqualTo(wished);
  }
}
