package dev.tasuki.activities.systems.ticket;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.catalogue.systems.CreateTicket;
import dev.tasuki.catalogue.systems.UpdateTicket;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One project of a system that keeps tickets. */
sealed interface Tracker permits JiraTracker, GithubTracker {
  /** Of a ticket's text or comment, as the contracts allow. */
  int LONGEST_TEXT = 20_000;

  /** Tickets or comments in one answer. */
  int PAGE = 50;

  int MOST_COMMENTS = 2_000;

  /**
   * The current state of a ticket.
   *
   * @param assigneeId the assignee's id as written in runbooks
   */
  record Ticket(
      String id,
      String title,
      String status,
      boolean closed,
      String assignee,
      String assigneeId,
      String due,
      List<String> labels,
      String url) {}

  SystemClient client();

  /** As the system names it. */
  String project();

  Ticket get(String id);

  /** The newest with all these labels, by a search that may lag. */
  List<Ticket> search(List<String> labels, boolean closedToo);

  /** The one with the label of a key, also if it is too new for the search. */
  Optional<Ticket> withKey(String label, ActionCall call);

  /** Whether {@link #withKey} surely finds one that was opened since then. */
  boolean showsAllSince(Instant since);

  /** The text as a label that the system takes. */
  String label(String text);

  /** The request that opens a ticket; nothing is changed yet. */
  SystemRequest creation(
      CreateTicket.Input input, String title, List<String> labels, ActionCall call);

  CreateTicket.Output created(SystemAnswer answer);

  /** The texts of one page of comments, from 0; it may leave out those before {@code since}. */
  List<String> comments(String id, int page, Instant since);

  /** The request that adds a comment, whose last line holds the mark. */
  SystemRequest comment(String id, String text, String mark);

  /** The requests that give it the status, assignee and due date which it does not have yet. */
  List<SystemRequest> edits(Ticket ticket, UpdateTicket.Input input);

  /** The type that a runbook means by this name, on this system. */
  default String typeName(String written) {
    return written.equals(CreateTicket.TASK)
        ? client().system().setting("default-type").orElse(written)
        : written;
  }

  default Map<String, String> facts() {
    return Map.of("system", client().identity(), "project", project());
  }

  default RunbookException notOffered(String input, String value, Stream<String> offered) {
    return new RunbookException(
        RunbookError.TARGET_INVALID,
        Text.of(
            "ticket.offer",
            client().name(),
            input,
            value,
            offered.collect(Collectors.joining(", "))));
  }

  /** Whether something is asked for that is not so yet. */
  static boolean differs(String wanted, String now) {
    return !wanted.isEmpty() && !wanted.equalsIgnoreCase(now);
  }
}
