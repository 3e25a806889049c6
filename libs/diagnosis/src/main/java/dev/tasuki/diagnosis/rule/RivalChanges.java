package dev.tasuki.diagnosis.rule;

import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds what else may have brought the errors of a release's pods. New pods are the first to read
 * an edited Secret and to log in anew, so a harmless release often reveals another change, which a
 * rollback would not undo.
 */
public record RivalChanges(
    Situation situation, Workload workload, WorkloadRelease release, List<ErrorLine> errors) {
  /** A tool writes the objects of one release within this time. */
  private static final Duration TOGETHER = Duration.ofSeconds(10);

  /** Changes of a dependency count from so long before the release. */
  private static final Duration NEAR = Duration.ofMinutes(10);

  /** An edit that the earlier revision is not known to have run with. */
  public Optional<ConfigEdit> edit() {
    if (pointAtTheRelease()) {
      return Optional.empty();
    }
    return ConfigEdit.of(situation, workload)
        .filter(edit -> !ranWith(edit) && !release.pods().stream().allMatch(edit::predates))
        .filter(edit -> pointAt(edit) || (situation.recent(edit.at()) && changedAValue(edit)))
        .min(Comparator.comparing(edit -> !pointAt(edit)));
  }

  /** Blames an edit, and names the release beside it. */
  public Suspect blame(ConfigEdit edit, Text summary) {
    Suspect suspect =
        edit.suspect(summary)
            .because(Phrases.released(situation, workload, release, TemplateFields.ANY));
    return pointAt(edit)
        ? suspect.because(Text.of("diagnosis.release-reveals", edit.source()))
        : suspect.rivalled(Text.of("diagnosis.edit-or-release", edit.source(), workload));
  }

  /** Withdraws the rollback if something that the workload calls has changed too. */
  public Suspect withDependencies(Suspect blamed) {
    if (pointAtTheRelease()) {
      return blamed;
    }
    Instant began =
        errors.stream()
            .map(ErrorLine::since)
            .min(Comparator.naturalOrder())
            .orElse(situation.now());
    return situation.callees(workload).stream()
        .flatMap(backend -> RecentChange.of(situation, backend))
        .filter(
            change -> change.at().isAfter(release.at().minus(NEAR)) && change.at().isBefore(began))
        .findFirst()
        .map(change -> blamed.because(change.text()).rivalled(Text.of("diagnosis.several-changes")))
        .orElse(blamed);
  }

  private boolean pointAtTheRelease() {
    return ErrorLine.name(errors, release.differences())
        || (release.touches(TemplateFields.IMAGE)
            && errors.stream()
                .anyMatch(error -> error.namesACause() && error.isFaultOf(AtFault.PROGRAM)));
  }

  private boolean pointAt(ConfigEdit edit) {
    return edit.source().is("Secret")
        ? errors.stream().anyMatch(error -> error.kind() == ErrorKind.CREDENTIALS)
        : ErrorLine.name(errors, edit.differences());
  }

  private boolean ranWith(ConfigEdit edit) {
    return !edit.at().isAfter(release.previous().resource().created())
        || release.previous().pods().stream().anyMatch(pod -> pod.ready() && !edit.predates(pod));
  }

  /** A chart writes its version into the labels of all its objects, which looks like an edit. */
  private boolean changedAValue(ConfigEdit edit) {
    boolean withTheRelease =
        Duration.between(edit.at(), release.at()).abs().compareTo(TOGETHER) <= 0;
    boolean byATool =
        edit.source().json().has(ApiObject.MANAGED_BY)
            || edit.change().field().contains("metadata.labels");
    return !edit.change().field().isEmpty() && !(withTheRelease && byATool);
  }
}
