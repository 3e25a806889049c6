package dev.tasuki.diagnosis.rule.errors;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges the errors of a workload that no fault of an object explains. What this leaves is a lead.
 */
public final class ErrorsRemain {
  private ErrorsRemain() {}

  public static Optional<Suspect> check(ErrorEvidence evidence) {
    Situation situation = evidence.situation();
    Workload workload = evidence.workload();
    Optional<ErrorLine> known = TableErrors.mostTelling(situation, workload, evidence.own());
    Optional<Suspect> change = new ChangeAtFault(situation, workload, evidence).find();
    if (change.isPresent()
        && known.filter(error -> TableErrors.isAnothersFault(workload, error)).isEmpty()) {
      known
          .flatMap(ErrorLine::known)
          .ifPresent(row -> change.get().known(row).because(row.meaning()));
      return change;
    }
    Optional<Suspect> explained =
        known.flatMap(
            error -> new TableErrors(situation, workload, error, Optional.empty()).suspect());
    if (explained.filter(suspect -> !suspect.isVague()).isPresent()) {
      return explained;
    }
    return rejectedLogin(evidence)
        .or(() -> outsideDependency(evidence))
        .or(() -> explained)
        .or(() -> unnamedDependency(evidence));
  }

  /**
   * Applies if an unnamed server rejects the workload's login, and either the error is new or the
   * workload's Secret was edited.
   */
  private static Optional<Suspect> rejectedLogin(ErrorEvidence evidence) {
    Situation situation = evidence.situation();
    List<ErrorLine> rejections =
        evidence.own().stream().filter(error -> error.kind() == ErrorKind.CREDENTIALS).toList();
    boolean edited =
        ConfigEdit.of(situation, evidence.workload())
            .anyMatch(edit -> edit.source().is("Secret") && situation.recent(edit.at()));
    boolean began =
        rejections.stream()
            .anyMatch(error -> error.event().surged() && error.event().level() == LogLevel.ERROR);
    // A server logs the logins that it rejects in the same words.
    boolean isAClient = situation.services().of(evidence.workload()).isEmpty();
    boolean lasts =
        rejections.stream()
            .anyMatch(
                error -> error.event().level() != LogLevel.WARNING && error.lasts(situation.now()));
    if (!(edited || ((began || lasts) && isAClient))
        || !evidence.incoming().isEmpty()
        || situation.depth(evidence.workload()) != 0
        || ErrorLine.count(rejections) < ErrorLine.TELLING) {
      return Optional.empty();
    }
    Text summary = Text.of("diagnosis.rejected-unnamed", evidence.workload());
    return Optional.of(
        CredentialsRejected.suspect(situation, evidence.workload(), List.of(), summary)
            .because(evidence.workload(), rejections.getLast()));
  }

  /**
   * It cannot reach something that its log does not name, and it is not known to call anything in
   * the cluster.
   */
  private static Optional<Suspect> unnamedDependency(ErrorEvidence evidence) {
    Situation situation = evidence.situation();
    Workload workload = evidence.workload();
    List<ErrorLine> unanswered =
        evidence.own().stream()
            .filter(error -> error.kind().unanswered() && error.event().surged())
            .filter(error -> !error.isOfOwnServer(workload))
            .toList();
    boolean callsInside =
        situation.calls(workload).stream().anyMatch(call -> !situation.backends(call).isEmpty());
    if (callsInside
        || !situation.traffic().fails()
        || ErrorLine.count(unanswered) < ErrorLine.TELLING) {
      return Optional.empty();
    }
    List<String> places =
        Stream.concat(
                situation.calls(workload).stream().map(call -> call.address().toString()),
                PodSetting.environment(workload).stream().filter(id -> id.startsWith("Secret/")))
            .toList();
    ErrorLine error = ErrorLine.mostTelling(unanswered).orElseThrow();
    Text where =
        places.isEmpty() ? Text.EMPTY : Text.of("diagnosis.unnamed-places", Phrases.some(places));
    return Optional.of(
        unreached(workload.resource(), error, Text.of("diagnosis.unnamed", workload))
            .in(workload)
            .because(workload, error)
            .because(where)
            .advise(Text.of("diagnosis.unnamed-advice")));
  }

  private static Optional<Suspect> outsideDependency(ErrorEvidence evidence) {
    boolean podsFail = !evidence.situation().failing(evidence.workload()).isEmpty();
    for (Call call : evidence.outgoing()) {
      if (isOutside(evidence.situation(), call)
          && (podsFail || ErrorLine.count(call.errors()) > 1)) {
        return Optional.of(dependency(evidence.workload(), call));
      }
    }
    return Optional.empty();
  }

  /** Whether no workload in the snapshot serves the call, or its host name does not resolve. */
  private static boolean isOutside(Situation situation, Call call) {
    return !situation.isAmongMembers(call)
        && (call.failsWith(ErrorKind.NAME)
            || (situation.backends(call).isEmpty() && !call.address().isLocal()));
  }

  private static Suspect dependency(Workload caller, Call call) {
    ErrorLine error =
        call.errors().stream()
            .filter(one -> one.kind() == ErrorKind.NAME)
            .findFirst()
            .or(() -> ErrorLine.mostTelling(call.errors()))
            .orElseThrow();
    Text summary =
        switch (error.kind()) {
          case NAME -> Text.of("diagnosis.outside-name", call.address(), caller);
          case REFUSED -> Text.of("diagnosis.outside-refused", call.address(), caller);
          case TIMEOUT -> Text.of("diagnosis.outside-timeout", call.address(), caller);
          case CREDENTIALS, FORBIDDEN ->
              Text.of("diagnosis.outside-denies", call.address(), caller);
          case TLS, ANSWER, OTHER -> Text.of("diagnosis.outside-fails", call.address(), caller);
        };
    return unreached(call.service().orElse(caller.resource()), error, summary)
        .in(caller)
        .restsOn(call.errors())
        .because(Phrases.logs(call))
        .because(
            call.setting()
                .map(setting -> Text.of("diagnosis.origin", setting.text()))
                .orElse(Text.EMPTY))
        .advise(Text.of("diagnosis.dependency-advice", call.address()));
  }

  private static Suspect unreached(ApiObject object, ErrorLine error, Text summary) {
    String how = error.kind().name().toLowerCase(Locale.ROOT);
    return new Suspect(CauseKind.DEPENDENCY, object, summary).vague().reason(how);
  }
}
