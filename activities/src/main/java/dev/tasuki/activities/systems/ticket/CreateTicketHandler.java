package dev.tasuki.activities.systems.ticket;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.StepMarks;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.catalogue.systems.CreateTicket.Input;
import dev.tasuki.catalogue.systems.CreateTicket.Output;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Opens a ticket, unless one has the label of its key. */
public record CreateTicketHandler(Trackers trackers) implements PreparingHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Tracker tracker = trackers.ofProject(input.project(), attempt);
    String label = StepMarks.of(input.key());
    Optional<Tracker.Ticket> there = tracker.withKey(label, attempt.call());
    if (there.isPresent()) {
      return Prepared.nothing(
          tracker.facts(),
          List.of(Text.of("ticket.there", there.get().id())),
          new Output(false, there.get().id(), there.get().url()),
          false);
    }
    List<String> labels =
        Stream.concat(Stream.of(label, input.severity()), input.labels().stream())
            .map(tracker::label)
            .filter(each -> !each.isEmpty())
            .distinct()
            .toList();
    SystemRequest creation =
        tracker.creation(input, OutsideText.title(input.title(), 250), labels, attempt.call());
    return Prepared.change(
        tracker.facts(),
        List.of(Text.of("ticket.open", tracker.project())),
        () -> tracker.created(creation.change(attempt)));
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    Tracker tracker = trackers.ofProject(input.project(), lost);
    String label = StepMarks.of(input.key());
    Optional<Tracker.Ticket> there = tracker.withKey(label, lost.call());
    if (there.isPresent()) {
      return StepMarks.found(new Output(true, there.get().id(), there.get().url()));
    }
    return tracker.showsAllSince(StepMarks.earliest(lost.call()))
        ? new ProbeAnswer.DidNotHappen(Text.of("ticket.absent", label))
        : new ProbeAnswer.CannotTell(
            Text.of("ticket.lag", tracker.client().name(), label, tracker.project()));
  }
}
