package dev.tasuki.activities.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.kubernetes.access.WorkersClient;
import dev.tasuki.catalogue.kubernetes.ApiHealth;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

final class ApiHealthHandlerTest {
  private static ApiHealth.Output read(int port, int attempt) {
    try (KubernetesClient client = WorkersClient.at("https://127.0.0.1:" + port)) {
      return new ApiHealthHandler((_, _) -> client, System::nanoTime)
          .read(
              new ApiHealth.Input(ApiHealth.Endpoint.READYZ),
              new RecordingAttempt(Calls.of("endpoint", "readyz")).numbered(attempt));
    }
  }

  @Test
  void onlyTheSecondTimeoutMeansThatTheServerDoesNotAnswer() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> read(silent.getLocalPort(), 1))
          .isInstanceOfSatisfying(
              RunbookException.class,
              it -> assertThat(it.error()).isEqualTo(RunbookError.TARGET_TRANSIENT));
      assertThat(read(silent.getLocalPort(), 2).reachable()).isFalse();
    }
  }

  @Test
  void aRefusedConnectionCountsAtOnce() throws IOException {
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      assertThat(read(notListening.getLocalPort(), 1).reachable()).isFalse();
    }
  }
}
