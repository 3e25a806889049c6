package dev.tasuki.runbook.draft;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes the steps of one draft, and gives each change its gate and its undo. */
public final class Draft {
  /** The runner that only {@code tasuki run} has. */
  public static final String LOCAL_RUNNER = "local";

  private static final int MOST_ORIGINS = 400;

  /** A task takes 2,000 characters, with the values that are filled in. */
  private static final int TASK_LENGTH = 1500;

  /** So does a form, in which only the name of the target is filled in. */
  public static final int FORM_LENGTH = 1850;

  /** The dialog of a form in Slack takes 2,600 characters, after they are escaped. */
  private static final int ESCAPED_LENGTH = 2200;

  /** Finds stand-ins, and the generated ids and names that only the author's system has. */
  public static final Pattern EXAMPLE =
      Pattern.compile(
          "(?i)[\\w.-]{0,40}(?:xxx|yyy|zzz|your|example|1234567890|111122223333|\\.\\.\\.|…|○○|〇〇"
              + "|(?<![a-z${])(?:my(?!sql|isam|dumper|loader|cli\\b)[\\w-]|some[-_])(?!\\w*=)|\\w[-_]\\d*(?!www)([a-z])\\1\\1+(?![a-z])"
              + "|\\w-(?=[a-f]*\\d)[\\da-f]{8,}\\b|\\b(?=\\d*[a-f])[\\da-f]{12,}\\b|\\b(?:i|vol|snap|ami|sg|eni|subnet|vpc)-[\\da-f]{3,}\\b"
              + "|\\bip(?:-\\d+){4}|\\w-(?!http|\\w*sql)[b-df-hj-np-tv-xz\\d]{5}(?![\\w-]))[\\w.-]{0,40}");

  private final Locale language;
  private final String owner;
  private final String runner;
  private final DraftParameters parameters = new DraftParameters();
  private final Set<String> ids = new HashSet<>();
  private final DraftHead head = new DraftHead();
  private int origins;
  private boolean outdated;

  final CheckerObjections objections;

  public Draft(Locale language, String owner, String runner, CheckerObjections objections) {
    this.language = language;
    this.owner = owner;
    this.runner = runner;
    this.objections = objections;
  }

  public String text(String key, Object... words) {
    return Text.of(key, words).in(language);
  }

  public String text(Text text) {
    return text.in(language);
  }

  public String reason(NotUnderstoodException why) {
    return why.in(language);
  }

  public String owner() {
    return owner;
  }

  /** The runner of all scripts. */
  public String runner() {
    return runner;
  }

  Locale language() {
    return language;
  }

  public DraftParameters parameters() {
    return parameters;
  }

  /** An id that no other step has. */
  public String id(String wanted) {
    String id = DraftParameters.free(wanted, "step", ids);
    ids.add(id);
    return id;
  }

  public int nextOrigin() {
    origins++;
    return origins;
  }

  /** Whether there is more than one runbook can hold. */
  public boolean overfull() {
    return origins > MOST_ORIGINS;
  }

  /**
   * Call it before actions are made of an origin.
   *
   * @throws NotUnderstoodException if the checker refused them in an earlier draft
   */
  public void requireAccepted(DraftOrigin origin) {
    String refusal = objections.refused.get(origin.number());
    if (refusal != null) {
      throw new NotUnderstoodException("draft.why.checker", refusal.replaceFirst("[.。]$", ""));
    }
  }

