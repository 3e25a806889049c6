package dev.tasuki.catalogue.systems;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/** {@code ticket.find}: the newest tickets of a project that fit all that is given. */
public final class FindTickets {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("ticket.find", Input.class, Output.class)
          .summary("Finds tickets by their key or labels.")
          .integration("tracker: search issues in the project")
          .manual("Search the tickets of ${input.project}")
          .build();

  private FindTickets() {}

  public record Input(
      @Describe(value = "The project, as tasuki.yml names it.", example = "ops")
          @Bounds(pattern = "[a-z0-9][-a-z0-9]{0,62}")
          String project,
      @Describe(
              value = "The key that `ticket.create` was given; empty for any.",
              example = "INC-2026-0142")
          @Preset("")
          @Bounds(max = "100")
          String key,
      @Describe(value = "Labels that it must have.", example = "[ security ]")
          @Preset("[]")
          @Bounds(max = "20")
          List<String> labels,
      @Describe(value = "Also those that are closed.", example = "true") @Preset("false")
          boolean closed) {
    public Input {
      labels = List.copyOf(labels);
    }
  }

  @TypeName("people.FindTickets.Output")
  public record Output(
      @Describe(value = "There is one.", example = "true") boolean found,
      @Describe(value = "The newest 20, newest first.", example = "[ { id: OPS-1234 } ]")
          @Bounds(max = "20")
          List<FoundTicket> tickets) {
    public Output {
      tickets = List.copyOf(tickets);
    }
  }

  @TypeName("people.FindTickets.FoundTicket")
  public record FoundTicket(
      @SameAs(CreateTicket.Output.class) String id,
      @Describe(value = "Its title.", example = "Checkout fails") @Bounds(max = "250") String title,
      @Describe(value = "Its status.", example = "In progress") @Bounds(max = "63") String status,
      @Describe(value = "Its status means that it is done.", example = "false") boolean closed,
      @SameAs(CreateTicket.Output.class) String url) {}
}
