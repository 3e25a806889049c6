package dev.tasuki.runbook.draft.pasted;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The undo of the actions that have none of their own, but answer what they have replaced. */
final class RestoringSteps {
  private RestoringSteps() {}

  static Optional<DraftStep> of(Draft draft, DraftStep change, String title) {
    String action = change.call().getFirst().toString();
    Map<String, Object> with = change.with();
    switch (action) {
      case "kubernetes.scale" -> {
        // The undo is held if somebody has scaled the workload since.
        with.put("from", change.with().get("replicas"));
        with.put("replicas", output(change, "previous"));
      }
      case "kubernetes.set-resources" ->
          Stream.of("cpuRequest", "cpuLimit", "memoryRequest", "memoryLimit")
              .forEach(input ->
                  with.computeIfPresent(input, (_, _) -> output(change, input + "Before")));
      default -> {
        return Optional.empty();
      }
    }
    return Optional.of(
        DraftStep.action(draft.id(change.id() + "-undo"), action, with)
            .set("title", draft.text("draft.pasted.restore", title)));
  }

  private static String output(DraftStep change, String field) {
    return DraftText.of("steps." + change.id() + "." + field + ".value()");
  }
}
