package dev.tasuki.cli.importer.command;

import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftOrigin;
import dev.tasuki.cli.importer.draft.DraftStep;
import dev.tasuki.cli.importer.draft.NotUnderstoodException;
import dev.tasuki.cli.importer.shell.CommandWrappers;
import dev.tasuki.cli.importer.shell.ReadQuestions;
import dev.tasuki.cli.importer.shell.ShellNames;
import dev.tasuki.cli.importer.shell.SshSession;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides what each command becomes: a setting, a typed action, part of a script, or else a manual
 * task.
 */
final class ShellSteps {
  private static final Pattern TOOL = Pattern.compile("(?<![\\w./-])(kubectl|aws)\\s");

  /** The steps so far, without the script that is still open. */
  final List<DraftStep> steps = new ArrayList<>();

  /** The text that will stand above the next step. */
  final List<String> comments = new ArrayList<>();

  final ManualTasks manual;
  private final Draft draft;
  private final ShellVariables variables;
  private final ShellSettings settings;
  private final CommandWrappers wrappers = new CommandWrappers();
  private final TypedCommands typed;
  private Optional<ShellScript> script = Optional.empty();
  private List<String> aboveScript = List.of();

  /** A manual task that the commands of its session may still join. */
  private Optional<OpenTask> task = Optional.empty();

  private record OpenTask(DraftOrigin origin, String why, List<String> above) {}

  ShellSteps(Draft draft, String document) {
    this.draft = draft;
    variables = new ShellVariables(draft);
    settings = new ShellSettings(draft);
    typed = new TypedCommands(draft, settings, variables);
    manual = new ManualTasks(draft, document, variables, settings);
  }

  boolean isEmpty() {
    return steps.isEmpty() && script.isEmpty() && task.isEmpty();
  }

  /** Marks the step that the last command went into. */
  void decide(int stepsBefore, String what) {
    if (script.isPresent()) {
      script.get().decide(what);
    } else if (steps.size() > stepsBefore) {
      steps.stream()
          .skip(stepsBefore)
          .filter(DraftStep::changes)
          .findFirst()
          .orElse(steps.getLast())
          .decide(what);
    }
  }

  /** Takes a loop, a condition, a here-document, or commands that depend on each other. */
  void compound(String written, String place, String title) {
    // Such a script runs without "set -e", which must not spread to the commands around it.
    boolean alone = written.contains("$?") || written.startsWith("#!");
    if (alone) {
      endScript();
    }
    DraftOrigin origin = new DraftOrigin(draft.nextOrigin(), place, title, written, written);
    inShell(origin, wrappers.expanded(written), Optional.empty());
    if (alone) {
      endScript();
    }
  }

  /** Takes text that must not run as it stands. */
  void byHand(String written, String place, String title, String why) {
    openTask(new DraftOrigin(draft.nextOrigin(), place, title, written, written), why);
    endScript();
  }

  void pipeline(String written, String place, String title) {
    String text = wrappers.expanded(written);
    if (task.filter(
                open ->
                    !Collections.disjoint(
                        ShellNames.setBy(open.origin().written()), ShellNames.readBy(text)))
            .isPresent()
        && TOOL.matcher(text).find()) {
      endTask();
    }
    String plain = CommandWrappers.plain(text);
    ShellWords words = new ShellWords(plain, variables, true);
    if (words.commands.isEmpty()) {
      comments.add(written);
      return;
    }
    String own = words.comment.isEmpty() ? title : words.comment;
    DraftOrigin origin = new DraftOrigin(draft.nextOrigin(), place, own, written, words.filled());
    List<String> first = words.commands.getFirst();
    String line = String.join(" ", first);
    boolean simple = words.shellOnly.isEmpty() && words.commands.size() == 1;
    if (line.matches("exit|logout|\\\\?q|quit")) {
      endScript();
      manual.leave();
      comments.add(place + ": " + written);
    } else if (wrappers.define(written)
        || takesSetting(origin, first, simple, words.commands.size() == 1)) {
      comments.add(place + ": " + written);
    } else if (simple && script.isEmpty() && line.matches("sleep\\x20[1-9][0-9]{0,5}[smh]?")) {
      endScript();
      add(List.of(new DraftStep().set("wait", first.getLast().replaceFirst("(?<=[0-9])$", "s"))));
    } else if (TOOL.matcher(plain).find()) {
      tool(origin, text, plain, words);
    } else {
      inShell(origin, text, Optional.empty());
    }
  }

