package dev.tasuki.cli.importer.command;

import static dev.tasuki.cli.importer.draft.DraftStep.map;

import dev.tasuki.cli.importer.draft.Alternatives.Part;
import dev.tasuki.cli.importer.draft.Alternatives.Relation;
import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftOrigin;
import dev.tasuki.cli.importer.draft.DraftParameters;
import dev.tasuki.cli.importer.draft.DraftStep;
import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.draft.NotUnderstoodException;
import dev.tasuki.cli.importer.draft.ProseWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the code blocks of one document as one shell would, one after the other. */
public final class ShellSession {
  private static final Pattern CAPTURE =
      Pattern.compile(
          "(?s)(?:export\\s+)?(\\w+)=(\"?)(?:\\$\\((?!\\()(.*)\\)|`(.*)`)\\2(?:\\s+#.*)?");
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)([A-Za-z_]\\w*)=(.*)");
  private static final Pattern SET_IN_SHELL =
      Pattern.compile(
          "(?m)(?:^|[;&|(]|\\b(?:export|local|do|then|else)\\s)\\s*(\\w+)\\+?=|\\b(?:for|unset|read(?:\\s+-\\w+(?:\\s+\"[^\"]*\")?){0,5})\\s+(\\w+)");
  private static final Pattern PRINTED =
      Pattern.compile("cat\\s*<<\\s*(\\w+)\\n(?:[^`$]++|\\$(?!\\())*+(?<=\\w)");
  private static final Pattern FILTER =
      Pattern.compile("e?grep|head|tail|less|more|jq|yq|sort|uniq|wc|column|cut|cat|tr");

  private final Draft draft;
  private final String document;
  private final ShellVariables variables;
  private final ShellSettings settings;
  private final KubectlCommand kubectl;
  private final AwsCliCommand aws;

  private final List<Part> parts = new ArrayList<>();

  /** The steps of the part that is being read. {@code label} holds the comment above that part. */
  private final List<DraftStep> steps = new ArrayList<>();

  private String label = "";
  private final List<String> comments = new ArrayList<>();

  /** Commands of other programs that follow each other: they become one task. */
  private final List<DraftOrigin> others = new ArrayList<>();

  private boolean othersChange;

  /**
   * What came of a block.
   *
   * @param parts its steps, divided at its comments
   * @param after its text that follows the last step
   */
  public record BlockSteps(List<Part> parts, List<String> after) {}

  /**
   * A shell in which nothing is set.
   *
   * @param document all its text, to see which variables it reads
   */
  public ShellSession(Draft draft, String document) {
    this.draft = draft;
    this.document = document;
    variables = new ShellVariables(draft);
    settings = new ShellSettings(draft);
    kubectl = new KubectlCommand(draft, settings);
    aws = new AwsCliCommand(draft, settings);
  }

  /** Whether a line begins with the prompt of a shell. */
  public static boolean hasPrompt(String line) {
    return ShellStatement.hasPrompt(line);
  }

  /**
   * The steps of one block.
   *
   * @param firstLine its number in the document
   * @param title for steps that have no comment of their own
   * @param oneOf whether the text before it asks to choose one of its commands
   */
  public BlockSteps read(List<String> lines, int firstLine, String title, boolean oneOf) {
    String comment = "";
    boolean root = ShellStatement.hasRootPrompts(lines);
    List<String> typed =
        root
            ? lines.stream().map(line -> line.replaceFirst("^\\s*#\\x20(?=[a-z])", "\\$ ")).toList()
            : lines;
    List<ShellStatement> statements = ShellStatement.split(typed);
    boolean eachAlone = oneOf && statements.stream().noneMatch(ShellSession::describes);
    for (ShellStatement statement : statements) {
      if (draft.overfull()) {
        break;
      }
      String place = draft.text("draft.place.line", String.valueOf(firstLine + statement.line()));
      String own = comment.isEmpty() ? title : comment;
      switch (statement.kind()) {
        case COMMENT, OUTPUT -> {
          endOthers();
          if (describes(statement)) {
            beginPart(statement.text());
            comment = ProseWords.BARE_OR.in(label) ? "" : label;
          }
          comments.add(statement.text());
        }
        case COMPOUND -> {
          compound(statement.text(), place, own);
          comment = "";
        }
        case COMMAND -> {
          String beside = statement.comment();
          boolean alone = eachAlone || Relation.of(beside) != Relation.ALWAYS;
          if (alone) {
            beginPart(eachAlone ? statement.text() : beside);
          }
          int before = steps.size();
          ShellWords.pipelines(statement.text()).forEach(one -> pipeline(one, place, own));
          if (statement.corrected() && steps.size() > before) {
            steps.stream()
                .skip(before)
                .filter(DraftStep::changes)
                .findFirst()
                .orElse(steps.getLast())
                .decide(draft.text("draft.todo.mended"));
          }
          if (alone) {
            endPart();
          }
          comment = "";
        }
      }
    }
    endPart();
    if (root && !parts.isEmpty()) {
      parts.getFirst().steps().getFirst().decide(draft.text("draft.todo.prompt"));
    }
    BlockSteps read = new BlockSteps(List.copyOf(parts), List.copyOf(comments));
    parts.clear();
    comments.clear();
    return read;
  }

  private static boolean describes(ShellStatement statement) {
    return statement.kind() == ShellStatement.Kind.COMMENT
        && !statement.text().matches("(!|kubectl\\s|aws\\s).*|\\P{L}*");
  }

  /** Of several comments above a command, one that names an option or a condition is its label. */
  private void beginPart(String comment) {
    String above = steps.isEmpty() && others.isEmpty() ? label : "";
    endPart();
    Relation said = Relation.of(comment);
    boolean weaker =
        said == Relation.ALWAYS
            ? Relation.of(above) != Relation.ALWAYS
            : !said.isAlternative() && Relation.of(above).isAlternative();
    label = weaker ? above : comment;
  }

  private void endPart() {
    endOthers();
    if (!steps.isEmpty()) {
      parts.add(Part.of(label, steps));
    }
    steps.clear();
    label = "";
  }

  private void compound(String text, String place, String title) {
    endOthers();
    if (PRINTED.matcher(text).matches()) {
      comments.add(text);
      return;
    }
    noteSetInShell(text);
    boolean literal = Pattern.compile("<<-?\\s*['\"\\\\]").matcher(text).find();
    String filled = literal ? text : new ShellWords(text, variables, false).filled();
    DraftOrigin origin = new DraftOrigin(draft.nextOrigin(), place, title, text, filled);
    add(draft.byHand(withSettings(origin), draft.text("draft.why.script"), true, Map.of()));
    settings.afterTask(origin, variables);
  }

  private void noteSetInShell(String text) {
    SET_IN_SHELL
        .matcher(text)
        .results()
        .map(one -> one.group(1) == null ? one.group(2) : one.group(1))
        .forEach(variables::setInShell);
  }

  private void pipeline(String text, String place, String title) {
    ShellWords words = new ShellWords(text, variables, true);
    if (words.commands.isEmpty()) {
      comments.add(text);
      return;
    }
    String own = words.comment.isEmpty() ? title : words.comment;
    DraftOrigin origin = new DraftOrigin(draft.nextOrigin(), place, own, text, words.filled());
    List<String> first = words.commands.getFirst();
    boolean simple = words.shellOnly.isEmpty() && words.commands.size() == 1;
    Matcher capture = CAPTURE.matcher(text);
    if (capture.matches() && !DraftText.namesSecret(capture.group(1))) {
      capture(origin, capture.group(1), capture.group(capture.group(3) == null ? 4 : 3));
      settings.afterTask(origin, variables);
    } else if (simple && (assigns(origin, first) || chooses(origin, first) || onlyPrints(first))) {
      comments.add(place + ": " + text);
    } else if (simple && String.join(" ", first).matches("sleep\\x20[1-9][0-9]{0,5}[smh]?")) {
      endOthers();
      String time = first.getLast().replaceFirst("(?<=[0-9])$", "s");
      add(List.of(new DraftStep().set("wait", time)));
    } else if (Pattern.compile("(?<![\\w./-])(kubectl|aws)\\s").matcher(text).find()) {
      endOthers();
      add(tool(origin, words));
    } else {
      others.add(origin);
      othersChange |= !ReadingCommands.onlyRead(words);
      noteSetInShell(text);
      settings.afterTask(origin, variables);
    }
  }

  private static boolean onlyPrints(List<String> words) {
    return words.getFirst().equals("echo")
        || String.join(" ", words).matches("set(\\x20([-+][euxo]+|pipefail))+");
  }

  private boolean assigns(DraftOrigin origin, List<String> words) {
    boolean exported = words.getFirst().equals("export");
    List<Matcher> all = words.stream().skip(exported ? 1 : 0).map(ASSIGNMENT::matcher).toList();
    if (all.isEmpty()
        || !all.stream().allMatch(Matcher::matches)
        || all.stream().anyMatch(one -> DraftText.namesSecret(one.group(1)))) {
      return false;
    }
    for (Matcher one : all) {
      String name = one.group(1);
      variables.assign(name, one.group(2));
      if (exported || settings.written.containsKey(name)) {
        String value =
            name.endsWith("REGION") ? variables.variable(name, true).orElseThrow() : one.group(2);
        boolean forTools = settings.take(name, name.endsWith("KEY_ID") ? origin.place() : value);
        if (forTools || !(document.contains("$" + name) || document.contains("${" + name))) {
          settings.written.put(name, origin.written());
          settings.filled.put(name, "export " + name + "=\"" + value + "\"");
        }
      }
    }
    return true;
  }

  private boolean chooses(DraftOrigin origin, List<String> words) {
    Optional<String> chosen = settings.take(words);
    chosen.ifPresent(
        what -> {
          settings.forget(what);
          settings.forget("namespace");
          settings.written.put(what, origin.written());
          settings.filled.put(what, origin.filled());
        });
    return chosen.isPresent();
  }

  private List<DraftStep> tool(DraftOrigin origin, ShellWords words) {
    try {
      draft.requireAccepted(origin);
      List<String> first = understood(words);
      List<DraftStep> actions =
          first.getFirst().equals("aws") ? aws.steps(first) : kubectl.steps(first);
      if (words.commands.size() > 1) {
        List<String> filters =
            words.commands.stream().skip(1).map(one -> String.join(" ", one)).toList();
        actions.getFirst().decide(draft.text("draft.todo.filter", String.join(" | ", filters)));
      }
      return draft.actions(origin, actions);
    } catch (NotUnderstoodException why) {
      boolean gated = !ReadingCommands.onlyRead(words);
      List<DraftStep> tasks =
          draft.byHand(withSettings(origin), draft.reason(why), gated, Map.of());
      noteSetInShell(origin.written().startsWith("export") ? origin.written() : "");
      settings.afterTask(origin, variables);
      return tasks;
    }
  }

  /** The words of kubectl or aws, if all else in the line only shortens what that prints. */
  private static List<String> understood(ShellWords words) {
    if (words.shellOnly.isPresent()) {
      throw new NotUnderstoodException("draft.why.shell", words.shellOnly.get());
    }
    List<String> first = words.commands.isEmpty() ? List.of("") : words.commands.getFirst();
    if (!first.getFirst().matches("kubectl|aws")) {
      throw new NotUnderstoodException("draft.why.command", first.getFirst());
    }
    for (List<String> next : words.commands.subList(1, words.commands.size())) {
      if (!FILTER.matcher(next.getFirst()).matches()) {
        throw new NotUnderstoodException("draft.why.shell", "| " + next.getFirst());
      }
    }
    return first;
  }

  /**
   * Handles {@code NAME=$(command)}: the value comes from an action's output, or else a responder
   * enters it.
   */
  private void capture(DraftOrigin origin, String name, String command) {
    endOthers();
    ShellWords words = new ShellWords(command.strip(), variables, true);
    String field = DraftParameters.free(name, "value", Set.of());
    try {
      draft.requireAccepted(origin);
      List<String> first = understood(words);
      if (words.commands.size() > 1 || !first.getFirst().equals("aws")) {
        throw new NotUnderstoodException("draft.why.capture", name);
      }
      AwsCliCommand.Captured captured = aws.capture(first, name, field);
      add(draft.actions(origin, captured.steps()));
      variables.assign(name, captured.value());
    } catch (NotUnderstoodException why) {
      boolean gated = !ReadingCommands.onlyRead(words);
      Map<String, Object> fields = map(field, draft.text("draft.field.value", name));
      List<DraftStep> tasks = draft.byHand(withSettings(origin), draft.reason(why), gated, fields);
      add(tasks);
      variables.assign(name, Draft.field(tasks.getLast(), field));
    }
  }

  private DraftOrigin withSettings(DraftOrigin origin) {
    return new DraftOrigin(
        origin.number(),
        origin.place(),
        origin.title().isEmpty() ? origin.written() : origin.title(),
        String.join("\n", settings.written.values()) + "\n" + origin.written(),
        String.join("\n", settings.filled.values()) + "\n" + origin.filled());
  }

  private void endOthers() {
    if (others.isEmpty()) {
      return;
    }
    DraftOrigin first = others.getFirst();
    DraftOrigin all =
        new DraftOrigin(
            first.number(),
            first.place(),
            first.title(),
            String.join("\n", others.stream().map(DraftOrigin::written).toList()),
            String.join("\n", others.stream().map(DraftOrigin::filled).toList()));
    add(draft.byHand(withSettings(all), "", othersChange, Map.of()));
    others.clear();
    othersChange = false;
  }

  private void add(List<DraftStep> more) {
    more.getFirst().commentFirst(comments);
    comments.clear();
    steps.addAll(more);
  }
}
