package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;

/**
 * {@code aws.scheduler.set-state}: the target's input, which may be secret, stays in the worker.
 */
public final class SetScheduleState {
  /** Approval fact: a digest of when the schedule runs, and of what it calls. */
  public static final String DEFINITION = "definition";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.scheduler.set-state", Input.class, Output.class)
          .summary(
              "Enables or disables a schedule of EventBridge Scheduler, and keeps its other settings.")
          .onAccount()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.OF_SEVERAL_REQUESTS)
          .iam("scheduler:GetSchedule", "scheduler:UpdateSchedule", "iam:PassRole")
          .approvalRestsOn(DEFINITION)
          .manual(
              "aws scheduler update-schedule --name ${input.schedule} --group-name ${input.group} --state ${input.to} --cli-input-json ITS_OTHER_SETTINGS")
          .inverse(
              Inverse.ByAction.of("aws.scheduler.set-state", "schedule", "group", "region")
                  .swapping("from", "to"))
          .build();

  private SetScheduleState() {}

  public record Input(
      @Describe(value = "Name of the schedule.", example = "nightly")
          @Targets
          @Bounds(pattern = "[-0-9a-zA-Z_.]{1,64}")
          String schedule,
      @Describe(value = "Name of its group.", example = "default")
          @Targets
          @Preset("default")
          @Bounds(pattern = "[-0-9a-zA-Z_.]{1,64}")
          String group,
      @Describe(value = "Its region; empty for the target's.", example = "eu-west-1")
          @Targets
          @Preset("")
          @Bounds(max = "30")
          String region,
      @Describe(value = "The state to which an undo goes back.", example = "DISABLED")
          @Bounds(pattern = "ENABLED|DISABLED")
          String from,
      @Describe(value = "The state that it shall have.", example = "ENABLED")
          @Bounds(pattern = "ENABLED|DISABLED")
          String to) {}

  @TypeName("aws.SetScheduleState.Output")
  public record Output(
      @Describe(value = "False if it had that state.", example = "true") boolean changed) {}
}
