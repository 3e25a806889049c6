package dev.tasuki.starter.failure;

import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** Starts a new run on the loop items that an ended one has not finished. */
@Singleton
public final class Reruns {
  private static final int MOST_ATTEMPTS = 20;

  private final Runs runs;
  private final TemporalRuns temporal;

  Reruns(Runs runs, TemporalRuns temporal) {
    this.runs = runs;
    this.temporal = temporal;
  }

  /**
   * Starts that run, with the parameters, target and mode of the first. If there is one already
   * that is open or has changed something, the answer names it: its items must not get a second
   * effect.
   *
   * @throws RunbookException {@code USAGE_WRONG}, or as {@link Runs#start(Person, StartRequest,
   *     Optional)}
   */
  public StartAnswer start(Person person, String run) {
    if (Allowances.isClient(person)) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, Text.of("rerun.members-only"));
    }
    RunView first = runs.page(person, runs.find(person, run)).view();
    if (!first.state().ended() || first.reasonNamesRun()) {
      throw refusal(first.state().ended() ? "rerun.of-child" : "rerun.still-open", first);
    }
    if (!first.alteredParameters().isEmpty()) {
      throw refusal("rerun.altered", first);
    }
    Rerun failed = temporal.failedItems(first.id());
    if (failed.items().isEmpty()) {
      throw refusal("rerun.no-failures", first);
    }
    RunStart wanted =
        limited(runs.allowed(person, request(first), Optional.empty()), first, failed);
    RunStart start = wanted;
    for (int attempt = 1; attempt < MOST_ATTEMPTS && hasEndedUnchanged(start.id()); attempt++) {
      start = wanted.further(attempt);
    }
    return runs.start(start);
  }

  private StartRequest request(RunView first) {
    return new StartRequest(
        first.runbook(),
        Optional.of(first.target().name()).filter(name -> !name.equals(Target.none().name())),
        first.start().parameters(),
        Optional.of(first.start().mode().word()),
        Optional.of(first.start().reason()),
        Optional.empty(),
        temporal.known(first.id()).incident(),
        Optional.of(first.start().drill()));
  }

  private static RunStart limited(RunStart allowed, RunView first, Rerun failed) {
    return new RunStart(
        allowed.runbook(),
        allowed.target(),
        allowed.parameters(),
        allowed.requester(),
        allowed.mode(),
        allowed.reason(),
        Optional.empty(),
        List.of("rerun", first.start().firstRunId()),
        allowed.severity(),
        Optional.of(allowed.occasion().orElseGet(() -> new Occasion("", false)).limitedTo(failed)));
  }

  private boolean hasEndedUnchanged(String id) {
    return runs.presence(id) == RunPresence.OVER && temporal.folded(id).changeCount() == 0;
  }

  private static RunbookException refusal(String key, RunView run) {
    return new RunbookException(RunbookError.USAGE_WRONG, Text.of(key, run.id()));
  }
}
