package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class AuditIdsTest {
  @AutoClose private final AuditIds ids = new AuditIds();

  @Test
  void eachAnnouncementIsOneRequests() {
    ids.announce();
    Optional<String> first = AuditIds.take();

    assertThat(first).isPresent();
    assertThat(AuditIds.take()).isEmpty();
    assertThat(ids.sent()).containsExactly(first.orElseThrow());
  }

  @Test
  void whatAnotherThreadSendsIsNotThisAttempts() {
    ids.announce();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(CompletableFuture.supplyAsync(AuditIds::take, threads).join()).isEmpty();
    }
    assertThat(AuditIds.take()).isPresent();
  }

  @Test
  void whatIsAnnouncedAndNotSentEndsWithItsAttemptAndNotWithAnother() {
    ids.announce();
    new AuditIds().close();
    assertThat(AuditIds.take()).isPresent();

    ids.announce();
    ids.close();
    assertThat(AuditIds.take()).isEmpty();
  }

  @Test
  void noMoreAreNotedThanAnAnswerCanHold() {
    for (int request = 0; request <= AuditIds.MOST; request++) {
      ids.announce();
      assertThat(AuditIds.take()).isPresent();
    }
    assertThat(ids.sent()).hasSize(AuditIds.MOST);
  }

  @Test
  void onlyWhereEveryRequestWasRefusedNothingWasChanged() {
    assertThat(ids.allRefused()).isTrue();
    ids.announce();
    String first = AuditIds.take().orElseThrow();
    assertThat(ids.allRefused()).isFalse();
    AuditIds.answered(first, true);
    assertThat(ids.allRefused()).isTrue();

    ids.announce();
    String second = AuditIds.take().orElseThrow();
    AuditIds.answered(second, false);
    assertThat(ids.allRefused()).isFalse();
  }

  @Test
  void aRequestThatIsSentAgainAfterARefusalCountsByItsLastAnswer() {
    ids.announce();
    String id = AuditIds.take().orElseThrow();
    AuditIds.answered(id, true);
    AuditIds.answered(id, false);
    assertThat(ids.allRefused()).isFalse();
  }

  @Test
  void aRefusalOfARequestWithoutAnIdIsOfTheThreadThatSentIt() {
    ids.announce();
    AuditIds.refused();
    assertThat(ids.allRefused()).isTrue();
    AuditIds.refused();
    ids.announce();
    assertThat(ids.allRefused()).isFalse();
  }
}
