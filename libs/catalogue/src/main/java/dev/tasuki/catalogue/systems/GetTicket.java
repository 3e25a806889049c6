package dev.tasuki.catalogue.systems;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;

/** {@code ticket.get}: reads the current state of a ticket. */
public final class GetTicket {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("ticket.get", Input.class, Output.class)
          .summary("Reads a ticket.")
          .integration("tracker: read issues")
          .manual("Look up ${input.id}")
          .build();

  private GetTicket() {}

  public record Input(
      @Describe(value = "Its id at the tracker.", example = "OPS-1234")
          @Bounds(pattern = "[A-Za-z0-9][-A-Za-z0-9_#/.]{0,62}")
          String id) {}

  @TypeName("people.GetTicket.Output")
  public record Output(
      @Describe(value = "Its title.", example = "Node ip-10-0-1-17 was replaced")
          @Bounds(max = "250")
          String title,
      @Describe(value = "Its status.", example = "In progress") @Bounds(max = "63") String status,
      @Describe(value = "Its status means that it is done.", example = "false") boolean closed,
      @Describe(value = "To whom it is assigned; empty for nobody.", example = "Hanako Yamada")
          @Bounds(max = "200")
          String assignee,
      @SameAs(CreateTicket.Output.class) String url,
      @Describe(value = "The day by which it is due; empty for none.", example = "2027-01-15")
          @Bounds(max = "10")
          String due) {}
}
