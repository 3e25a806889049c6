package dev.tasuki.activities.kubernetes.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ConflictsTest {
  private final RecordingAttempt attempt = new RecordingAttempt(Calls.of("node", "n1"));
  private final AtomicInteger tried = new AtomicInteger();

  private int refusedTimes(int times, int code) {
    return Conflicts.readAgain(
        attempt,
        () -> {
          if (tried.getAndIncrement() < times) {
            throw new KubernetesClientException(
                "refused", code, new StatusBuilder().withCode(code).build());
          }
          return tried.get();
        });
  }

  @Test
  void anObjectThatItsControllerChangesAllTheTimeIsReadAgainForSomeSeconds() {
    Instant began = attempt.instant();
    assertThat(refusedTimes(7, 409)).isEqualTo(8);
    assertThat(Duration.between(began, attempt.instant()))
        .isBetween(Duration.ofSeconds(2), Duration.ofSeconds(5));
  }

  @Test
  void atSomeTimeItIsTold() {
    assertThatThrownBy(() -> refusedTimes(8, 409)).isInstanceOf(KubernetesClientException.class);
  }

  @Test
  void anyOtherRefusalIsToldAtOnce() {
    assertThatThrownBy(() -> refusedTimes(1, 403)).isInstanceOf(KubernetesClientException.class);
    assertThat(tried).hasValue(1);
  }
}
