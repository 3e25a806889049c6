package dev.tasuki.starter.schedule;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.RunPageLinks;
import dev.tasuki.protocol.api.ScheduleResult;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.protocol.notice.OwnerNotice;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.background.StarterTasks;
import dev.tasuki.starter.library.RunbookTitles;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.values.message.Text;
import io.temporal.activity.Activity;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Words the notices about a schedule, and orders one for each chat that serves its target. */
@Singleton
public final class ScheduleNotices implements ScheduleLogWorkflow.Steps {
  private static final int ATTEMPTS_IF_UNKNOWN = 30;

  private final TasukiConfiguration configuration;
  private final WantedSchedules wanted;
  private final Runbooks runbooks;
  private final RunbookTitles titles;
  private final Memories memories;

  ScheduleNotices(
      TasukiConfiguration configuration,
      WantedSchedules wanted,
      Runbooks runbooks,
      RunbookTitles titles,
      Memories memories) {
    this.configuration = configuration;
    this.wanted = wanted;
    this.runbooks = runbooks;
    this.titles = titles;
    this.memories = memories;
  }

  @Override
  public void announce(String id, ScheduleResult result, ScheduleLog before) {
    WantedSchedule schedule = wanted.all().get(id);
    if (schedule == null) {
      // It was removed, or only another starter has loaded it yet.
      if (Activity.getExecutionContext().getInfo().getAttempt() < ATTEMPTS_IF_UNKNOWN) {
        throw StarterTasks.notYet();
      }
      return;
    }
    Target target = new TargetLookup(configuration).find(schedule.target()).orElseGet(Target::none);
    String owner = owner(schedule, target);
    RunPageLinks links = RunPageLinks.of(configuration);
    // A skipped start leads to the run that is in its way.
    Optional<String> link =
        result
            .run()
            .or(() -> before.openRuns().stream().findFirst())
            .map(run -> links.console().run(run).orElseGet(() -> links.webUi().of(run)));
    for (Optional<String> chat : chats(configuration, target)) {
      OwnerNotice notice =
          new OwnerNotice(
              chat,
              target,
              result.succeeded() || owner.isEmpty() ? List.of() : List.of(owner),
              title(schedule, result),
              lines(schedule, owner, result, before),
              link);
      memories.tell(
          Notice.ofSchedule(schedule.runbook(), notice),
          List.of(id, result.at().toString(), result.state(), chat.orElse("")));
    }
  }

  /** The webhooks that serve a target by name, and Slack as an absent one. */
  public static List<Optional<String>> chats(TasukiConfiguration configuration, Target target) {
    List<Optional<String>> chats = new ArrayList<>();
    configuration.slack().ifPresent(_ -> chats.add(Optional.empty()));
    configuration.systems().webhooks(target).forEach(it -> chats.add(Optional.of(it.name())));
    return chats;
  }

  /**
   * The target's owner takes the place of a group that this installation does not have. Empty if
   * the runbook is not loaded, and has no target with an owner.
   */
  private String owner(WantedSchedule schedule, Target target) {
    String written =
        runbooks.find(schedule.runbook()).map(it -> it.on(target).definition().owner()).orElse("");
    String group = configuration.people().roles().getOrDefault(written, written);
    return configuration.people().groups().containsKey(group) || target.owner().isEmpty()
        ? group
        : target.owner();
  }

  private Text title(WantedSchedule schedule, ScheduleResult result) {
    Text runbook =
        Text.translated(
            titles.of(schedule.runbook(), Locale.ENGLISH),
            titles.of(schedule.runbook(), Locale.JAPANESE));
    Text subject = Text.of("scheduled.subject-on", runbook, schedule.target());
    return result.succeeded()
        ? Text.of("scheduled.recovered", subject)
        : Text.of("scheduled.attention", subject, result.inWords().rendered());
  }

  private static List<Text> lines(
      WantedSchedule schedule, String owner, ScheduleResult result, ScheduleLog before) {
    String time = ScheduleSummary.time(result.at(), schedule.when().zone());
    Text which =
        owner.isEmpty()
            ? Text.of("scheduled.which-unowned", schedule.name())
            : Text.of("scheduled.which", schedule.name(), owner);
    if (result.succeeded()) {
      return List.of(Text.of("scheduled.succeeded", time, before.problems().starts()), which);
    }
    Text when =
        result.run().isPresent()
            ? Text.of("scheduled.started", time)
            : Text.of("scheduled.noticed", time);
    return List.of(result.messageText(), when, which, Text.of("scheduled.once"));
  }
}
