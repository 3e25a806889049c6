package dev.tasuki.catalogue.incident;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import java.util.List;

/**
 * {@code incident.found}: what is left keeps the incident from being closed, until another check no
 * longer finds it or a person settles it.
 */
public final class ReportCleanupItems {
  public static final ActionContract<Input, UpdateIncident.Output> CONTRACT =
      ActionContract.change("incident.found", Input.class, UpdateIncident.Output.class)
          .summary("Records on an incident what was checked, and which cleanup items remain.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .inverse(UpdateIncident.CONTRACT.inverse())
          .permissions(UpdateIncident.CONTRACT.permissions())
          .manual("Look for what the runs of ${input.id} have left behind")
          .build();

  private ReportCleanupItems() {}

  public record Input(
      @SameAs(UpdateIncident.Input.class) String id,
      @Describe(
              value =
                  "The actions whose effects were checked. For other actions the incident relies on the record of its runs.",
              example = "[ kubernetes.cordon ]")
          @Preset("[]")
          @Bounds(max = "20")
          List<String> actions,
      @Describe(
              value =
                  "One line for each remaining cleanup item. The list replaces the previous one.",
              example = "[ Node n1 is cordoned ]")
          @Preset("[]")
          @Bounds(max = "50")
          List<String> left) {
    public Input {
      actions = List.copyOf(actions);
      left = List.copyOf(left);
    }
  }
}
