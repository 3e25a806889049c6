package dev.tasuki.protocol.doctor;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs health checks periodically, so that a probe gets the latest result without waiting. */
public final class CheckupRounds implements AutoCloseable {
  private final Checkups checkups;
  private final List<Checkup> parts;
  private final Consumer<Diagnosis> begins;
  private final ScheduledExecutorService rounds =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tasuki-checkup").daemon().factory());
  private volatile List<Diagnosis> wrong = List.of();

  /**
   * Of these parts.
   *
   * @param begins gets each failure when it begins, for the log
   */
  public CheckupRounds(Checkups checkups, List<Checkup> parts, Consumer<Diagnosis> begins) {
    this.checkups = checkups;
    this.parts = List.copyOf(parts);
    this.begins = begins;
  }

  /** Looks after each such pause, on a thread of its own. */
  public void begin(Duration pause) {
    var _ =
        rounds.scheduleWithFixedDelay(
            this::look, pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Like {@link #begin}, but the first round starts at once. */
  public void beginNow(Duration pause) {
    rounds.execute(this::look);
    begin(pause);
  }

  /** What was wrong when it was last looked; nothing before the first round is over. */
  public List<Diagnosis> wrong() {
    return wrong;
  }

  /** One round, now. */
  public void look() {
    List<Diagnosis> now = checkups.run(parts).stream().filter(Diagnosis::wrong).toList();
    List<Diagnosis> before = wrong;
    now.stream().filter(one -> !before.contains(one)).forEach(begins);
    wrong = now;
  }

  @Override
  public void close() {
    rounds.shutdownNow();
  }
}
