package dev.tasuki.starter.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WorkerPollTest {
  @Test
  void anUnansweredQueryDoesNotEndTheWait() {
    assertThat(poll("busy", "running", "busy", "done", "too late")).isEqualTo("done");
  }

  @Test
  void whenTheTimeIsUpTheLatestAnswerCounts() {
    assertThat(poll("starting", "running")).isEqualTo("running");
    assertThat(poll("starting", "running", "busy")).isEqualTo("running");
  }

  @Test
  void withoutAnyAnswerItSaysThatNoWorkerAnswers() {
    assertThatThrownBy(() -> poll("busy", "busy")).hasMessage("no worker");
  }

  @Test
  void anotherErrorEndsTheWaitAtOnce() {
    assertThatThrownBy(() -> poll("running", "denied", "done")).hasMessage("not allowed");
  }

  /** The time is up after the last of these. */
  private static String poll(String... answers) {
    Iterator<String> next = List.of(answers).iterator();
    return WorkerPoll.until(() -> answer(next.next()), "done"::equals, next::hasNext);
  }

  private static String answer(String word) {
    return switch (word) {
      case "busy" -> throw new RunbookException(RunbookError.NO_WORKER, "no worker");
      case "denied" -> throw new RunbookException(RunbookError.NOT_ALLOWED, "not allowed");
      default -> word;
    };
  }
}
