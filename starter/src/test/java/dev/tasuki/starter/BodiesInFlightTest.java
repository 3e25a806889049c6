package dev.tasuki.starter;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class BodiesInFlightTest {
  private static final int BYTES = 4 << 20;
  @AutoClose private final StarterFixture starter = StarterFixture.withoutWorker();

  /** Sends the head of an upload, and a first part of its body. */
  private Socket begin(String name, int bytes) throws IOException {
    Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), starter.configuration().starter().port());
    socket.setSoTimeout(60_000);
    String head =
        "POST /api/v1/files?name=%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\nx"
            .formatted(name, StarterFixture.ALICE, bytes);
    socket.getOutputStream().write(head.getBytes(US_ASCII));
    return socket;
  }

  private static String status(Socket socket) throws IOException {
    return new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), US_ASCII);
  }

  @Test
  void slowUploadsHoldUpNoSmallRequestAndGiveTheirRoomBackWhenTheyBreakOff() throws IOException {
    List<Socket> slow = new ArrayList<>();
    try {
      for (int i = 0; i < 3; i++) {
        slow.add(begin("slow-" + i, BYTES));
      }
      assertAWholeUploadIsTaken();
      Socket oneByteMore = begin("one-byte-more", BYTES + 1);
      slow.add(oneByteMore);
      while (slow.size() < 150) {
        slow.add(begin("slow-" + slow.size(), BYTES));
      }
      assertThat(starter.post("/api/v1/files?name=small", StarterFixture.ALICE, "a,b").statusCode())
          .isEqualTo(200);
      assertThat(status(oneByteMore)).isEqualTo("HTTP/1.1 429");
    } finally {
      for (Socket socket : slow) {
        socket.close();
      }
    }

    assertAWholeUploadIsTaken();
  }

  private void assertAWholeUploadIsTaken() throws IOException {
    try (Socket whole = begin("whole", BYTES)) {
      whole.getOutputStream().write(new byte[BYTES - 1]);
      assertThat(status(whole)).isEqualTo("HTTP/1.1 200");
    }
  }
}
