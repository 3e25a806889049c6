package dev.tasuki.activities.systems.ticket;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.catalogue.systems.CreateTicket;
import dev.tasuki.catalogue.systems.UpdateTicket;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.text.Normalizer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A project of Jira Cloud (API v3, texts as documents) or Data Center (v2, wiki markup). */
record JiraTracker(SystemClient client, String project) implements Tracker {
  private static final List<String> FIELDS =
      List.of("summary", "status", "assignee", "duedate", "labels");

  /** How many issues beyond the search's newest are read, and how many numbers may be unused. */
  private static final int MOST_UNSEARCHABLE = 25;

  private static final int LONGEST_GAP = 3;

  @Override
  public Ticket get(String id) {
    return ticket(issue(id).read());
  }

  @Override
  public List<Ticket> search(List<String> labels, boolean closedToo) {
    String jql =
        "project = "
            + Json.write(project)
            + labels.stream()
                .map(label -> " AND labels = " + Json.write(label))
                .collect(Collectors.joining())
            + (closedToo ? "" : " AND statusCategory != Done")
            + " ORDER BY key DESC";
    return request("POST", cloud() ? "/search/jql" : "/search")
        .json(Map.of("jql", jql, "fields", FIELDS, "maxResults", PAGE))
        .read()
        .list("/issues")
        .stream()
        .map(this::ticket)
        .toList();
  }

  /** Issues are numbered in order, and reading one by its number does not lag. */
  @Override
  public Optional<Ticket> withKey(String label, ActionCall call) {
    long newest =
        search(List.of(), true).stream()
            .findFirst()
            .map(ticket -> Long.valueOf(ticket.id().substring(ticket.id().indexOf('-') + 1)))
            .orElse(0L);
    Optional<Ticket> found = search(List.of(label), true).stream().findFirst();
    int gap = 0;
    for (int next = 1; found.isEmpty() && gap < LONGEST_GAP && next <= MOST_UNSEARCHABLE; next++) {
      Optional<Ticket> ticket = visible(project + "-" + (newest + next));
      gap = ticket.isPresent() ? 0 : gap + 1;
      found = ticket.filter(each -> each.labels().contains(label));
    }
    return found;
  }

