package dev.tasuki.cli.importer.markdown;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftOrigin;
import dev.tasuki.runbook.draft.DraftScript;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.runbook.draft.shell.CommandLines;
import dev.tasuki.runbook.draft.shell.DependentStatements;
import dev.tasuki.runbook.draft.shell.ShellCode;
import dev.tasuki.runbook.draft.shell.ShellNames;
import dev.tasuki.runbook.draft.shell.ShellStatement;
import dev.tasuki.runbook.draft.shell.ShellStatement.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Drafts a block of commands. No command runs unasked: a form shows it among the document's own
 * words, and says where it would run.
 */
final class BlockSteps {
  final ResponderShell responder;

  private final Draft draft;
  private final String document;
  private final Certainty certainty;
  private final Forms forms;
  private final ShellHistory history = new ShellHistory();
  private boolean automates;
  private int questions;

  /**
   * The words around a block.
   *
   * @param above what the block stands under
   * @param lead the text before it that no step has shown yet, with what that stands under
   * @param content the text up to the file that an editor of the block is opened for
   * @param following the text after it, which may be a warning or a precondition
   * @param notes the headings of later text that may speak of it
   * @param hint the sentence about subsections that may replace it
   * @param follows whether its section has commands before it
   */
  record Around(
      String title,
      String path,
      List<String> above,
      String lead,
      String content,
      String following,
      List<String> notes,
      String hint,
      boolean follows) {}

  /** Commands with one question, from a line of the block on; {@code why} makes them manual. */
  private record Unit(int from, Optional<String> why, List<String> commands) {}

  BlockSteps(Draft draft, String document, Certainty certainty) {
    this.draft = draft;
    this.document = document;
    this.certainty = certainty;
    forms = new Forms(draft);
    responder = new ResponderShell(draft, certainty, history);
  }

  boolean automates() {
    return automates;
  }

  /** How many forms have asked about commands so far. */
  int questions() {
    return questions;
  }

  /** Comments and empty lines divide a block, since what follows them may be an alternative. */
  void add(List<DraftStep> steps, Part.Code code, Around around) {
    List<String> lines = code.lines();
    if (!code.language().isEmpty()) {
      Unit all =
          new Unit(0, Optional.of(draft.text("draft.why.language", code.language())), List.of());
      add(steps, code, all, lines.size(), around);
      responder.read(code.line(), String.join("\n", lines));
      return;
    }
    List<ShellStatement> statements = DependentStatements.joined(ShellStatement.split(lines));
    ShellStatement.foreignPrompt(lines).ifPresent(prompt -> certainty.prompt(code.line(), prompt));
    boolean prompted = lines.stream().anyMatch(ShellStatement::hasPrompt);
    // Without prompts, a line that looks like output may be a command of an unknown program.
    boolean mixed =
        statements.stream()
            .anyMatch(one ->
                one.kind() == Kind.OUTPUT && (!prompted || CommandLines.isCommand(one.text())));
    Unit unit = new Unit(0, Optional.of(draft.text("draft.why.mixed")), new ArrayList<>());
    int comment = -1;
    boolean remarked = false;
    for (ShellStatement statement : statements) {
      int line = code.line() + statement.line();
      if (statement.kind() == Kind.COMMENT) {
        responder.read(line, "# " + statement.text());
        comment = comment < 0 ? statement.line() : comment;
      } else if (statement.kind() != Kind.OUTPUT) {
        responder.read(line, "# " + statement.comment());
        String command = CommandDoubts.withoutTerminal(statement.text());
        int from = comment < 0 ? statement.line() : comment;
        boolean remark = statement.kind() == Kind.COMMAND && !statement.comment().isEmpty();
        boolean apart =
            comment >= 0 || remark || remarked || (from > 0 && lines.get(from - 1).isBlank());
        if (unit.commands().isEmpty()) {
          unit = new Unit(0, why(statement, command, mixed), new ArrayList<>());
        } else if (why(statement, command, mixed).isPresent() != unit.why().isPresent()
            || (unit.why().isEmpty() && (apart || needsPause(unit, command, lines)))) {
          add(steps, code, unit, from, around);
          unit = new Unit(from, why(statement, command, mixed), new ArrayList<>());
        }
        unit.commands().add(command);
        if (unit.why().isPresent()) {
          responder.byHand(line, command);
          // What a block sets for a manual command is simplest to type with it.
          responder
              .settersFor(command)
              .filter(setter -> statements.stream().anyMatch(one -> one.text().equals(setter)))
              .forEach(draft::leaveToPerson);
        } else {
          responder.automated(command);
        }
        comment = -1;
        remarked = remark;
      }
    }
    add(steps, code, unit, lines.size(), around);
  }

  /**
   * A person reads the result of a check before the next change. And a value that later blocks need
   * is saved before a command that may fail.
   */
  private boolean needsPause(Unit unit, String next, List<String> block) {
    String last = unit.commands().getLast();
    boolean saves =
        last.contains("$(")
            && ShellNames.setBy(next).isEmpty()
            && ShellNames.setBy(last).stream()
                .anyMatch(name ->
                    AutomatedCommands.reads(document, name)
                        > AutomatedCommands.reads(String.join("\n", block), name));
    return !Checks.onlyReads(next) && (saves || Checks.is(ShellCode.pipelines(last).getLast()));
  }

