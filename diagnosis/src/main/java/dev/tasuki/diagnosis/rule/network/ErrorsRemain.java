package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorKind;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Judges the errors of a workload that no other rule explains. A change is blamed only if errors
 * point at the workload that it belongs to, and if it could have that effect.
 */
public final class ErrorsRemain {
  /** What decides where and how a program calls others. */
  private static final String WIRING =
      "\\.(env|command|args|volumeMounts)|^(volumes|dns|hostAliases|serviceAccount)";

  private static final String BUT_METADATA = "^(?!labels|annotations)";

  private ErrorsRemain() {}

  /**
   * The suspect behind them.
   *
   * @param outgoing its calls that fail for no known reason
   * @param own its errors that name no address
   * @param incoming the calls to it that fail for no known reason
   */
  public static Optional<Suspect> check(
      Situation situation,
      Workload workload,
      List<Call> outgoing,
      List<ErrorLine> own,
      List<Call> incoming) {
    ErrorEvidence evidence = new ErrorEvidence(situation, outgoing, own, incoming);
    List<ErrorLine> errors = evidence.errors();
    if (errors.isEmpty() && incoming.isEmpty()) {
      return Optional.empty();
    }
    Text shown =
        errors.isEmpty()
            ? Phrases.logs(incoming.getFirst())
            : Phrases.logs(workload, errors.getLast());
    boolean several = own.size() >= ErrorEvidence.TELLING;
    boolean pointedAt = several || evidence.callersFailSince(Instant.EPOCH);
    return changed(situation, workload, evidence)
        .map(suspect -> suspect.because(shown))
        .or(
            () ->
                own.stream()
                    .filter(
                        error ->
                            error.kind() == ErrorKind.CREDENTIALS
                                && incoming.isEmpty()
                                && situation.depth(workload) == 0
                                && several
                                && !PodSetting.sources(workload).isEmpty()
                                && ConfigEdit.of(situation, workload)
                                    .anyMatch(
                                        edit ->
                                            edit.source().is("Secret")
                                                && situation.recent(edit.at())))
                    .findFirst()
                    .map(_ -> CredentialsRejected.suspect(situation, workload, List.of(), shown)))
        .or(
            () ->
                outgoing.stream()
                    .filter(
                        call -> call.errors().size() > 1 || !situation.failing(workload).isEmpty())
                    .findFirst()
                    .map(call -> dependency(workload, call)))
        .or(
            () ->
                Optional.of(workload)
                    .filter(_ -> pointedAt && !own.isEmpty())
                    .map(
                        _ ->
                            new Suspect(
                                    CauseKind.ERRORS,
                                    workload.resource(),
                                    Text.of("diagnosis.errors", workload))
                                .in(workload)
                                .because(shown)
                                .because(unproved(situation, workload))
                                .advise(Text.of("diagnosis.errors-advice"))));
  }

  /** Names a recent change that nothing ties to the errors; empty if there is none. */
  private static Text unproved(Situation situation, Workload workload) {
    return WorkloadRelease.of(situation.cluster(), workload)
        .filter(one -> situation.recent(one.at()) && !one.touching(BUT_METADATA).isEmpty())
        .map(
            one ->
                Text.of(
                    "diagnosis.release-changed",
                    one.revision(),
                    workload,
                    situation.age(one.at()),
                    Text.join(
                        "; ",
                        ShortList.ofTexts(
                            one.touching(BUT_METADATA).stream().map(Difference::text).toList(),
                            4))))
        .or(
            () ->
                ConfigEdit.of(situation, workload)
                    .filter(one -> situation.recent(one.at()))
                    .findFirst()
                    .map(one -> Phrases.changed(situation, one.change())))
        .map(change -> Text.join(" ", change, Text.of("diagnosis.change-unproved")))
        .orElse(Text.EMPTY);
  }

  /** The fields of a release that the evidence points at; absent if it points at none. */
  private static Optional<String> suspected(WorkloadRelease release, ErrorEvidence evidence) {
    boolean itself = evidence.callersFailSince(release.at()) || evidence.onlyIn(release);
    return Optional.of(itself ? BUT_METADATA : WIRING)
        .filter(fields -> !release.touching(fields).isEmpty())
        .filter(
            _ ->
                itself
                    || evidence.cannotReachSince(release.at())
                    || evidence.names(release.differences()));
  }

  /** The later of its release and an edit of its configuration, if the evidence points at it. */
  private static Optional<Suspect> changed(
      Situation situation, Workload workload, ErrorEvidence evidence) {
    List<ErrorLine> errors = evidence.errors();
    Optional<WorkloadRelease> release =
        WorkloadRelease.of(situation.cluster(), workload)
            .filter(
                one ->
                    situation.recent(one.at())
                        && suspected(one, evidence).isPresent()
                        && errors.stream().allMatch(error -> one.pods().contains(error.pod())));
    Instant released = release.map(WorkloadRelease::at).orElse(Instant.EPOCH);
    Optional<ConfigEdit> edit =
        ConfigEdit.of(situation, workload)
            .filter(
                one ->
                    situation.recent(one.at())
                        && one.at().isAfter(released)
                        && (evidence.callersFailSince(one.at())
                            || evidence.cannotReachSince(one.at())
                            || evidence.names(Writes.drift(one.source())))
                        && errors.stream().noneMatch(error -> error.at().isBefore(one.at())))
            .findFirst();
    if (edit.isPresent() && edit.get().stale().size() < workload.live().size()) {
      return edit.map(
          one -> one.suspect(Text.of("diagnosis.errors-since-edit", workload, one.source())));
    }
    return edit.filter(_ -> !errors.isEmpty())
        .map(ConfigEdit::staleSuspect)
        .or(
            () ->
                release.map(
                    one ->
                        new Suspect(
                                CauseKind.RELEASE,
                                workload.resource(),
                                Text.of("diagnosis.errors-since-release", workload))
                            .in(workload)
                            .blame(
                                situation, workload, one, suspected(one, evidence).orElseThrow())));
  }

  private static Suspect dependency(Workload caller, Call call) {
    return new Suspect(
            CauseKind.DEPENDENCY,
            call.service().orElse(caller.resource()),
            call.service().isPresent()
                ? Text.of("diagnosis.dependency", caller, call.address())
                : Text.of("diagnosis.dependency-outside", caller, call.address()))
        .in(caller)
        .because(Phrases.logs(call))
        .because(
            call.setting()
                .map(setting -> Text.of("diagnosis.origin", setting.text()))
                .orElse(Text.EMPTY))
        .advise(Text.of("diagnosis.dependency-advice", call.address()));
  }
}
