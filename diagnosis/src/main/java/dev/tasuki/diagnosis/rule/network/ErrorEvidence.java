package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorKind;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.Cluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What ties a workload's errors to a change of it, other than time. Most programs always log some
 * errors, and the logs of the pods that a release replaced are gone.
 *
 * @param outgoing its calls that fail for no known reason
 * @param own its errors that name no address
 * @param incoming the calls to it that fail for no known reason
 */
record ErrorEvidence(
    Situation situation, List<Call> outgoing, List<ErrorLine> own, List<Call> incoming) {
  /** Fewer may be chance. */
  static final int TELLING = 3;

  /** Errors of a pod's first moments say nothing about what is usual. */
  private static final Duration STARTING = Duration.ofMinutes(1);

  List<ErrorLine> errors() {
    return Stream.concat(own.stream(), outgoing.stream().flatMap(call -> call.errors().stream()))
        .toList();
  }

  /** Its callers fail, and did not fail in that way before the change. */
  boolean callersFailSince(Instant change) {
    return outgoing.isEmpty()
        && incoming.stream()
            .filter(call -> call.failsWith(ErrorKind.ANSWER) || call.errors().size() >= TELLING)
            .anyMatch(call -> call.errors().stream().anyMatch(error -> !usual(error, change)));
  }

  /** It fails to reach something in the cluster, or something unnamed, and did not before. */
  boolean cannotReachSince(Instant change) {
    List<ErrorLine> unnamed =
        own.stream()
            .filter(error -> error.kind() != ErrorKind.OTHER && error.kind() != ErrorKind.ANSWER)
            .filter(error -> !usual(error, change))
            .toList();
    return unnamed.size() >= TELLING
        || unnamed.stream().anyMatch(error -> error.kind() == ErrorKind.NAME)
        || outgoing.stream()
            .flatMap(
                call ->
                    call.errors().stream().filter(error -> inside(call) || !error.pod().ready()))
            .anyMatch(error -> !usual(error, change));
  }

  private static boolean inside(Call call) {
    return call.service().isPresent()
        || call.address().maybeInCluster()
        || call.address().isLocal()
        || call.address().isIp();
  }

  /** An error names a variable or key that was changed, or its new value. */
  boolean names(List<Difference> differences) {
    return differences.stream()
        .filter(one -> one.path().matches("data\\..*|.*\\.env\\.[^.]*"))
        .flatMap(one -> Stream.of(one.path().replaceFirst("^data\\.|.*\\.env\\.", ""), one.after()))
        // A plain word or a small number stands in many lines.
        .filter(word -> word.length() > 3 && !word.matches("(?i)[a-z]+|[0-9.]+"))
        .map(word -> Pattern.compile("(?<!\\w)" + Pattern.quote(word) + "(?!\\w)"))
        .anyMatch(word -> errors().stream().anyMatch(error -> word.matcher(error.text()).find()));
  }

  /** Pods of the earlier revision still serve, and their logs were read and have no error. */
  boolean onlyIn(WorkloadRelease release) {
    Cluster cluster = situation.cluster();
    return own.size() >= TELLING
        && outgoing.isEmpty()
        && release.previous().pods().stream()
            .filter(pod -> pod.live() && pod.ready())
            .anyMatch(
                pod ->
                    pod.containers().stream()
                        .filter(one -> one.name().equals(own.getLast().container()))
                        .anyMatch(
                            one ->
                                cluster.snapshot().logs().containsKey(pod.log(one, false).key())
                                    && cluster.log(pod, one, false).stream()
                                        .allMatch(line -> ErrorKind.of(line.text()).isEmpty())));
  }

  /** Its container logged the same, but for numbers, several times before the change. */
  private boolean usual(ErrorLine error, Instant change) {
    Instant settled = error.pod().readySince().plus(STARTING);
    String shape = shape(error.text());
    return error.pod().containers().stream()
            .filter(one -> one.name().equals(error.container()))
            .flatMap(one -> situation.cluster().log(error.pod(), one, false).stream())
            .filter(line -> line.at().isAfter(settled) && line.at().isBefore(change))
            .filter(line -> shape(line.text()).equals(shape))
            .count()
        >= TELLING;
  }

  private static String shape(String line) {
    return line.replaceAll("[0-9a-f]*[0-9][0-9a-f]*", "0");
  }
}
