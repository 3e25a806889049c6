package dev.tasuki.runbook.draft.command;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.List;
import java.util.Optional;

/** The actions that do what a kubectl line does. */
final class KubectlCommand {
  private final ShellSettings settings;
  private final KubectlReads reads;
  private final KubectlChanges changes;

  KubectlCommand(Draft draft, ShellSettings settings) {
    this.settings = settings;
    reads = new KubectlReads(draft, settings);
    changes = new KubectlChanges(draft, settings, reads);
  }

  static boolean knows(String verb) {
    return verb.matches(
        "get|describe|logs|top|events|wait|cordon|uncordon|drain|taint|scale|rollout|set|patch|label"
            + "|annotate|delete");
  }

  List<DraftStep> steps(List<String> words) {
    KubectlArguments arguments = new KubectlArguments(words);
    Optional<String> context = arguments.option("context");
    String verb = arguments.word();
    List<DraftStep> steps =
        switch (verb) {
          case "get" -> reads.get(arguments);
          case "describe" -> reads.describe(arguments);
          case "logs" -> reads.logs(arguments);
          case "top" -> reads.top(arguments);
          case "events" -> reads.events(arguments);
          case "wait" -> reads.waitFor(arguments);
          case "cordon" -> changes.cordon(arguments);
          case "uncordon" -> changes.uncordon(arguments);
          case "drain" -> changes.drain(arguments);
          case "taint" -> changes.taint(arguments);
          case "scale" -> changes.scale(arguments);
          case "rollout" -> changes.rollout(arguments);
          case "set" -> changes.setResources(arguments);
          case "patch" -> changes.patch(arguments);
          case "label" -> changes.metadata(arguments, "labels");
          case "annotate" -> changes.metadata(arguments, "annotations");
          case "delete" -> changes.delete(arguments);
          default -> throw new NotUnderstoodException("draft.why.command", "kubectl " + verb);
        };
    arguments.requireAllTaken();
    changes.remember(steps);
    context.ifPresent(name ->
        steps.stream()
            .filter(step -> !step.id().isEmpty())
            .forEach(step -> settings.direct(step, "cluster", name)));
    return steps;
  }
}
