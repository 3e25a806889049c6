package dev.tasuki.activities.aws.action.scheduler;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.SetScheduleState;
import dev.tasuki.catalogue.aws.SetScheduleState.Input;
import dev.tasuki.catalogue.aws.SetScheduleState.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An update resets whatever it leaves out, so the whole schedule is sent back with its new state.
 */
public final class SetScheduleStateHandler extends AwsHandler<Input, Output> {
  private static final String START = "startDate";
  private static final Set<String> NOT_SETTINGS =
      Set.of("arn", "creationDate", "lastModificationDate", "state");

  public SetScheduleStateHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    AwsAnswer schedule =
        step.read(
            AwsCall.of(
                    "scheduler",
                    "GetSchedule",
                    Map.of("name", input.schedule(), "groupName", input.group()))
                .inRegion(input.region()));
    SortedMap<String, Object> settings = new TreeMap<>(schedule.fields());
    settings.keySet().removeAll(NOT_SETTINGS);
    boolean started = hasPassed(schedule, START, step);
    if (started) {
      settings.remove(START);
    }
    Map<String, String> facts = Map.of(SetScheduleState.DEFINITION, Json.digest(settings));
    if (schedule.text("state").equals(input.to())) {
      return Prepared.nothing(
          facts, List.of(AwsStep.already(input.schedule())), new Output(step.sent()), step.sent());
    }
    boolean enables = input.to().equals("ENABLED");
    if (enables && hasPassed(schedule, "endDate", step)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("scheduler.over", input.schedule(), schedule.text("endDate")));
    }
    String when =
        (schedule.text("scheduleExpression") + " " + schedule.text("scheduleExpressionTimezone"))
            .strip();
    List<Text> effects = new ArrayList<>();
    effects.add(
        Text.of(
            "scheduler.sets",
            input.schedule(),
            schedule.text("state"),
            input.to(),
            schedule.text("target.arn"),
            when));
    if (started) {
      effects.add(Text.of("scheduler.drops-start", schedule.text(START)));
    }
    if (enables && when.startsWith("rate(") && !settings.containsKey(START)) {
      effects.add(Text.of("scheduler.rate"));
    }
    AwsCall update =
        step.plan(
            AwsCall.of("scheduler", "UpdateSchedule", settings)
                .with("state", input.to())
                .inRegion(input.region()));
    return Prepared.change(
        facts,
        effects,
        () -> {
          step.change(update);
          return new Output(true);
        });
  }

  private static boolean hasPassed(AwsAnswer schedule, String date, AwsStep step) {
    return schedule
        .find(date)
        .filter(at -> Instant.parse(at.toString()).isBefore(step.now()))
        .isPresent();
  }
}