  private Optional<Ticket> visible(String id) {
    try {
      return issue(id).find().map(this::ticket);
    } catch (SystemFailure e) {
      // Data Center answers so for an issue under a security level.
      if (e.is(RunbookError.TARGET_DENIED)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** The search's lag has no bound, and deleted or hidden issues leave gaps of any length. */
  @Override
  public boolean showsAllSince(Instant since) {
    return false;
  }

  @Override
  public String label(String text) {
    return OutsideText.title(text, 255).replaceAll("(?U)\\s", "-");
  }

  @Override
  public SystemRequest creation(
      CreateTicket.Input input, String title, List<String> labels, ActionCall call) {
    Map<String, Object> fields =
        new TreeMap<>(
            Map.of(
                "project",
                Map.of("key", project),
                "issuetype",
                Map.of("id", typeId(input.type())),
                "summary",
                title,
                "labels",
                labels,
                "description",
                plain(input.body(), call.run().workflowId())));
    client
        .system()
        .setting("priorities." + input.severity())
        .ifPresent(priority -> fields.put("priority", Map.of("name", priority)));
    fields.putAll(planning(input.assignee(), input.due()));
    return request("POST", "/issue").json(Map.of("fields", fields));
  }

  /** Jira answers with the names in its user's language, and not always with the original ones. */
  String typeId(String written) {
    String name = typeName(written);
    List<SystemAnswer> types =
        request("GET", "/issue/createmeta/{}/issuetypes", project)
            .query("maxResults", 200)
            .read()
            .list(cloud() ? "/issueTypes" : "/values");
    return named(types, name)
        .or(() -> named(types, "タスク").filter(_ -> name.equalsIgnoreCase(CreateTicket.TASK)))
        .orElseThrow(() -> noSuchType(written, types))
        .id("/id");
  }

  private static Optional<SystemAnswer> named(List<SystemAnswer> types, String name) {
    return types.stream()
        .filter(type ->
            same(name, type.text("/name")) || same(name, type.line("/untranslatedName", 63)))
        .findFirst();
  }

  /** Whatever their case, and the width of their characters. */
  private static boolean same(String one, String other) {
    return Normalizer.normalize(one, Normalizer.Form.NFKC)
        .equalsIgnoreCase(Normalizer.normalize(other, Normalizer.Form.NFKC));
  }

  private RunbookException noSuchType(String written, List<SystemAnswer> types) {
    List<String> names = types.stream().map(type -> type.line("/name", 63)).toList();
    return written.equals(CreateTicket.TASK)
        ? new RunbookException(
            RunbookError.TARGET_INVALID,
            Text.of(
                "ticket.default-type",
                project,
                typeName(written),
                client.name(),
                String.join(", ", names)))
        : notOffered("type", written, names.stream());
  }

  private Map<String, Object> planning(String assignee, String due) {
    Map<String, Object> fields = new TreeMap<>();
    if (!assignee.isEmpty()) {
      fields.put("assignee", Map.of(userField(), assignee));
    }
    if (!due.isEmpty()) {
      fields.put("duedate", due);
    }
    return fields;
  }

  @Override
  public CreateTicket.Output created(SystemAnswer answer) {
    return new CreateTicket.Output(true, key(answer), url(key(answer)));
  }

  @Override
  public List<String> comments(String id, int page, Instant since) {
    return request("GET", "/issue/{}/comment", id)
        .query("startAt", page * PAGE)
        .query("maxResults", PAGE)
        .read()
        .list("/comments")
        .stream()
        .map(comment ->
            cloud()
                ? comment.line("/body/content/0/content/0/text", Integer.MAX_VALUE)
                : comment.text("/body"))
        .toList();
  }

  @Override
  public SystemRequest comment(String id, String text, String mark) {
    return request("POST", "/issue/{}/comment", id).json(Map.of("body", plain(text, mark)));
  }

  @Override
  public List<SystemRequest> edits(Ticket ticket, UpdateTicket.Input input) {
    List<SystemRequest> edits = new ArrayList<>();
    if (Tracker.differs(input.assignee(), ticket.assigneeId())
        || Tracker.differs(input.due(), ticket.due())) {
      edits.add(
          request("PUT", "/issue/{}", ticket.id())
              .json(Map.of("fields", planning(input.assignee(), input.due()))));
    }
    if (Tracker.differs(input.status(), ticket.status())) {
      edits.add(
          request("POST", "/issue/{}/transitions", ticket.id())
              .json(Map.of("transition", Map.of("id", transition(ticket.id(), input.status())))));
    }
    return edits;
  }

  private String transition(String id, String status) {
    List<SystemAnswer> all =
        request("GET", "/issue/{}/transitions", id).read().list("/transitions");
    return all.stream()
        .filter(each -> each.text("/to/name").equalsIgnoreCase(status))
        .findFirst()
        .orElseThrow(
            () -> notOffered("status", status, all.stream().map(each -> each.line("/to/name", 63))))
        .id("/id");
  }

  /** As one preformatted block, in which nothing is markup. */
  private Object plain(String text, String lastLine) {
    String whole = (OutsideText.lines(text, LONGEST_TEXT) + "\n\n" + lastLine).stripLeading();
    if (!cloud()) {
      return "{noformat}\n" + whole.replaceAll("(?i)\\{(?=noformat)", "{ ") + "\n{noformat}";
    }
    Map<String, Object> block =
        Map.of("type", "codeBlock", "content", List.of(Map.of("type", "text", "text", whole)));
    return Map.of("version", 1, "type", "doc", "content", List.of(block));
  }

  private Ticket ticket(SystemAnswer issue) {
    SystemAnswer fields = issue.at("/fields");
    return new Ticket(
        key(issue),
        fields.line("/summary", 250),
        fields.line("/status/name", 63),
        fields.text("/status/statusCategory/key").equals("done"),
        fields.line("/assignee/displayName", 200),
        fields.line("/assignee/" + userField(), 200),
        fields.line("/duedate", 10),
        fields.listOrEmpty("/labels").stream().map(label -> label.text("")).toList(),
        url(key(issue)));
  }

  private static String key(SystemAnswer issue) {
    if (!issue.text("/key").matches("\\w{1,40}-\\d{1,15}")) {
      throw issue.unexpected("/key");
    }
    return issue.text("/key");
  }

  private String url(String key) {
    return client.system().setting("site-url").orElse(client.system().required("url"))
        + "/browse/"
        + key;
  }

  private SystemRequest issue(String id) {
    return request("GET", "/issue/{}", id).query("fields", String.join(",", FIELDS));
  }

  private SystemRequest request(String method, String path, Object... values) {
    return client.request(method, (cloud() ? "/rest/api/3" : "/rest/api/2") + path, values);
  }

  private String userField() {
    return cloud() ? "accountId" : "name";
  }

  private boolean cloud() {
    return client.system().kind() == SystemKind.JIRA_CLOUD;
  }
}
