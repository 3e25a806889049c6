package dev.tasuki.diagnosis.rule.errors;

import static dev.tasuki.diagnosis.change.TemplateFields.SPEC;
import static dev.tasuki.diagnosis.change.TemplateFields.WIRING;

import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.RecentChange;
import dev.tasuki.diagnosis.rule.RivalChanges;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.Verdict;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Blames the latest release or edit of a workload, if it could have brought its errors. */
record ChangeAtFault(Situation situation, Workload workload, ErrorEvidence evidence) {
  Optional<Suspect> find() {
    Optional<Suspect> release =
        situation.recentRelease(workload, SPEC).flatMap(this::blame).filter(this::stands);
    Instant released = release.flatMap(Suspect::change).map(RecentChange::at).orElse(Instant.EPOCH);
    return ConfigEdit.of(situation, workload)
        .filter(edit -> edit.at().isAfter(released) && isSuspected(edit))
        .flatMap(edit -> blame(edit).map(evidence::support).stream())
        .filter(this::stands)
        .findFirst()
        .or(() -> release);
  }

  private boolean stands(Suspect suspect) {
    return Verdict.stands(situation, suspect);
  }

  /** The edit itself, or the pods that fail without it: the workload's own, or its caller's. */
  private Optional<Suspect> blame(ConfigEdit edit) {
    List<ErrorLine> errors = evidence.errors();
    if (edit.pods().isEmpty()) {
      return Optional.of(edit.staleSuspect())
          .filter(_ -> !errors.isEmpty())
          .filter(_ -> errors.stream().noneMatch(error -> error.isFaultOf(AtFault.PROGRAM)));
    }
    return evidence.incoming().stream()
        .filter(_ -> errors.isEmpty() && situation.traffic().failing(workload).isEmpty())
        .flatMap(call -> call.caller().stream().flatMap(one -> ConfigEdit.of(situation, one)))
        .filter(other -> other.source().equals(edit.source()) && other.pods().isEmpty())
        .map(ConfigEdit::staleSuspect)
        .findFirst()
        .or(() -> Optional.of(edit.suspect(summary(edit))));
  }

  private Text summary(ConfigEdit edit) {
    return Text.of("diagnosis.errors-since-edit", workload, edit.source());
  }

  private Optional<Suspect> blame(WorkloadRelease release) {
    Optional<TemplateFields> fields = suspectedFields(release);
    if (fields.isEmpty()) {
      return Optional.empty();
    }
    RivalChanges rivals = new RivalChanges(situation, workload, release, evidence.errors());
    Optional<ConfigEdit> edit = rivals.edit();
    if (edit.isPresent()) {
      return Optional.of(evidence.support(rivals.blame(edit.get(), summary(edit.get()))));
    }
    Suspect suspect =
        new RecentChange.Released(situation, workload, release, fields.get())
            .suspect(Text.of("diagnosis.errors-since-release", workload));
    return Optional.of(
        evidence.support(evidence.isOnlyIn(release) ? suspect : rivals.withDependencies(suspect)));
  }

  /** The fields of a release that could have that effect; absent if none could. */
  private Optional<TemplateFields> suspectedFields(WorkloadRelease release) {
    if (evidence.isRejected() && !CredentialsRejected.mayFollowFrom(release)) {
      return Optional.empty();
    }
    if (evidence.failsItself(release.at()) || evidence.isOnlyIn(release)) {
      return Optional.of(SPEC);
    }
    return Optional.of(WIRING).filter(release::touches).filter(_ -> mayBeOf(release.differences()));
  }

  private boolean isSuspected(ConfigEdit edit) {
    return situation.recent(edit.at())
        && (evidence.failsItself(edit.at()) || mayBeOf(edit.differences()));
  }

  private boolean mayBeOf(List<Difference> settings) {
    return evidence.cannotReach() || ErrorLine.name(evidence.errors(), settings);
  }
}
