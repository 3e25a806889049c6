package dev.tasuki.catalogue.incident;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import java.time.Instant;

/** {@code incident.todo}: adds an action item. Its owner is reminded until it is done. */
public final class AddActionItem {
  public static final ActionContract<Input, UpdateIncident.Output> CONTRACT =
      ActionContract.change("incident.todo", Input.class, UpdateIncident.Output.class)
          .summary("Adds an action item to an incident.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .inverse(UpdateIncident.CONTRACT.inverse())
          .permissions(UpdateIncident.CONTRACT.permissions())
          .manual("tasuki incident action-item ${input.id} ${input.what}")
          .build();

  private AddActionItem() {}

  public record Input(
      @SameAs(UpdateIncident.Input.class) String id,
      @Describe(value = "What is to be done.", example = "Alert on the disk")
          @Bounds(min = "1", max = "300")
          String what,
      @Describe(value = "The person or group that does it.", example = "hanako")
          @Bounds(min = "1", max = "100")
          String owner,
      @Describe(value = "When it is due.", example = "2027-01-15T09:00:00Z") Instant due) {}
}
