package dev.tasuki.activities.systems.ticket;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.StepMarks;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.catalogue.systems.CreateTicket;
import dev.tasuki.catalogue.systems.UpdateTicket;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The issues of a repository. It reads the list of issues and never GitHub's search, which lags.
 *
 * @param shortName of the project in {@code tasuki.yml}, for ids that would be too long otherwise
 */
record GithubTracker(GithubRepository repository, String shortName) implements Tracker {
  private static final int LONGEST_ID = 63;
  private static final int MOST_PAGES = 10;

  @Override
  public SystemClient client() {
    return repository.client();
  }

  @Override
  public String project() {
    return repository.name();
  }

  @Override
  public Ticket get(String id) {
    return ticket(repository.request("GET", "/issues/{}", number(id)).read());
  }

  @Override
  public List<Ticket> search(List<String> labels, boolean closedToo) {
    List<Ticket> found = new ArrayList<>();
    for (int page = 1; page <= MOST_PAGES && found.size() < PAGE; page++) {
      List<SystemAnswer> listed = list(labels, closedToo, page);
      listed.stream()
          .filter(issue -> !issue.has("/pull_request"))
          .map(this::ticket)
          .forEach(found::add);
      if (listed.size() < PAGE) {
        break;
      }
    }
    return found;
  }

  @Override
  public Optional<Ticket> withKey(String label, ActionCall call) {
    // GitHub drops the labels of who may not set them, so the step's token is in the text too.
    return search(List.of(label), true).stream()
        .findFirst()
        .or(() ->
            newest().stream()
                .filter(issue ->
                    ticket(issue).labels().contains(label)
                        || (issue.has("/body") && StepMarks.hasToken(issue.text("/body"), call)))
                .findFirst()
                .map(this::ticket));
  }

  @Override
  public boolean showsAllSince(Instant since) {
    List<SystemAnswer> newest = newest();
    return newest.size() < PAGE || newest.getLast().instant("/created_at").isBefore(since);
  }

  private List<SystemAnswer> newest() {
    return list(List.of(), true, 1);
  }

  private List<SystemAnswer> list(List<String> labels, boolean closedToo, int page) {
    SystemRequest request =
        repository
            .request("GET", "/issues")
            .query("state", closedToo ? "all" : "open")
            .query("per_page", PAGE)
            .query("page", page);
    return (labels.isEmpty() ? request : request.query("labels", String.join(",", labels)))
        .read()
        .list("");
  }

  @Override
  public String label(String text) {
    return OutsideText.line(text.replace(',', ' '), 50);
  }

  @Override
  public SystemRequest creation(
      CreateTicket.Input input, String title, List<String> labels, ActionCall call) {
    String due = input.due().isEmpty() ? "" : "Due: " + input.due() + "\n\n";
    return repository
        .request("POST", "/issues")
        .json(
            Map.of(
                "title",
                title,
                "body",
                due + plain(input.body(), call.token()),
                "labels",
                Stream.concat(labels.stream(), Stream.of(label(typeName(input.type()))))
                    .distinct()
                    .toList(),
                "assignees",
                input.assignee().isEmpty() ? List.of() : List.of(input.assignee())));
  }

  @Override
  public CreateTicket.Output created(SystemAnswer answer) {
    Ticket ticket = ticket(answer);
    return new CreateTicket.Output(true, ticket.id(), ticket.url());
  }

  @Override
  public List<String> comments(String id, int page, Instant since) {
    return repository
        .request("GET", "/issues/{}/comments", number(id))
        .query("since", since)
        .query("per_page", PAGE)
        .query("page", page + 1)
        .read()
        .list("")
        .stream()
        .map(comment -> comment.text("/body"))
        .toList();
  }

  @Override
  public SystemRequest comment(String id, String text, String mark) {
    return repository
        .request("POST", "/issues/{}/comments", number(id))
        .json(Map.of("body", plain(text, mark)));
  }

  @Override
  public List<SystemRequest> edits(Ticket ticket, UpdateTicket.Input input) {
    Map<String, Object> fields = new TreeMap<>();
    String state =
        switch (input.status().toLowerCase(Locale.ROOT)) {
          case "" -> "";
          case "open" -> "open";
          case "closed", "done" -> "closed";
          default ->
              throw notOffered("status", input.status(), Stream.of("open", "closed", "done"));
        };
    if (Tracker.differs(state, ticket.status())) {
      fields.put("state", state);
    }
    if (Tracker.differs(input.assignee(), ticket.assigneeId())) {
      fields.put("assignees", List.of(input.assignee()));
    }
    if (Tracker.differs(input.due(), ticket.due())) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("ticket.due", client().name()));
    }
    return fields.isEmpty()
        ? List.of()
        : List.of(repository.request("PATCH", "/issues/{}", number(ticket.id())).json(fields));
  }

  /** Indented, it is a block of code that no text can end: no markup, and no mentions. */
  private static String plain(String text, String mark) {
    return OutsideText.lines(text, LONGEST_TEXT).replaceAll("(?m)^(?=.)", "    ")
        + "\n\n<!-- "
        + mark
        + " -->";
  }

  private Ticket ticket(SystemAnswer issue) {
    String number = "#" + issue.number("/number");
    String state = issue.id("/state");
    String assignee = issue.line("/assignees/0/login", 200);
    String body = issue.line("/body", 20);
    return new Ticket(
        ((project() + number).length() <= LONGEST_ID ? project() : shortName) + number,
        issue.line("/title", 250),
        state,
        state.equals("closed"),
        assignee,
        assignee,
        body.matches("Due: [-\\d]{10}.*") ? body.substring(5, 15) : "",
        issue.list("/labels").stream().map(label -> label.text("/name")).toList(),
        issue.line("/html_url", 2_000));
  }

  private static String number(String id) {
    return id.substring(id.indexOf('#') + 1);
  }
}
