package dev.tasuki.diagnosis.rule.workload;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.network.IdleOnPurpose;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.CustomResource;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** A CronJob, or a custom resource with a schedule, was in use and is suspended. */
public final class ScheduleSwitchedOff implements ClusterRule {
  /** One that has not run for longer, which covers a monthly schedule, counts as retired. */
  private static final Duration IN_USE = Duration.ofDays(35);

  @Override
  public Stream<Suspect> check(Situation situation) {
    return all(situation)
        .filter(one -> situation.names(one) || isMissed(situation, one))
        .map(one -> suspect(situation, one));
  }

  /** Those of the subject that are switched off, and not marked as intended. */
  public static Stream<ApiObject> all(Situation situation) {
    return Stream.concat(
            situation.cluster().all("CronJob", situation.namespace()),
            situation
                .controllers()
                .in(situation.namespace())
                .map(CustomResource::resource)
                .filter(one -> CustomResource.SCHEDULES.stream().anyMatch(one.at("/spec")::has)))
        .filter(one -> situation.isOfWholeNamespace() || situation.names(one))
        .filter(one -> switchOf(one).isPresent() && !one.intends("idle"));
  }

  public static Text summary(Situation situation, ApiObject schedule) {
    Instant last = lastRun(schedule);
    return Phrases.sentences(
        Text.of("diagnosis.schedule-off", schedule, switchOf(schedule).orElseThrow()),
        last.equals(Instant.EPOCH)
            ? Text.EMPTY
            : Text.of("diagnosis.schedule-last", situation.age(last)));
  }

  /** One that was created suspended is a template for runs that users start. */
  private static boolean isMissed(Situation situation, ApiObject schedule) {
    String field = "spec." + switchOf(schedule).orElseThrow();
    if (Writes.edit(schedule, field)
        .filter(edit -> edit.by().equals(Writes.TASUKI) || IdleOnPurpose.isScaler(edit.by()))
        .isPresent()) {
      return false;
    }
    return situation.within(IN_USE, lastRun(schedule))
        || Writes.editOfOnly(schedule, field)
            .filter(edit -> situation.within(IN_USE, edit.at()))
            .isPresent();
  }

  private static Optional<String> switchOf(ApiObject schedule) {
    return CustomResource.SWITCHES.stream()
        .filter(field -> schedule.at("/spec").path(field).asBoolean())
        .findFirst();
  }

  private static Instant lastRun(ApiObject schedule) {
    return ApiFields.latest(
        schedule
            .at("/status")
            .propertyStream()
            .filter(field -> field.getKey().matches("last(Schedule|Backup|Run|Execution).*"))
            .map(field -> ApiFields.time(field.getValue())));
  }

  private static Suspect suspect(Situation situation, ApiObject schedule) {
    String field = switchOf(schedule).orElseThrow();
    String command =
        "kubectl --namespace=%s patch %s --type=merge -p '{\"spec\":{\"%s\":false}}'"
            .formatted(schedule.namespace(), schedule, field);
    Suspect suspect =
        new Suspect(CauseKind.CRONJOB, schedule, summary(situation, schedule))
            .reason("suspended")
            .because(
                Writes.editOfOnly(schedule, "spec." + field)
                    .map(edit -> Phrases.changed(situation, edit))
                    .orElse(Text.EMPTY))
            .advise(Text.of("diagnosis.schedule-advice", command));
    // It must not displace the cause of an outage.
    return situation.names(schedule) ? suspect : suspect.vague();
  }
}
