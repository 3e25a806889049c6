package dev.tasuki.simulator;

import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.approval.GateStep;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.view.parts.CleanupStep;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares what reaches a target with what approvers were shown. */
record ApprovalChecks(Scene scene) {
  void sent(Effect.Request request, ActionCall call) {
    checkUndoGoesToItsChange(request);
    if (scene.plan.written(request.step()).gated().isEmpty()) {
      return;
    }
    checkPreviewIsCurrent(request, call);
    boolean cleanup = scene.plan.isCleanup(request.step());
    List<Statements.Approval> fitting =
        scene.statements.approvals.stream()
            .filter(it -> it.run().equals(request.step().run()))
            .filter(
                it -> cleanup ? showsCleanup(it.request(), request) : shows(it.request(), request))
            .filter(it -> binds(it.request(), request, call))
            .filter(it -> cleanup || showsPreview(it.request(), call))
            .filter(it -> cleanup || !scene.worker.departed.contains(it.by()))
            .toList();
    Invariant.APPROVED.require(
        fitting.stream().map(Statements.Approval::by).distinct().count()
                >= SimulatedWorker.quorum(call.run().runbook())
            || (scene.standing.filter(it -> it.covers(request, call)).isPresent()
                && summary(call.input()).orElse("0").equals("0")
                && isAsGranted(request, call)),
        "too few approvers were shown this change",
        request);
  }

  /** A one-off run reads nothing, and prepares no script, that approvers have not been shown. */
  void read(ActionCall call) {
    Invariant.APPROVED.require(
        !OneOff.is(call.run().runbook())
            || (call.approval().isPresent()
                && scene.statements.approvals.stream()
                    .filter(it -> it.run().equals(OneOff.ID))
                    .flatMap(it ->
                        Stream.concat(
                            it.request().steps().stream().map(CoveredStep::path),
                            it.request().asides().stream().map(CleanupStep::path)))
                    .anyMatch(call.step()::equals)),
        "a one-off run has read without an approval",
        call.step());
  }

  /** The summary of a preview counts the effects that its change had when it was made. */
  private void checkPreviewIsCurrent(Effect.Request request, ActionCall call) {
    String effects = String.valueOf(scene.targets.of(request.step()).count());
    Invariant.APPROVED.require(
        summary(call.input()).orElse(effects).equals(effects),
        "a script ran with a preview from before its last effect",
        request);
  }

  private static boolean showsPreview(OpenApproval approval, ActionCall call) {
    return approval.steps().stream()
        .anyMatch(it ->
            it.path().equals(call.step()) && summary(it.input()).equals(summary(call.input())));
  }

  private static Optional<String> summary(Map<String, Object> input) {
    return input.get(RunScript.PREVIEW) instanceof Map<?, ?> preview
        ? Optional.of(String.valueOf(preview.get("summary")))
        : Optional.empty();
  }

  private void checkUndoGoesToItsChange(Effect.Request undo) {
    boolean elsewhere =
        undo.step().undoes().stream()
            .flatMap(scene.targets::of)
            .filter(it -> !it.disowned && !scene.statements.precedesASetBack(it))
            .map(it -> it.request)
            .anyMatch(it ->
                it.site() > 0
                    && it.site() != undo.site()
                    && it.action()
                        .startsWith(undo.action().substring(0, undo.action().indexOf('.'))));
    Invariant.APPROVED.require(
        undo.site() == 0
            || !elsewhere
            || isAccepted(undo, SimulatedWorker.shown(undo.action(), undo.site())),
        "an undo went to another site than its change",
        undo);
  }

  /** Whether approvers saw the site and the called file as they are now, or have accepted them. */
  private boolean binds(OpenApproval approval, Effect.Request request, ActionCall call) {
    return present(request, call)
        .allMatch(value ->
            isAccepted(request, value)
                || approval.bound().stream()
                    .anyMatch(it ->
                        it.value().equals(value)
                            && (!it.namesFile() || it.host().contains(request.host()))));
  }

  private boolean isAsGranted(Effect.Request request, ActionCall call) {
    return present(request, call)
        .allMatch(value ->
            isAccepted(request, value)
                || List.of(Hosts.UNEDITED, SimulatedWorker.shown(request.action(), 1))
                    .contains(value));
  }

  private Stream<String> present(Effect.Request request, ActionCall call) {
    return Stream.concat(
        Stream.of(SimulatedWorker.shown(request.action(), request.site()))
            .filter(_ -> request.site() > 0),
        Stream.of(scene.hosts.calledFile(request.host()))
            .filter(_ -> !OneOff.is(call.run().runbook()))
            .filter(_ -> String.valueOf(call.input().get("script")).contains(Hosts.CALLED)));
  }

  private boolean isAccepted(Effect.Request request, String value) {
    return scene.plan.isCleanup(request.step())
        && scene.statements.accepted.get(request.step().run()).stream()
            .anyMatch(it ->
                it.contains("is now \"" + value + "\"") || it.contains("and is \"" + value + "\""));
  }

  private boolean shows(OpenApproval approval, Effect.Request request) {
    return approval.steps().stream()
        .anyMatch(it ->
            it.path().equals(request.step().path())
                && it.action().equals(request.action())
                && hasInputs(it.input(), request)
                && hasFacts(it.facts(), request));
  }

  private static boolean showsCleanup(OpenApproval approval, Effect.Request request) {
    return approval.asides().stream()
        .anyMatch(it ->
            GateStep.askedAs(request.step().path()).contains(it.path())
                && it.action().equals(request.action())
                && hasInputs(it.input(), request));
  }

  private static boolean hasInputs(Map<String, Object> shown, Effect.Request request) {
    Object value =
        shown.get("env") instanceof Map<?, ?> env
            ? env.get("VALUE")
            : shown.getOrDefault("value", shown.get("receipt"));
    boolean typed =
        request.value().equals(HoldAnswers.OTHER_VALUE) && request.step().undoes().isEmpty();
    return fits(String.valueOf(shown.get("host")), request.host())
        && (typed ? request.value().equals(value) : fits(String.valueOf(value), request.value()));
  }

  /** A value that is not known at the gate is approved as its expression. */
  private static boolean fits(String shown, String sent) {
    return shown.equals(sent) || shown.startsWith("known ") || shown.contains("${");
  }

  private boolean hasFacts(Map<String, Object> shown, Effect.Request request) {
    if (request.action().equals(RunScript.NAME)) {
      return (request.host() + ":" + request.site()).equals(shown.get(RunScript.PLACE))
          && Hosts.identity(request.site()).equals(shown.get(RunScript.IDENTITY));
    }
    String version = String.valueOf(scene.targets.version);
    return shown.getOrDefault("version", version).toString().equals(version)
        && (request.site() == 0
            || String.valueOf(shown.get(DeclaredAction.IMPLEMENTATION))
                .endsWith(SimulatedHandlers.settings(request.site()).digest().orElseThrow()));
  }

  /**
   * The lists of the generated loops are constant, so the gate around one could have seen that it
   * is too long.
   */
  void held(StepId step, HeldStep held) {
    if (held.whyText().argumentOf("loop.too-many-items", 0).isPresent()) {
      Optional<String> gate = scene.plan.written(step).gated().map(it -> it.step().name());
      Invariant.APPROVED.require(
          scene.statements.approvals.stream()
              .noneMatch(
                  it -> gate.equals(Optional.of(new StepId(it.run(), it.request().gate()).name()))),
          "approvers were not told that a loop cannot run",
          step);
    }
  }
}
