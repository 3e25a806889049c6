package dev.tasuki.ticket;

import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.ReadingHand;
import dev.tasuki.catalogue.people.GetTicket.Input;
import dev.tasuki.catalogue.people.GetTicket.Output;

/** Reads a ticket. */
public record GetTicketHand(Trackers trackers) implements ReadingHand<Input, Output> {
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
