package dev.tasuki.diagnosis.rule.errors;

import static dev.tasuki.diagnosis.change.TemplateFields.SPEC;
import static dev.tasuki.diagnosis.change.TemplateFields.WIRING;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.RivalChanges;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Optional;

/**
 * Blames the latest release or edit of a workload, if its errors point at it and it could have that
 * effect.
 */
record ChangeAtFault(ErrorEvidence evidence) {
  Optional<Suspect> find() {
    Workload workload = evidence.workload();
    Optional<WorkloadRelease> release =
        WorkloadRelease.of(evidence.situation().cluster(), workload)
            .filter(one -> suspectedFields(one).isPresent());
    Instant released = release.map(WorkloadRelease::at).orElse(Instant.EPOCH);
    Optional<ConfigEdit> edit =
        ConfigEdit.of(evidence.situation(), workload)
            .filter(one -> one.at().isAfter(released) && isSuspected(one))
            .findFirst();
    if (edit.isPresent() && edit.get().stale().size() < workload.live().size()) {
      return Optional.of(
          edit.get()
              .suspect(Text.of("diagnosis.errors-since-edit", workload, edit.get().source())));
    }
    if (edit.isPresent()
        && !evidence.errors().isEmpty()
        && evidence.errors().stream().noneMatch(error -> error.isFaultOf(AtFault.PROGRAM))) {
      return Optional.of(edit.get().staleSuspect());
    }
    return release.map(this::blame);
  }

  private Suspect blame(WorkloadRelease release) {
    Workload workload = evidence.workload();
    RivalChanges rivals =
        new RivalChanges(evidence.situation(), workload, release, evidence.errors());
    Optional<ConfigEdit> edit = rivals.edit();
    if (edit.isPresent()) {
      return rivals.blame(
          edit.get(), Text.of("diagnosis.errors-since-edit", workload, edit.get().source()));
    }
    Suspect suspect =
        new Suspect(
                CauseKind.RELEASE,
                workload.resource(),
                Text.of("diagnosis.errors-since-release", workload))
            .in(workload)
            .blame(evidence.situation(), workload, release, suspectedFields(release).orElseThrow());
    return evidence.isOnlyIn(release) ? suspect : rivals.withDependencies(suspect);
  }

  /** The fields of a release that the evidence points at; absent if it points at none. */
  private Optional<TemplateFields> suspectedFields(WorkloadRelease release) {
    if (!evidence.situation().recent(release.at())
        || !evidence.errors().stream().allMatch(error -> release.pods().contains(error.pod()))) {
      return Optional.empty();
    }
    if (evidence.isRejected() && !CredentialsRejected.mayFollowFrom(release)) {
      return Optional.empty();
    }
    if (release.touches(SPEC)
        && (evidence.failsItselfSince(release.at()) || evidence.isOnlyIn(release))) {
      return Optional.of(SPEC);
    }
    if (release.touches(WIRING)
        && (evidence.cannotReachSince(release.at()) || evidence.names(release.differences()))) {
      return Optional.of(WIRING);
    }
    return Optional.empty();
  }

  private boolean isSuspected(ConfigEdit edit) {
    Instant at = edit.at();
    boolean olderErrors =
        !evidence.errors().isEmpty()
            && ErrorLine.mostTelling(evidence.errors()).orElseThrow().since().isBefore(at);
    if (!evidence.situation().recent(at) || olderErrors) {
      return false;
    }
    return evidence.failsItselfSince(at)
        || evidence.cannotReachSince(at)
        || evidence.names(Writes.drift(edit.source()));
  }
}
