package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.Proven;
import dev.tasuki.activities.trust.Caller;
import dev.tasuki.activities.trust.Credentials;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Believes everything unless a test says otherwise, and records what it was asked. */
final class RecordingCredentials implements Credentials {
  final List<String> asked = new ArrayList<>();
  boolean refusing;
  boolean aside;
  List<String> approvers = List.of();
  boolean mayChangeTarget = true;

  @Override
  public Proven checkRun(ActionCall call, Caller caller) {
    asked.add("run " + call.step());
    refuse();
    return new Proven(false, "ichiro");
  }

  @Override
  public Proven checkChange(ActionCall call, ContractFacts facts, Caller caller) {
    asked.add("change by " + facts.action());
    refuse();
    return new Proven(
        aside, "ichiro", approvers, Optional.empty(), Optional.empty(), Optional.empty());
  }

  @Override
  public void checkTarget(ActionCall call, TargetKind kind, boolean changes, Caller caller) {
    if (changes && !mayChangeTarget) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, "set by the test");
    }
  }

  private void refuse() {
    if (refusing) {
      throw new RunbookException(RunbookError.RUN_UNPROVEN, "set by the test");
    }
  }
}
