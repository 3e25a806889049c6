package dev.tasuki.starter.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class PostsAtWorkTest {
  private static final Duration PATIENT = Duration.ofMinutes(5);

  private final PostsAtWork posts = new PostsAtWork(10);

  @Test
  void aSenderIsAnsweredBeforeSlowWorkEndsWhichGoesOnAndKeepsItsRoom() {
    CompletableFuture<String> temporal = new CompletableFuture<>();
    CompletableFuture<String> started = new CompletableFuture<>();

    assertThatThrownBy(
            () -> posts.within(Duration.ofMillis(1), 6, () -> started.complete(temporal.join())))
        .hasFieldOrPropertyWithValue("error", RunbookError.ALERTS_DEFERRED)
        .hasMessageContaining("still being worked on");
    assertThatThrownBy(() -> posts.within(PATIENT, 5, () -> "too large"))
        .hasFieldOrPropertyWithValue("error", RunbookError.ALERTS_DEFERRED)
        .hasMessageContaining("too many alerts");
    assertThat(posts.within(PATIENT, 4, () -> "fits")).isEqualTo("fits");

    temporal.complete("run");
    assertThat(started.join()).isEqualTo("run");
  }

  @Test
  void workThatFailsTellsItsOwnErrorAndGivesItsRoomBack() {
    RunbookException away = new RunbookException(RunbookError.TEMPORAL_UNREACHABLE, "away");

    assertThatThrownBy(
            () -> posts.within(PATIENT, 10, () -> CompletableFuture.failedFuture(away).join()))
        .isSameAs(away);
    assertThat(posts.within(PATIENT, 10, () -> "first")).isEqualTo("first");
    assertThat(posts.within(PATIENT, 10, () -> "second")).isEqualTo("second");
  }
}
