package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.HelmRecord;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;

/**
 * Changes fields of one object that somebody else may deploy. Its preview says who would revert
 * that. After the change it gives the fields back to Helm, so that the next upgrade does not
 * conflict. Where Helm 3 cannot repair the difference, the preview and the answer say what to do.
 */
public interface FieldHandler<I extends Record, O> extends PreparingHandler<I, O> {
  KubernetesClients clients();

  /** What these inputs change. It reads nothing. */
  ChangedFields changes(I input);

  /**
   * The object after the change, by the server's dry run. Only a handler that can add an entry to a
   * list, or change the key of one, has to tell.
   */
  default GenericKubernetesResource rehearsed(
      I input, Attempt attempt, GenericKubernetesResource found) {
    return found;
  }

  /** What the team has to do before Helm 3 next upgrades the object. */
  private List<Text> advice(I input, Attempt attempt, GenericKubernetesResource found) {
    return HelmFields.of(found).isPresent()
        ? List.of()
        : HelmRecord.advice(found, () -> rehearsed(input, attempt, found));
  }

  /** The output with the resource version that the object has once its fields are handed back. */
  default O atVersion(O output, String resourceVersion) {
    return output;
  }

  @Override
  default Outcome<O> act(I input, Attempt attempt) {
    return new HandBack(
            clients(), attempt, () -> changes(input), found -> advice(input, attempt, found))
        .around(
            noting -> PreparingHandler.super.act(input, noting),
            (outcome, version) ->
                new Outcome<>(atVersion(outcome.output(), version), outcome.changed()));
  }

  @Override
  default Look look(I input, Attempt attempt) {
    Look look = PreparingHandler.super.look(input, attempt);
    return new ControlNotices(
            clients(), attempt, changes(input), found -> advice(input, attempt, found))
        .addedTo(look);
  }
}
