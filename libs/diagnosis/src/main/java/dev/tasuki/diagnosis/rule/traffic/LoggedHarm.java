package dev.tasuki.diagnosis.rule.traffic;

import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Something that the logs show to be wrong, and what they say of its cause.
 *
 * @param harm what users suffer; empty if that is too little to count
 */
public record LoggedHarm(Text harm, Suspect suspect) {
  /** The reason of a cause that is named only because its workload was asked about. */
  public static final String ISOLATED = "isolated";

  /** The most specific first. Among those of one rule, what is called comes before its caller. */
  public static List<LoggedHarm> in(Situation situation) {
    List<WorkloadLogs> logs =
        situation.path().stream()
            .filter(
                one -> !one.isJob() && (situation.depth(one) == 0 || situation.traffic().fails()))
            .map(one -> new WorkloadLogs(situation, one))
            .sorted(Comparator.comparingInt(WorkloadLogs::reach))
            .toList();
    Stream<Function<WorkloadLogs, Optional<LoggedHarm>>> rules =
        Stream.of(
            LimitsMet::rateLimit,
            ManyFailures::check,
            SlowRequests::check,
            LimitsMet::timeLimit,
            ManyFailures::isolated);
    return Stream.concat(
            Misrouted.check(situation).stream(),
            rules.flatMap(rule -> logs.stream().flatMap(one -> rule.apply(one).stream())))
        .toList();
  }
}
