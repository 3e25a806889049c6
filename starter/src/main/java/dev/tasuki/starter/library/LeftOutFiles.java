package dev.tasuki.starter.library;

import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells users in chat of files and commits that were left out since they have errors, each one
 * once.
 */
public final class LeftOutFiles implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeftOutFiles.class);
  private static final Duration OFTEN = Duration.ofSeconds(5);

  /** The maximum number of skipped files to report. */
  private static final int MOST = 10;

  private final Runbooks runbooks;
  private final Memories memories;
  private final Consumer<SourceState> branch;
  private final ScheduledExecutorService looking =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().name("tasuki-left-out").daemon().factory());

  public LeftOutFiles(Runbooks runbooks, Memories memories, Consumer<SourceState> branch) {
    this.branch = branch;
    this.runbooks = runbooks;
    this.memories = memories;
  }

  /** Begins to look every now and then: a bundle may be exchanged, and Temporal may be away. */
  public void begin() {
    var _ = looking.scheduleWithFixedDelay(this::look, 0, OFTEN.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void look() {
    try {
      branch.accept(runbooks.state());
      runbooks.leftOut().stream().limit(MOST).forEach(this::tell);
    } catch (RunbookException e) {
      LOG.info(
          "the notice about runbooks that are not loaded cannot be sent yet: {}", e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("the notice about runbooks that are not loaded failed with an internal error", e);
    }
  }

  private void tell(Diagnosis file) {
    memories.tell(
        new Notice(
            Notice.Kind.FILE, "", "", Optional.empty(), Text.literal(file.text()), "tasuki doctor"),
        List.of("left-out", file.text()));
  }

  @Override
  public void close() {
    looking.shutdownNow();
  }
}
