package dev.tasuki.catalogue.systems;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;

/**
 * {@code ticket.update}: a comment, marked with the step so that a repeated attempt finds it, and a
 * status.
 */
public final class UpdateTicket {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("ticket.update", Input.class, Output.class)
          .summary("Adds a comment to a ticket, and moves it on.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.PROBE)
          .needsNoUndo("A comment stays; it changes no system.")
          .approvalRestsOn("system", "project")
          .integration("tracker: comment on and move issues")
          .manual("Comment on ${input.id}: ${input.comment}")
          .build();

  private UpdateTicket() {}

  public record Input(
      @Describe(value = "Its id at the tracker.", example = "OPS-1234")
          @Targets
          @Bounds(pattern = "[A-Za-z0-9][-A-Za-z0-9_#/.]{0,62}")
          String id,
      @Describe(value = "What to add; empty for nothing.", example = "The nodes are Ready again.")
          @Preset("")
          @Bounds(max = "20000")
          String comment,
      @Describe(value = "The status to give it; empty to leave it.", example = "Done")
          @Preset("")
          @Bounds(max = "63")
          String status,
      @Describe(
              value =
                  "Account id in Jira Cloud, user name in Data Center, login in GitHub; empty to leave it.",
              example = "hanako")
          @Preset("")
          @Bounds(max = "200")
          String assignee,
      @Describe(value = "The day by which it is due; empty to leave it.", example = "2027-01-15")
          @Preset("")
          @Bounds(pattern = "([0-9]{4}-[0-9]{2}-[0-9]{2})?")
          String due) {}

  @TypeName("people.UpdateTicket.Output")
  public record Output(
      @Describe(value = "False if comment and status were there.", example = "true")
          boolean changed) {}
}
