package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.PreparingHandler;
import dev.tasuki.attempt.Look;

/**
 * Changes fields of one object that somebody else may deploy. Its preview says who would revert
 * that. After the change it gives the fields back to Helm, so that the next upgrade does not
 * conflict.
 */
public interface FieldHandler<I extends Record, O> extends PreparingHandler<I, O> {
  KubernetesClients clients();

  /** What these inputs change. It reads nothing. */
  ChangedFields changes(I input);

  /** The output with the resource version that the object has once its fields are handed back. */
  default O atVersion(O output, String resourceVersion) {
    return output;
  }

  @Override
  default Outcome<O> act(I input, Attempt attempt) {
    return new HandBack(clients(), attempt, () -> changes(input))
        .around(
            noting -> PreparingHandler.super.act(input, noting),
            (outcome, version) ->
                new Outcome<>(atVersion(outcome.output(), version), outcome.changed()));
  }

  @Override
  default Look look(I input, Attempt attempt) {
    Look look = PreparingHandler.super.look(input, attempt);
    return new ControlNotices(clients(), attempt, changes(input)).addedTo(look);
  }
}
