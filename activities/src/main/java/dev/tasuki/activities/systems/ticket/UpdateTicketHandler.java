package dev.tasuki.activities.systems.ticket;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.outbound.StepMarks;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.catalogue.systems.UpdateTicket.Input;
import dev.tasuki.catalogue.systems.UpdateTicket.Output;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;

/** Comments on a ticket and edits it. Each attempt sends only what is still missing. */
public record UpdateTicketHandler(Trackers trackers) implements PreparingHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Tracker tracker = trackers.ofTicket(input.id(), attempt);
    List<SystemRequest> missing = missing(tracker, input, attempt.call());
    List<Text> effects = List.of(Text.of("ticket.update", input.id()));
    if (missing.isEmpty()) {
      return Prepared.nothing(tracker.facts(), effects, new Output(false), false);
    }
    return Prepared.change(
        tracker.facts(),
        effects,
        () -> {
          missing.getFirst().change(attempt);
          missing.stream()
              .skip(1)
              .forEach(next -> SystemFailure.afterChange(() -> next.change(attempt)));
          return new Output(true);
        });
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    return missing(trackers.ofTicket(input.id(), lost), input, lost.call()).isEmpty()
        ? StepMarks.found(new Output(true))
        : new ProbeAnswer.DidNotHappen(Text.of("ticket.lacks", input.id()));
  }

  private static List<SystemRequest> missing(Tracker tracker, Input input, ActionCall call) {
    List<SystemRequest> missing = new ArrayList<>(tracker.edits(tracker.get(input.id()), input));
    // Not the token: a person's retry after a refused status must not comment again.
    String mark = StepMarks.of(call.run().firstRunId(), call.step(), input.comment());
    if (!input.comment().isBlank() && !commented(tracker, input.id(), mark, call)) {
      missing.addFirst(tracker.comment(input.id(), input.comment(), mark));
    }
    return missing;
  }

  private static boolean commented(Tracker tracker, String id, String mark, ActionCall call) {
    for (int page = 0; page * Tracker.PAGE < Tracker.MOST_COMMENTS; page++) {
      List<String> comments = tracker.comments(id, page, StepMarks.earliest(call));
      boolean found = comments.stream().anyMatch(comment -> comment.contains(mark));
      if (found || comments.size() < Tracker.PAGE) {
        return found;
      }
    }
    throw new RunbookException(
        RunbookError.TARGET_INVALID, Text.of("ticket.comments", id, Tracker.MOST_COMMENTS));
  }
}
