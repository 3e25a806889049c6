package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.http.HttpRequest;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.input.UnknownActions;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import java.util.Optional;

/** Every action is in the catalogue, and works on the kind of target that the runbook has. */
final class ActionsKnown implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep node : subject.written()) {
      if (node.step() instanceof Step.Action action) {
        check(subject, node, action.action(), "action");
        action.probe().ifPresent(probe -> check(subject, node, probe.action(), "probe", "action"));
      }
    }
    if (HttpRequest.isAssumedIn(subject.catalogue())) {
      warnOfRequests(subject);
    }
  }

  /** Without {@code tasuki.yml} nobody knows whether a request is allowed, or needs a gate. */
  private static void warnOfRequests(Subject subject) {
    subject.written().stream()
        .map(PlacedStep::step)
        .filter(step -> step instanceof Step.Action call && call.action().equals(HttpRequest.NAME))
        .findFirst()
        .ifPresent(step ->
            subject.warning(
                RunbookError.SYSTEM_MISSING,
                subject.sources().place(step, "action"),
                Text.of("request.unchecked"),
                Text.of("request.unchecked.hint")));
  }

  private static void check(Subject subject, PlacedStep node, String name, String... path) {
    Place place = subject.sources().place(node.step(), path);
    Optional<ActionContract<?, ?>> contract = subject.catalogue().find(name);
    if (contract.isEmpty()) {
      subject.error(
          RunbookError.ACTION_UNKNOWN,
          place,
          Text.of("action.unknown", name),
          UnknownActions.hint(name, subject.catalogue()));
      return;
    }
    TargetKind needed = contract.get().place();
    TargetKind given = subject.definition().target();
    // Another target than the run's is known when it runs.
    boolean elsewhere =
        node.outwards().stream().anyMatch(placed -> placed.step().cover().target().isPresent());
    if (subject.kind() == FileKind.RUNBOOK
        && !TargetNamed.isLeftOut(subject)
        && !elsewhere
        && !fits(needed, given)) {
      subject.error(
          RunbookError.INPUT_INVALID,
          place,
          Text.of("action.wrong-target-kind", name, needed.text(), given.word()),
          Text.of("action.wrong-target-kind.hint", needed.word()));
    }
  }

  private static boolean fits(TargetKind needed, TargetKind given) {
    return switch (needed) {
      case NONE -> true;
      case CLUSTER -> given == TargetKind.CLUSTER;
      // A cluster's configuration names its account.
      case ACCOUNT -> given != TargetKind.NONE;
    };
  }
}