  /**
   * Completes the steps for an imported command with everything that the checker requires of a
   * change.
   */
  public List<DraftStep> actions(DraftOrigin origin, List<DraftStep> given) {
    boolean scripts = given.stream().allMatch(DraftStep::isScript);
    if (!scripts && !DraftText.masked(origin.filled()).equals(origin.filled())) {
      throw new NotUnderstoodException("draft.why.secret");
    }
    List<DraftStep> steps = new ArrayList<>(given);
    List<DraftStep> changes = steps.stream().filter(DraftStep::changes).toList();
    DraftStep main = changes.isEmpty() ? steps.getFirst() : changes.getLast();
    String title = title(origin);
    changes.forEach(change -> protect(change, steps));
    for (DraftStep step : steps) {
      step.origin = origin.number();
      if (step.isScript() && objections.unbound.contains(step.origin)) {
        step.input(RunScript.UNBOUND, text("draft.unbound")).decide(text("draft.todo.unbound"));
      }
    }
    if (!changes.isEmpty()) {
      String gate = text("draft.gate", title, called(main));
      if (changes.size() > 1) {
        main = new DraftStep().set("id", id(main.id() + "-all")).set("steps", List.copyOf(steps));
        main.origin = origin.number();
        steps.clear();
        steps.add(main);
      }
      main.set("gate", gate);
    }
    main.set("title", title);
    // The document has it for a person to see; an answer that nothing reads would be lost.
    steps.stream()
        .filter(step -> changes.isEmpty() && step.keys.containsKey("action"))
        .filter(step -> !step.waits() && !step.keys.containsKey("keep"))
        .forEach(step -> step.set("evidence", title));
    Matcher example = EXAMPLE.matcher(DraftText.withoutExpressions(origin.filled()));
    if (example.find() && !head.needsReview()) {
      main.decide(text("draft.todo.example", example.group()));
    }
    String written = scripts ? "" : ": " + DraftText.line(origin.written(), 300);
    steps.getFirst().commentFirst(List.of(origin.place() + written));
    return steps;
  }

  private static String title(DraftOrigin origin) {
    return DraftText.shown(origin.title().isBlank() ? origin.written() : origin.title(), 100);
  }

  private static String called(DraftStep change) {
    Map<String, Object> with = change.with();
    return with.containsKey("operation")
        ? with.get("service") + " " + with.get("operation")
        : change.keys.get("action") + (with.containsKey("op") ? " " + with.get("op") : "");
  }

  private void protect(DraftStep change, List<DraftStep> steps) {
    ContractFacts facts = change.facts().orElseThrow();
    if (facts.inverse() instanceof Inverse.Unknown) {
      change.set("undo", map("none", text("draft.undo.open")));
      // A draft that needs a review has one TODO for all of these.
      if (!head.needsReview()) {
        change.decide(text("draft.todo.undo"));
      }
    }
    if (facts.risk().atLeast(Risk.IRREVERSIBLE)
        && steps.stream().noneMatch(step -> step.keys.containsKey("evidence"))) {
      DraftStep read = caller(change).decide(text("draft.todo.evidence"));
      if (change.keys.containsKey("target")) {
        read.set("target", change.keys.get("target"));
      }
      steps.addFirst(read);
    }
  }

  /** The evidence that the checker needs before an irreversible change. It works anywhere. */
  public DraftStep caller(DraftStep change) {
    return DraftStep.action(
            id(change.id() + "-evidence"),
            "aws.call",
            map("service", "sts", "operation", "GetCallerIdentity"))
        .set("evidence", text("draft.evidence.caller"));
  }

