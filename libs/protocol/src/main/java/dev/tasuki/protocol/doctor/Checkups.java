package dev.tasuki.protocol.doctor;

import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.ErrorText;
import dev.tasuki.values.time.LoadAwareDeadline;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs health checks concurrently with a timeout, so that one that hangs does not block the others.
 */
public final class Checkups {
  private static final Executor THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("checkup-", 1).factory());

  private final Duration longest;
  private final Locale language;

  /** One that hangs is not begun a second time. */
  private final Map<Checkup, CompletableFuture<List<Diagnosis>>> underWay =
      new ConcurrentHashMap<>();

  /**
   * With so much time for all together.
   *
   * @param language of what is told
   */
  public Checkups(Duration longest, Locale language) {
    this.longest = longest;
    this.language = language;
  }

  /**
   * Returns the results in the order of the checks. A check that exceeds the timeout is left
   * running, and reported as timed out.
   */
  public List<Diagnosis> run(List<? extends Checkup> checkups) {
    return together(each(checkups, _ -> {}));
  }

  /**
   * The same for a caller that asks only once. What is wrong or gave no answer is checked again
   * when the others are done, and the last answer counts: a lost request is no fault. What times
   * out is checked until the deadline, since the cause may be this machine's load.
   *
   * @param pending gets the parts that have not answered yet, whenever they change
   */
  public List<Diagnosis> runAndConfirm(
      List<? extends Checkup> checkups,
      LoadAwareDeadline forTimeouts,
      Consumer<List<String>> pending) {
    Map<Checkup, List<Diagnosis>> found = each(checkups, pending);
    found.putAll(each(finding(found, one -> one.wrong() || one.unanswered()), pending));
    while (!finding(found, Diagnosis::timedOut).isEmpty() && !forTimeouts.hasPassed()) {
      found.putAll(each(finding(found, Diagnosis::timedOut), pending));
    }
    return together(found);
  }

  private static List<Checkup> finding(
      Map<Checkup, List<Diagnosis>> found, Predicate<Diagnosis> wanted) {
    return found.entrySet().stream()
        .filter(one -> one.getValue().stream().anyMatch(wanted))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static List<Diagnosis> together(Map<Checkup, List<Diagnosis>> found) {
    return found.values().stream().flatMap(List::stream).toList();
  }

  private Map<Checkup, List<Diagnosis>> each(
      List<? extends Checkup> checkups, Consumer<List<String>> pending) {
    long until = System.nanoTime() + longest.toNanos();
    checkups.forEach(checkup ->
        underWay.compute(
            checkup, (_, before) -> before == null || before.isDone() ? begun(checkup) : before));
    Map<Checkup, List<Diagnosis>> found = new LinkedHashMap<>();
    for (Checkup checkup : checkups) {
      pending.accept(
          checkups.stream().filter(one -> !answerOf(one).isDone()).map(Checkup::part).toList());
      found.put(checkup, await(checkup, answerOf(checkup), until));
    }
    return found;
  }

  private CompletableFuture<List<Diagnosis>> answerOf(Checkup checkup) {
    return underWay.getOrDefault(checkup, new CompletableFuture<>());
  }

  /**
   * Virtual threads do not take turns: checkups that load a client's classes would keep every core,
   * and the calls of the others would time out with their answers unread.
   */
  private CompletableFuture<List<Diagnosis>> begun(Checkup checkup) {
    CompletableFuture<List<Diagnosis>> found = new CompletableFuture<>();
    THREADS.execute(() -> look(checkup, found));
    return found;
  }

  private void look(Checkup checkup, CompletableFuture<List<Diagnosis>> found) {
    try {
      found.complete(checkup.look());
    } catch (RunbookException e) {
      String message = ErrorText.of(e, language);
      Diagnosis failed = unseen(checkup, message + " (" + e.error().id() + ")");
      found.complete(List.of(CauseText.isTimeout(e) ? failed.afterTimeout() : failed));
    } catch (RuntimeException e) {
      found.completeExceptionally(e);
    }
  }

  private List<Diagnosis> await(
      Checkup checkup, CompletableFuture<List<Diagnosis>> found, long until) {
    try {
      return found.get(Math.max(0, until - System.nanoTime()), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return List.of(
          unseen(checkup, Text.of("checkup.late", longest.toSeconds()).in(language))
              .afterTimeout());
    } catch (ExecutionException e) {
      return List.of(
          unseen(checkup, Text.of("checkup.failed", String.valueOf(e.getCause())).in(language)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of(unseen(checkup, Text.of("checkup.interrupted").in(language)));
    }
  }

  private Diagnosis unseen(Checkup checkup, String why) {
    return checkup.unseen() == Diagnosis.Condition.LEFT_OUT
        ? Diagnosis.unknown(checkup.part(), why, Text.of("checkup.again").in(language))
        : new Diagnosis(checkup.part(), checkup.unseen(), why, Optional.empty());
  }
}
