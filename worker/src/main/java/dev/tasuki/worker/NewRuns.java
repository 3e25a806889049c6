package dev.tasuki.worker;

import dev.tasuki.configuration.Protections;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * On a worker without {@link Protections}, refuses the changes of every run that did not begin on
 * an earlier release. Its starter may have other settings.
 */
record NewRuns(TasukiConfiguration configuration, TemporalHistories histories)
    implements Consumer<RunReference> {
  /** Takes the run at the root, because the children of an old run follow the newest rules. */
  @Override
  public void accept(RunReference root) {
    Optional<RunbookException> refusal = Protections.refusal(configuration, Instant.now());
    if (refusal.isPresent() && RuleChange.CHANGES_NEED_PROTECTIONS.isIn(histories.rules(root))) {
      throw refusal.get();
    }
  }
}
