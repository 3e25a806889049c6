package dev.tasuki.activities.systems.ticket;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.systems.GetTicket.Input;
import dev.tasuki.catalogue.systems.GetTicket.Output;

/** Reads a ticket. */
public record GetTicketHandler(Trackers trackers) implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    Tracker.Ticket ticket = trackers.ofTicket(input.id(), attempt).get(input.id());
    return new Output(
        ticket.title(),
        ticket.status(),
        ticket.closed(),
        ticket.assignee(),
        ticket.url(),
        ticket.due());
  }
}
