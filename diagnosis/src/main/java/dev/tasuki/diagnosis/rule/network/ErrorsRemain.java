package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorKind;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges the errors of a workload that no other rule explains. A change is blamed only if errors
 * point at the workload that it belongs to, and if it could have that effect.
 */
public final class ErrorsRemain {
  /** What decides where and how a program calls others. */
  private static final String WIRING =
      "\\.(env|command|args|volumeMounts)|^(volumes|dns|hostAliases|serviceAccount)";

  /** Fewer may be the ordinary errors of any program. */
  private static final int TELLING = 3;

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
    List<ErrorLine> errors =
        Stream.concat(own.stream(), outgoing.stream().flatMap(call -> call.errors().stream()))
            .toList();
    if (errors.isEmpty() && incoming.isEmpty()) {
      return Optional.empty();
    }
    Text shown =
        errors.isEmpty()
            ? Phrases.logs(incoming.getFirst())
            : Phrases.logs(workload, errors.getLast());
    boolean pointedAt =
        incoming.stream()
                .anyMatch(
                    call -> call.failsWith(ErrorKind.ANSWER) || call.errors().size() >= TELLING)
            || own.size() >= TELLING;
    return changed(situation, workload, errors, pointedAt && outgoing.isEmpty())
        .map(suspect -> suspect.because(shown))
        .or(
            () ->
                own.stream()
                    .filter(
                        error ->
                            error.kind() == ErrorKind.CREDENTIALS
                                && incoming.isEmpty()
                                && situation.depth(workload) == 0
                                && own.size() >= TELLING
                                && !PodSetting.sources(workload).isEmpty()
                                && ConfigEdit.of(situation, workload).findAny().isPresent())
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
                                .advise(Text.of("diagnosis.errors-advice"))));
  }

  /** The later of its release and an edit of its configuration, if the errors came after it. */
  private static Optional<Suspect> changed(
      Situation situation, Workload workload, List<ErrorLine> errors, boolean itself) {
    String fields = itself ? "^(?!labels|annotations)" : WIRING;
    Optional<WorkloadRelease> release =
        WorkloadRelease.of(situation.cluster(), workload)
            .filter(
                one ->
                    situation.recent(one.at())
                        && !one.touching(fields).isEmpty()
                        && (itself || !errors.isEmpty())
                        && errors.stream().allMatch(error -> one.pods().contains(error.pod())));
    Instant released = release.map(WorkloadRelease::at).orElse(Instant.EPOCH);
    Optional<ConfigEdit> edit =
        ConfigEdit.of(situation, workload)
            .filter(
                one ->
                    situation.recent(one.at())
                        && one.at().isAfter(released)
                        && (itself || !errors.isEmpty())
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
                            .blame(situation, workload, one, fields)));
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