  /** Takes a command that only sets something, or prints what no script needs. */
  private boolean takesSetting(
      DraftOrigin origin, List<String> words, boolean simple, boolean unpiped) {
    String text = origin.written();
    boolean fromScript =
        script.filter(open -> ShellNames.readBy(text).stream().anyMatch(open::hasSet)).isPresent();
    if (unpiped && !fromScript && ShellAssignments.areAll(words, text, simple)) {
      if (text.startsWith("export")
          || script
              .filter(open -> ShellNames.setBy(text).stream().anyMatch(open::touches))
              .isPresent()) {
        endScript();
      }
      ShellAssignments.take(origin, words, variables, settings, manual);
      return true;
    }
    if (simple && settings.chooses(origin, words)) {
      endScript();
      return true;
    }
    return simple
        && script.isEmpty()
        && ((words.getFirst().equals("echo") && !text.contains("$"))
            || String.join(" ", words).matches("set(\\x20([-+][euxo]+|pipefail))+"));
  }

  private void tool(DraftOrigin origin, String text, String plain, ShellWords words) {
    try {
      List<DraftStep> actions = typed.steps(origin, plain, words);
      endScript();
      add(actions);
      settings.afterTask(origin, variables);
    } catch (NotUnderstoodException why) {
      boolean informative = words.shellOnly.isEmpty() && TOOL.matcher(plain).lookingAt();
      inShell(origin, text, Optional.of(draft.reason(why)).filter(_ -> informative));
    }
  }

  private void inShell(DraftOrigin origin, String written, Optional<String> whyNoAction) {
    String text = ReadQuestions.asPlaceholders(written);
    boolean sameSession = manual.isInSession() && manual.ssh.isEmpty() && task.isPresent();
    // The script has a number of its own, because the checker may have refused the typed action.
    DraftOrigin own = origin.numbered(-origin.number());
    Optional<String> why = manual.reason(own, text);
    if (why.isPresent() && sameSession) {
      task =
          task.map(
              open -> new OpenTask(open.origin().followedBy(origin), open.why(), open.above()));
      return;
    }
    if (why.isPresent()) {
      openTask(origin, why.get());
      if (!manual.isInSession()) {
        endScript();
      }
      return;
    }
    // The script logs in by itself, so the login directly before it needs no task.
    task.filter(
            open ->
                manual.ssh.isPresent() && SshSession.openedBy(open.origin().written()).isPresent())
        .ifPresent(
            open -> {
              comments.addAll(0, open.above());
              task = Optional.empty();
            });
    endTask();
    if (script.isEmpty() && manual.ssh.isPresent() && SshSession.moves(text)) {
      manual.ssh.get().moves.add(ScriptPlaceholders.filled(text, variables));
      comments.add(origin.place() + ": " + written);
      return;
    }
    ScriptTarget command =
        manual.ssh.isPresent()
            ? new ScriptTarget(text, Optional.empty(), false, false)
            : ScriptTarget.of(text, settings, variables);
    if (script.filter(open -> !open.accepts(command)).isPresent()) {
      endScript();
    }
    if (script.isEmpty()) {
      script = Optional.of(new ShellScript(draft, variables, own, command, manual.ssh));
      aboveScript = new ArrayList<>();
    }
    aboveScript.addAll(comments);
    comments.clear();
    whyNoAction.ifPresent(reason -> aboveScript.add(draft.text("draft.note.script", reason)));
    manual.doubt(origin.title()).ifPresent(script.get()::decide);
    if (!text.equals(written)) {
      script.get().decide(draft.text("draft.todo.asked"));
    }
    script.get().add(command);
    settings.afterTask(origin, variables);
  }

  private void openTask(DraftOrigin origin, String why) {
    endScript();
    task = Optional.of(new OpenTask(origin, why, List.copyOf(comments)));
    comments.clear();
  }

  private void endTask() {
    task.ifPresent(
        open -> {
          List<DraftStep> made = manual.tasks(open.origin(), open.why());
          made.getFirst().commentFirst(open.above());
          steps.addAll(made);
          settings.afterTask(open.origin(), variables);
        });
    task = Optional.empty();
  }

  /** Completes the script or the task that is open. */
  void endScript() {
    endTask();
    if (script.isPresent()) {
      List<DraftStep> made = script.get().steps();
      made.getFirst().commentFirst(aboveScript);
      steps.addAll(made);
      script = Optional.empty();
    }
  }

  private void add(List<DraftStep> more) {
    if (!more.isEmpty()) {
      more.getFirst().commentFirst(comments);
      comments.clear();
      steps.addAll(more);
    }
  }
}
