package dev.tasuki.starter.slack;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the first approval request of a run or of its children.
 *
 * @param pages a run by its id, as the person who waits may see it
 */
record FirstRequest(Function<String, RunPage> pages) {
  private static final Logger LOG = LoggerFactory.getLogger(FirstRequest.class);
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

  /** Absent if the run ends, is held or paused, or takes longer. It is started in any case. */
  Optional<RunPage> of(String run) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    try {
      while (System.nanoTime() - deadline < 0) {
        RunPage page = pages.apply(run);
        Optional<RunPage> asking = asking(page);
        if (asking.isPresent() || !goesOn(page.view())) {
          return asking;
        }
        Uninterruptibles.sleepUninterruptibly(BETWEEN_LOOKS);
      }
    } catch (RunbookException e) {
      LOG.info("the approval request of a fix is left to the channel: {}", e.error().id());
    }
    return Optional.empty();
  }

  private static boolean goesOn(RunView view) {
    return view.open().forms().isEmpty()
        && (view.state() == RunState.RUNNING || view.state() == RunState.WAITING);
  }

  private Optional<RunPage> asking(RunPage page) {
    RunView view = page.view();
    if (!view.open().approvals().isEmpty()) {
      return Optional.of(page);
    }
    // A step that has started a run names it in its detail.
    return view.steps().stream()
        .filter(step -> step.kind().equals("run") && step.ended().isEmpty())
        .flatMap(step -> Stream.of(step.detail().split(" ", -1)))
        .filter(word -> word.startsWith(view.id() + ":"))
        .flatMap(child -> asking(pages.apply(child)).stream())
        .findFirst();
  }
}
