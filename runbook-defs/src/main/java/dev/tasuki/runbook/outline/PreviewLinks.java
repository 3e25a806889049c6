package dev.tasuki.runbook.outline;

import dev.tasuki.catalogue.script.PreviewScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import java.util.List;
import java.util.Optional;

/**
 * Links a script to its preview. That is the step directly before it, whose whole result it takes
 * as its input {@code preview}, so that a run can go back there without passing any other step.
 */
public final class PreviewLinks {
  private PreviewLinks() {}

  public static boolean isPreview(Step step) {
    return step instanceof Step.Action action && action.action().equals(PreviewScript.NAME);
  }

  public static boolean hasPreview(Step step) {
    return step instanceof Step.Action action
        && action.action().equals(RunScript.NAME)
        && action.with().containsKey(RunScript.PREVIEW);
  }

  /** The input with which a script takes the preview of this id. */
  public static String inputFor(String id) {
    return "${steps." + id + "}";
  }

  public static Optional<PlacedStep> previewOf(PlacedStep change) {
    return hasPreview(change.step())
        ? beside(change, -1).filter(before -> areLinked(before.step(), change.step()))
        : Optional.empty();
  }

  public static Optional<PlacedStep> changeOf(PlacedStep preview) {
    return isPreview(preview.step())
        ? beside(preview, 1).filter(after -> areLinked(preview.step(), after.step()))
        : Optional.empty();
  }

  /**
   * The gate of a preview that its runner does not allow without one. It asks the approvers of the
   * change. A denial never lets the run go on, because later steps count on the preview's result.
   */
  public static Gate gateOf(PlacedStep preview) {
    Optional<PlacedStep> change = changeOf(preview);
    Optional<Gate> later = change.flatMap(it -> it.step().gate());
    return new Gate(
        preview
            .step()
            .head()
            .title()
            .or(() -> change.flatMap(it -> it.step().head().title()))
            .orElseGet(() -> new Template(preview.step().name())),
        later.map(Gate::approvers).orElse(List.of()),
        later.flatMap(Gate::expires),
        later.filter(it -> it.onDenied() != OnDenied.UNDO).isPresent()
            ? OnDenied.HOLD
            : OnDenied.UNDO);
  }

  private static boolean areLinked(Step preview, Step change) {
    return isPreview(preview)
        && hasPreview(change)
        && inputFor(preview.name()).equals(((Step.Action) change).with().get(RunScript.PREVIEW));
  }

  private static Optional<PlacedStep> beside(PlacedStep placed, int distance) {
    List<PlacedStep> all = placed.around().map(PlacedStep::inside).orElse(List.of());
    int at = all.indexOf(placed) + distance;
    return at < 0 || at >= all.size()
        ? Optional.empty()
        : Optional.of(all.get(at))
            .filter(it -> it.slot().kind() == placed.slot().kind())
            .filter(it -> it.slot().part() == placed.slot().part());
  }
}
