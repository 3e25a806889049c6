package dev.tasuki.starter.output;

import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.file.RunFiles;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.TemporalRuns;
import jakarta.inject.Singleton;

/** Gives the output of a run to those who may view the run. It needs no worker. */
@Singleton
public final class RunOutputs {
  private final PayloadStores payloads;
  private final RunViewers viewers;
  private final TemporalRuns temporal;

  RunOutputs(PayloadStores payloads, RunViewers viewers, TemporalRuns temporal) {
    this.payloads = payloads;
    this.viewers = viewers;
    this.temporal = temporal;
  }

  /**
   * The output of the run with this id.
   *
   * @throws RunbookException {@code NOT_ALLOWED}, {@code RUN_UNKNOWN}
   */
  public RunOutput of(Person reader, String run) {
    viewers.check(reader, run);
    return new RunOutput(payloads.store(), run, temporal.known(reader, run).firstRunId());
  }

  /** The files of a run, for a reader who has been given its page. */
  public RunFiles files(RunPage page) {
    return new RunFiles(payloads.files(), page, of(page));
  }

  /** The output, for a reader who has been given the run's page already. */
  public RunOutput of(RunPage page) {
    return new RunOutput(payloads.store(), page.view().id(), page.view().start().firstRunId());
  }
}
