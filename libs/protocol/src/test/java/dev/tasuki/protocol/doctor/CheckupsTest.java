package dev.tasuki.protocol.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.time.LoadAwareDeadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CheckupsTest {
  private static final Diagnosis WELL = Diagnosis.good("clusters.b", "is well");
  private static final Duration NO_LIMIT = Duration.ofDays(1);

  private record Given(String part, Supplier<List<Diagnosis>> finds) implements Checkup {
    @Override
    public List<Diagnosis> look() {
      return finds.get();
    }
  }

  private static Checkups checkups(Duration longest) {
    return new Checkups(longest, Locale.ENGLISH);
  }

  @Test
  void oneThatHangsIsToldToBeLateHoldsUpNoOtherAndIsNotBegunTwice() {
    CountDownLatch end = new CountDownLatch(1);
    AtomicInteger begun = new AtomicInteger();
    Given hangs =
        new Given(
            "clusters.a",
            () -> {
              begun.incrementAndGet();
              try {
                end.await();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
              return List.of();
            });
    Checkups checkups = checkups(Duration.ofSeconds(1));
    for (int round = 0; round < 2; round++) {
      List<Diagnosis> found =
          checkups.run(List.of(hangs, new Given("clusters.b", () -> List.of(WELL))));
      assertThat(found).hasSize(2).contains(WELL);
      assertThat(found.getFirst().line()).isEqualTo("clusters.a: the check timed out after 1 s");
    }
    assertThat(begun).hasValue(1);
    end.countDown();
  }

  @Test
  void thoseThatKeepEveryCoreBusyHoldUpNoOther() {
    int cores = Runtime.getRuntime().availableProcessors();
    CountDownLatch begun = new CountDownLatch(cores + 1);
    Supplier<List<Diagnosis>> busyUntilAllHaveBegun =
        () -> {
          begun.countDown();
          while (begun.getCount() > 0) {
            Thread.onSpinWait();
          }
          return List.of(WELL);
        };
    List<Given> all =
        IntStream.rangeClosed(0, cores)
            .mapToObj(i -> new Given("clusters." + i, busyUntilAllHaveBegun))
            .toList();
    try {
      assertThat(checkups(NO_LIMIT).run(all)).containsOnly(WELL);
    } finally {
      all.forEach(_ -> begun.countDown());
    }
  }

  @Test
  void whoAsksOnceHearsOfAFaultThatIsThereTwice() {
    AtomicInteger lost = new AtomicInteger();
    AtomicInteger well = new AtomicInteger();
    Diagnosis away = Diagnosis.broken("temporal.address", "does not answer", "start it");
    Diagnosis wrong = Diagnosis.degraded("clusters.a", "may not read pods", "allow it");
    List<Diagnosis> found =
        confirmed(
            List.of(
                new Given(
                    "temporal.address", () -> List.of(lost.incrementAndGet() == 1 ? away : WELL)),
                new Given("clusters.a", () -> List.of(wrong)),
                new Given(
                    "clusters.b",
                    () -> {
                      well.incrementAndGet();
                      return List.of(WELL);
                    })));
    assertThat(found).containsExactly(WELL, wrong, WELL);
    assertThat(well).hasValue(1);
  }

  @Test
  void aCheckWithoutAnAnswerIsTriedOnceMoreAndOneThatIsLeftOutIsNot() {
    Diagnosis unanswered = Diagnosis.unknown("processes", "DEADLINE_EXCEEDED", "run this again");
    Diagnosis leftOut = Diagnosis.leftOut("slack", "not in this file");
    List<Diagnosis> found =
        confirmed(
            List.of(
                answering(unanswered, WELL),
                answering(unanswered, unanswered, WELL),
                answering(leftOut, WELL)));
    assertThat(found).containsExactly(WELL, unanswered, leftOut);
  }

  @Test
  void aCheckThatFailsIsUnansweredAlsoWhereThatIsNoFault() {
    AtomicInteger asked = new AtomicInteger();
    Checkup fails =
        new Checkup() {
          @Override
          public String part() {
            return "processes";
          }

          @Override
          public Condition unseen() {
            return Condition.LEFT_OUT;
          }

          @Override
          public List<Diagnosis> look() {
            throw new IllegalStateException("attempt " + asked.incrementAndGet());
          }
        };
    Diagnosis found = confirmed(List.of(fails)).getFirst();
    assertThat(found.unanswered()).isTrue();
    assertThat(found.line()).endsWith("attempt 2; run this again");
  }

  @Test
  void aTimeoutIsTriedAgainUntilTheDeadlineAndAnyOtherFaultOnce() {
    Diagnosis late = Diagnosis.degraded("clusters.a", "timed out", "wait").afterTimeout();
    Diagnosis denied = Diagnosis.degraded("clusters.c", "may not read pods", "allow it");
    assertThat(
            confirmed(
                List.of(answering(late, late, late, late, WELL), answering(denied, denied, WELL))))
        .containsExactly(WELL, denied);
    assertThat(
            checkups(NO_LIMIT)
                .runAndConfirm(
                    List.of(answering(late, late, WELL)),
                    LoadAwareDeadline.after(Duration.ZERO),
                    _ -> {}))
        .containsExactly(late);
  }

  @Test
  void thePartThatHasNotAnsweredIsNamedWhileItIsAwaited() {
    CompletableFuture<List<Diagnosis>> named = new CompletableFuture<>();
    List<List<String>> pending = new ArrayList<>();
    List<Diagnosis> found =
        checkups(NO_LIMIT)
            .runAndConfirm(
                List.of(new Given("clusters.a", named::join)),
                LoadAwareDeadline.after(NO_LIMIT),
                parts -> {
                  pending.add(parts);
                  named.complete(List.of(WELL));
                });
    assertThat(pending).containsExactly(List.of("clusters.a"));
    assertThat(found).containsExactly(WELL);
  }

  private static List<Diagnosis> confirmed(List<? extends Checkup> all) {
    return checkups(NO_LIMIT).runAndConfirm(all, LoadAwareDeadline.after(NO_LIMIT), _ -> {});
  }

  private static Given answering(Diagnosis... inTurn) {
    AtomicInteger asked = new AtomicInteger();
    return new Given(inTurn[0].part(), () -> List.of(inTurn[asked.getAndIncrement()]));
  }

  @Test
  void whatAPartRefusesIsToldWithItsCode() {
    Given refuses =
        new Given(
            "clusters.a",
            () -> {
              throw new RunbookException(RunbookError.TARGET_UNCONFIGURED, "no kubeconfig");
            });
    assertThat(checkups(NO_LIMIT).run(List.of(refuses)))
        .containsExactly(
            new Diagnosis(
                "clusters.a", Condition.DEGRADED, "no kubeconfig (TSK411)", Optional.empty()));
  }

  @Test
  void aMistakeOfOursIsALineOfItsOwnToo() {
    Given broken =
        new Given(
            "clusters.a",
            () -> {
              throw new IllegalStateException("oops");
            });
    assertThat(checkups(NO_LIMIT).run(List.of(broken)).getFirst().text())
        .contains("an internal error", "oops");
  }
}
