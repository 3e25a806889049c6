package dev.tasuki.catalogue.systems;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code ticket.create}: one issue in the tracker that tasuki.yml names. The key is kept in a
 * label, by which a repeated attempt and another run of the same incident find it.
 */
public final class CreateTicket {
  /** The type of a ticket whose runbook names none. */
  public static final String TASK = "task";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("ticket.create", Input.class, Output.class)
          .summary("Opens a ticket, or finds the one that was opened under this key.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.PROBE)
          .needsNoUndo("A ticket stays; its closing is part of the work.")
          .approvalRestsOn("system", "project")
          .integration("tracker: search and create issues in the project")
          .manual("Create a ticket in ${input.project}: ${input.title}")
          .build();

  private CreateTicket() {}

  public record Input(
      @Describe(
              value = "Names what it is about: one ticket for each key.",
              example = "INC-2026-0142")
          @Targets
          @Bounds(min = "1", max = "100")
          String key,
      @Describe(value = "The project, as tasuki.yml names it.", example = "ops")
          @Targets
          @Bounds(pattern = "[a-z0-9][-a-z0-9]{0,62}")
          String project,
      @Describe(value = "Its title.", example = "Node ip-10-0-1-17 was replaced")
          @Bounds(min = "1", max = "250")
          String title,
      @Describe(value = "Its text; plain.", example = "See the run.")
          @Preset("")
          @Bounds(max = "20000")
          String body,
      @Describe(
              value =
                  "The kind of ticket, as the tracker calls it. `task` is the system's `default-type`, if it has one.",
              example = "incident")
          @Preset(TASK)
          @Bounds(min = "1", max = "63")
          String type,
      @Describe(value = "`sev1` to `sev4`; empty for none.", example = "sev2")
          @Preset("")
          @Bounds(pattern = "(sev[1-4])?")
          String severity,
      @Describe(value = "More labels.", example = "[ security ]") @Preset("[]") @Bounds(max = "20")
          List<String> labels,
      @Describe(
              value =
                  "Account id in Jira Cloud, user name in Data Center, login in GitHub; empty for nobody.",
              example = "hanako")
          @Preset("")
          @Bounds(max = "200")
          String assignee,
      @Describe(value = "The day by which it is due; empty for none.", example = "2027-01-15")
          @Preset("")
          @Bounds(pattern = "([0-9]{4}-[0-9]{2}-[0-9]{2})?")
          String due) {
    public Input {
      labels = List.copyOf(labels);
    }
  }

  @TypeName("people.CreateTicket.Output")
  public record Output(
      @Describe(value = "False if there was one of this key.", example = "true") boolean changed,
      @Describe(value = "Its id at the tracker.", example = "OPS-1234") @Bounds(max = "64")
          String id,
      @Describe(
              value = "Where it is shown.",
              example = "https://tracker.example.com/browse/OPS-1234")
          @Bounds(max = "2000")
          String url) {}
}
