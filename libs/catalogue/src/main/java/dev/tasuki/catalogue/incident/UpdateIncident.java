package dev.tasuki.catalogue.incident;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.Variant;
import java.util.stream.Stream;

/** {@code incident.update}: the commands of users that a run may give too. Each counts once. */
public final class UpdateIncident {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("incident.update", Input.class, Output.class)
          .summary("Records a fact, a status update, a link or another change on an incident.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .needsNoUndo("The log of an incident is permanent; no system is changed.")
          .integration("Tasuki: its incidents")
          .manual("tasuki incident ${input.op} ${input.id} ${input.subject} ${input.text}")
          .variants(
              "op",
              Stream.of(
                      "fact",
                      "news",
                      "severity",
                      "phase",
                      "call",
                      "link",
                      "attach",
                      "join",
                      "field",
                      "aware",
                      "todo-ticket",
                      "close")
                  .map(op -> Variant.when("op", op))
                  .toList())
          .build();

  private UpdateIncident() {}

  public record Input(
      @Describe(value = "What to record.", example = "fact") @Constant @Bounds(max = "16")
          String op,
      @Describe(value = "The id of the incident.", example = "INC-2026-0142")
          @Targets
          @Bounds(min = "1", max = "100")
          String id,
      @Describe(
              value =
                  "The severity (a run only raises it), the phase, whom to page, the name of the link or field, the title of the evidence, the run to join, the trigger of regulatory notifications, or the number of the action item. None for `fact`, `news` (a status update) and `close`.",
              example = "ticket")
          @Preset("")
          @Bounds(max = "300")
          String subject,
      @Describe(value = "The text, reason or address.", example = "3 of 4 nodes are NotReady")
          @Preset("")
          @Bounds(max = "2000")
          String text) {}

  @TypeName("incident.UpdateIncident.Output")
  public record Output(
      @Describe(value = "Always true: a repeated attempt counts as the first.", example = "true")
          boolean changed) {}
}