  /**
   * Tasks for a person: several if the text is too long for one, and then the last has the fields.
   *
   * @param why it is no action; empty if nobody would expect one
   * @param gated whether it may change something
   * @param fields what the person fills in: name → what it is
   */
  public List<DraftStep> byHand(
      DraftOrigin origin, String why, boolean gated, Map<String, Object> fields) {
    String whole =
        objections.unfilled.contains(origin.number()) ? origin.written() : origin.filled();
    String masked = DraftText.masked(whole);
    String title = title(origin);
    List<String> parts = pages(masked.strip(), TASK_LENGTH);
    List<DraftStep> tasks = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      Map<String, Object> with = map("text", parts.get(i), "who", List.of(owner));
      if (i == parts.size() - 1 && !fields.isEmpty()) {
        with.put("fields", fields);
      }
      DraftStep task = DraftStep.action(id("byHand"), DraftStep.TASK, with);
      task.origin = origin.number();
      task.set("title", parts.size() == 1 ? title : text("draft.part", title, i + 1, parts.size()));
      tasks.add(
          gated
              ? task.set("gate", text("draft.gate.hand", title))
              : task.set("undo", map("none", text("draft.undo.reads"))));
    }
    DraftStep first = tasks.getFirst().comment(origin.place());
    if (!why.isEmpty()) {
      first.decide(text("draft.todo.hand", why));
    }
    if (!masked.equals(whole)) {
      first.decide(text("draft.todo.masked"));
    }
    return tasks;
  }

  /**
   * Divides a text so that a task, and a dialog of Slack, show each page in full. It is cut at the
   * ends of commands where that is possible, and never within an expression.
   */
  public static List<String> pages(String text, int most) {
    List<String> pages = new ArrayList<>();
    int at = 0;
    for (int limit = endOfPage(text, 0, most);
        limit < text.length();
        limit = endOfPage(text, at, most)) {
      int end = text.lastIndexOf('\n', limit);
      int whole = end;
      while (whole > at && "\\|&".indexOf(text.charAt(whole - 1)) >= 0) {
        whole = text.lastIndexOf('\n', whole - 1);
      }
      end = whole > at ? whole : end;
      if (end <= at) {
        end = text.lastIndexOf(' ', limit) > at ? text.lastIndexOf(' ', limit) : limit;
        int open = text.lastIndexOf(DraftText.OPEN, end);
        if (open > at && text.indexOf(DraftText.CLOSE, open) >= end) {
          end = open;
        } else if (Character.isLowSurrogate(text.charAt(end))) {
          end--;
        }
      }
      pages.add(text.substring(at, end));
      at = text.charAt(end) == '\n' ? end + 1 : end;
    }
    pages.add(text.substring(at));
    return pages.stream().filter(page -> !page.isBlank()).toList();
  }

  private static int endOfPage(String text, int from, int most) {
    int end = from;
    for (int escaped = 0;
        end < text.length() && end - from < most && escaped < ESCAPED_LENGTH;
        end++) {
      escaped += "&<>".indexOf(text.charAt(end)) < 0 ? 1 : "&amp;".length();
    }
    return end;
  }

  /** Why the checker refused an origin's actions in an earlier draft. */
  public Optional<String> refusal(DraftOrigin origin) {
    return Optional.ofNullable(objections.refused.get(origin.number()))
        .map(why -> text("draft.why.checker", why.replaceFirst("[.。]$", "")));
  }

  /** Makes a statement manual in the next draft, because a manual command needs what it sets. */
  public void leaveToPerson(String statement) {
    outdated |= objections.personal.add(statement);
  }

  public boolean isLeftToPerson(String statement) {
    return objections.personal.contains(statement);
  }

  /** Whether it has to be drafted again. Its origins then get other numbers. */
  public boolean startsOver() {
    if (outdated) {
      objections.refused.clear();
      objections.unfilled.clear();
      objections.unbound.clear();
    }
    return outdated;
  }

  public DraftHead head() {
    return head;
  }

  /** A step that executes another runbook, which has its own gates. */
  public DraftStep child(DraftOrigin origin, String id, String runbook) {
    DraftStep step = new DraftStep().set("id", id(id)).set("title", title(origin));
    step.origin = origin.number();
    return step.set("run", runbook).set("mode", "execute").comment(origin.place());
  }

  /** A question to the owners, with these fields. */
  public DraftStep ask(String id, String question, Map<String, Object> fields) {
    Map<String, Object> ask = map("text", question, "who", List.of(owner));
    if (!fields.isEmpty()) {
      ask.put("fields", fields);
    }
    return new DraftStep().set("id", id(id)).set("ask", ask);
  }

  /** Returns a reference to a form field of a manual task. */
  public static String field(DraftStep task, String name) {
    return DraftText.of("steps." + task.id() + ".fields." + name);
  }
}