  private Optional<String> why(ShellStatement statement, String command, boolean mixed) {
    return certainty
        .doubt(command)
        .or(() ->
            Optional.of(draft.text("draft.why.unclear"))
                .filter(_ -> statement.kind() == Kind.UNCLEAR))
        .or(() -> Optional.of(draft.text("draft.why.mixed")).filter(_ -> mixed))
        .or(() -> CommandDoubts.about(draft, command))
        .or(() -> certainty.unknownMachine(command))
        .or(() ->
            Optional.of(draft.text("draft.why.neededByHand"))
                .filter(_ -> draft.isLeftToPerson(command)));
  }

  private void add(List<DraftStep> steps, Part.Code code, Unit unit, int to, Around around) {
    if (draft.overfull()) {
      throw new NotUnderstoodException("draft.file.large");
    }
    int line = code.line() + unit.from();
    String written = String.join("\n", code.lines().subList(unit.from(), to)).strip();
    String commands = String.join("\n", unit.commands());
    String place = draft.text("draft.place.line", String.valueOf(line));
    String title =
        DraftText.shown(commands.isEmpty() ? written : String.join("; ", unit.commands()), 70);
    DraftOrigin origin = new DraftOrigin(draft.nextOrigin(), place, title, commands, commands);
    questions++;
    CommandText text =
        new CommandText(forms, around, code.lines(), unit.from(), to, written, unit.commands());
    if (unit.why().isEmpty()
        && !commands.isEmpty()
        && unit.commands().stream().allMatch(Checks::onlySpeaks)) {
      forms.prose(steps, line, around.title(), text.pages("", draft.text("draft.ask.prose")));
      return;
    }
    Optional<String> why = unit.why().or(() -> draft.refusal(origin.numbered(-origin.number())));
    if (why.isPresent()) {
      if (unit.why().isEmpty()) {
        unit.commands().forEach(command -> responder.byHand(line, command));
      }
      List<String> pages = text.pages("", draft.text("draft.ask.manual", why.get()));
      String answer = forms.decide(steps, "line", line, around.title(), pages, Forms.BY_HAND);
      String task = text.task(responder.preparation(written + "\n" + around.content()));
      DraftOrigin shown =
          new DraftOrigin(origin.number(), place, title, DraftText.readable(task), task);
      for (DraftStep step : draft.byHand(shown, "", true, Map.of())) {
        // The command is no safer for being typed, so it needs the approval that a script would.
        step.set("risk", "disruptive")
            .set("verify", Map.of("none", draft.text("draft.verify.open")));
        steps.add(step.set("when", new DraftStep.Condition(answer + " == 'manual'")));
      }
      return;
    }
    automates = true;
    AutomatedCommands automated =
        new AutomatedCommands(draft, history, certainty, document, origin, line, unit.commands());
    List<String> pages = text.pages(repeated(automated), question(automated, commands));
    String answer = forms.decide(steps, "line", line, around.title(), pages, choices(automated));
    DraftStep.Condition run = new DraftStep.Condition(answer + " == 'run'");
    steps.add(
        automated.steps.size() == 1
            ? automated.steps.getFirst().set("when", run)
            : Forms.group(title, run.text(), automated.steps));
    if (automated.checking.isPresent()) {
      List<DraftStep> judge = new ArrayList<>();
      String following = Forms.shortened(around.following(), 2 * Forms.EXCERPT);
      String question =
          Forms.paragraphs(List.of(draft.text("draft.ask.checkFailed", title), following));
      forms.decide(judge, "check", line, around.title(), Forms.pages(question), Forms.GO_ON);
      String failed =
          "steps." + automated.checking.get() + ".exitCode.orValue(0) == " + Checks.FAILED;
      steps.add(Forms.group(draft.text("draft.title.checkFailed"), failed, judge));
    }
  }

  private String question(AutomatedCommands automated, String commands) {
    List<String> text = new ArrayList<>();
    if (automated.steps.stream().anyMatch(DraftStep::isScript)) {
      text.add(
          draft.runner().equals(Draft.LOCAL_RUNNER)
              ? draft.text("draft.ask.local")
              : draft.text("draft.ask.runner", draft.runner()));
    }
    if (DraftScript.CLUSTER_TOOL.matcher(commands).find()
        || DraftScript.ACCOUNT_TOOL.matcher(commands).find()) {
      text.add(draft.text("draft.ask.target", DraftText.of("target.name")));
    }
    text.add(draft.text("draft.ask.command"));
    return String.join("\n", text);
  }

  private String repeated(AutomatedCommands automated) {
    String lines =
        automated.setUp.stream()
            .map(line -> "\n  " + DraftText.readable(line.text()))
            .collect(Collectors.joining())
            .replaceAll(
                "<steps\\.[\\w.]*?(?:var_)?(\\w+)\\.(?:value|orValue)\\([\\w.]*\\)>", "<$1>");
    return lines.isEmpty() ? "" : draft.text("draft.ask.setUp") + lines;
  }

  /** A script cannot share the shell of a command that was skipped, or typed by a person. */
  private static Object choices(AutomatedCommands automated) {
    String ready =
        automated.setUp.stream()
            .map(line -> "state." + line.step() + " == 'done'")
            .distinct()
            .collect(Collectors.joining(" && "));
    return ready.isEmpty()
        ? List.of("run", "done", "skip", "stop")
        : DraftText.of("(" + ready + " ? ['run'] : []) + ['done', 'skip', 'stop']");
  }
}
