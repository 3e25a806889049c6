package dev.tasuki.activities.systems.ticket;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.StepMarks;
import dev.tasuki.catalogue.systems.FindTickets.FoundTicket;
import dev.tasuki.catalogue.systems.FindTickets.Input;
import dev.tasuki.catalogue.systems.FindTickets.Output;
import dev.tasuki.values.altered.AlterationLog;
import java.util.List;
import java.util.stream.Stream;

/** Finds tickets. A lookup by key also finds a ticket that was only just created. */
public record FindTicketsHandler(Trackers trackers) implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    Tracker tracker = trackers.ofProject(input.project(), attempt);
    List<String> labels = input.labels().stream().map(tracker::label).toList();
    Stream<Tracker.Ticket> fitting =
        input.key().isEmpty()
            ? tracker.search(labels, input.closed()).stream()
            : tracker.withKey(StepMarks.of(input.key()), attempt.call()).stream()
                .filter(ticket -> ticket.labels().containsAll(labels));
    List<FoundTicket> found =
        fitting
            .filter(ticket -> input.closed() || !ticket.closed())
            .map(ticket ->
                new FoundTicket(
                    ticket.id(), ticket.title(), ticket.status(), ticket.closed(), ticket.url()))
            .collect(AlterationLog.atMost(20));
    return new Output(!found.isEmpty(), found);
  }
}
