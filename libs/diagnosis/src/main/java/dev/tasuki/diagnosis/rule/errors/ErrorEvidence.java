package dev.tasuki.diagnosis.rule.errors;

import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.path.Traffic;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The errors of a workload and of its callers that no fault of an object explains, and what kind of
 * change could have brought them.
 *
 * @param outgoing its calls that fail for no known reason
 * @param own its errors that name no address
 * @param incoming the calls to it that fail for no known reason
 */
public record ErrorEvidence(
    Situation situation,
    Workload workload,
    List<Call> outgoing,
    List<ErrorLine> own,
    List<Call> incoming) {
  private static final Pattern OF_A_CLIENT = Pattern.compile("(?i)reset|\\bclient\\b");

  List<ErrorLine> errors() {
    return Stream.concat(own.stream(), outgoing.stream().flatMap(call -> call.errors().stream()))
        .toList();
  }

  /** Lets a suspect rest on all these errors, and quotes the most telling one. */
  Suspect support(Suspect suspect) {
    incoming.forEach(call -> suspect.restsOn(call.errors()));
    return suspect
        .restsOn(errors())
        .because(
            ErrorLine.mostTelling(errors())
                .map(error -> Phrases.logsWithReason(situation, workload, error))
                .or(() -> incoming.stream().findFirst().map(Phrases::logs))
                .orElse(Text.EMPTY));
  }

  /** The workload itself fails, and not a call of it. */
  boolean failsItself(Instant change) {
    boolean callersFail =
        incoming.stream()
            .anyMatch(call ->
                call.failsWith(ErrorKind.ANSWER)
                    || ErrorLine.count(call.errors()) >= ErrorLine.TELLING);
    // A pod that had been quiet began to log errors, or requests that had succeeded began to fail.
    boolean withHarm = situation.traffic().onset().isPresent();
    List<ErrorLine> fresh =
        own.stream()
            .filter(error -> !error.since().isBefore(change))
            .filter(error ->
                withHarm || (error.event().surged() && error.pod().readySince().isBefore(change)))
            .toList();
    return outgoing.isEmpty()
        && (callersFail
            || ErrorLine.count(fresh) >= ErrorLine.TELLING
            || failsRequests()
            || doesNothingButFail());
  }

  /** Its own access log has failures, and nothing that it calls has any. */
  private boolean failsRequests() {
    Traffic traffic = situation.traffic();
    return traffic.failing(workload).stream().anyMatch(traffic::showOnset)
        && (own.stream().anyMatch(ErrorLine::namesACause)
            || situation.callees(workload).stream()
                .allMatch(one -> traffic.failing(one).isEmpty()));
  }

  private boolean doesNothingButFail() {
    return situation.callers(workload).isEmpty()
        && own.stream().anyMatch(error -> error.isAllThatItDoes(situation));
  }

  /** It fails to reach something in the cluster, or something unnamed. */
  boolean cannotReach() {
    List<ErrorLine> unnamed =
        own.stream()
            .filter(error -> error.kind() != ErrorKind.OTHER && error.kind() != ErrorKind.ANSWER)
            .filter(error -> !mayBeAboutAClient(error))
            .toList();
    return ErrorLine.count(unnamed) >= ErrorLine.TELLING
        || unnamed.stream().anyMatch(error -> error.kind() == ErrorKind.NAME)
        || outgoing.stream().anyMatch(ErrorEvidence::isInside)
        || outgoing.stream()
            .flatMap(call -> call.errors().stream())
            .anyMatch(one -> !one.pod().ready());
  }

  /** Every server logs clients that have a wrong password, are slow or hang up. */
  private boolean mayBeAboutAClient(ErrorLine error) {
    boolean harmIsSeen =
        situation.traffic().fails()
            || !incoming.isEmpty()
            || !situation.failing(workload).isEmpty();
    return !harmIsSeen
        && !situation.services().of(workload).isEmpty()
        && (!error.kind().unanswered() || OF_A_CLIENT.matcher(error.text()).find());
  }

  private static boolean isInside(Call call) {
    return call.service().isPresent()
        || call.address().maybeInCluster()
        || call.address().isLocal()
        || call.address().isIp();
  }

  /** Pods of the earlier revision still serve, and their logs were read and have no such error. */
  boolean isOnlyIn(WorkloadRelease release) {
    return ErrorLine.count(own) >= ErrorLine.TELLING
        && outgoing.isEmpty()
        && release.previous().pods().stream()
            .filter(pod -> pod.live() && pod.ready())
            .anyMatch(pod ->
                own.stream().noneMatch(one -> one.isIn(situation.cluster(), pod).orElse(true)));
  }

  /** It mostly logs that its login is rejected, and none of its own clients fails for that. */
  boolean isRejected() {
    return incoming.stream().noneMatch(call -> call.failsWith(ErrorKind.CREDENTIALS))
        && ErrorLine.mostTelling(errors())
            .filter(error -> error.kind() == ErrorKind.CREDENTIALS)
            .isPresent();
  }
}
