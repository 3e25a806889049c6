package dev.tasuki.diagnosis.rule.workload;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A CronJob starts no Jobs, and its controller says why. */
public final class CronJobStalls implements ClusterRule {
  private static final Duration FRESH = Duration.ofHours(1);
  private static final List<String> REASONS =
      List.of(
          "FailedNeedsStart",
          "TooManyMissedTimes",
          "MissSchedule",
          "FailedCreate",
          "InvalidSchedule",
          "UnparseableSchedule",
          "UnknownTimeZone");

  @Override
  public Stream<Suspect> check(Situation situation) {
    return situation
        .cluster()
        .all("CronJob", situation.namespace())
        .filter(one -> situation.isOfWholeNamespace() || situation.names(one))
        .filter(one -> !one.at("/spec/suspend").asBoolean())
        .flatMap(one -> check(situation, one).stream());
  }

  private static Optional<Suspect> check(Situation situation, ApiObject cronJob) {
    Optional<ApiEvent> warning =
        situation
            .cluster()
            .events(cronJob)
            .filter(event ->
                REASONS.stream().anyMatch(event::is) && situation.within(FRESH, event.at()))
            .findFirst();
    Instant scheduled = ApiFields.time(cronJob.at("/status/lastScheduleTime"));
    Instant started =
        ApiFields.latest(
            Stream.concat(
                Stream.of(scheduled),
                situation.cluster().ownedBy(cronJob, "Job").map(ApiObject::created)));
    if (warning.isEmpty() || !started.isBefore(warning.get().at())) {
      return Optional.empty();
    }
    Text summary =
        Text.of(
            "diagnosis.cronjob",
            cronJob,
            situation.age(started.equals(Instant.EPOCH) ? cronJob.created() : started),
            Phrases.quoted(warning.get().message()));
    return Optional.of(
        new Suspect(CauseKind.CRONJOB, cronJob, summary)
            .advise(Text.of("diagnosis.controller-advice")));
  }
}
