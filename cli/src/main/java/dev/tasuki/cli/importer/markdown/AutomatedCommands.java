package dev.tasuki.cli.importer.markdown;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftOrigin;
import dev.tasuki.runbook.draft.DraftScript;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.command.SingleCommand;
import dev.tasuki.runbook.draft.shell.SecretReads;
import dev.tasuki.runbook.draft.shell.ShellCode;
import dev.tasuki.runbook.draft.shell.ShellNames;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Drafts the script or the typed change for commands that run together. */
final class AutomatedCommands {
  private static final Pattern OF_THE_MACHINE =
      Pattern.compile(
          "HOME|PATH|USER|PWD|SHELL|HOSTNAME|RANDOM|TMPDIR|E?UID|IFS|SECONDS|LANG|PIPESTATUS|BASH\\w*|_");
  private static final Pattern COMPOUND =
      Pattern.compile("\\n|\\b(?:if|for|while|until|case)\\h|\\{\\h");
  private static final Pattern CUTS_PIPE =
      Pattern.compile("\\|\\h*(?:head|grep\\h+-\\w*[qm])\\b|\\byes\\h*\\|");

  final List<DraftStep> steps = new ArrayList<>();

  /** The earlier lines that the script repeats. */
  final List<ShellHistory.Line> setUp;

  /** Its script, if that has a check whose failure a responder judges. */
  Optional<String> checking = Optional.empty();

  private final Draft draft;
  private final ShellHistory history;
  private final CommandValues values;
  private final DraftScript script;
  private final List<String> body = new ArrayList<>();
  private final Set<String> computed = new LinkedHashSet<>();

  /**
   * Drafts them.
   *
   * @param origin with the commands as its text. The number after its own is that of the script
   */
  AutomatedCommands(
      Draft draft,
      ShellHistory history,
      Certainty certainty,
      String document,
      DraftOrigin origin,
      int line,
      List<String> commands) {
    this.draft = draft;
    this.history = history;
    values = new CommandValues(draft, line);
    script = new DraftScript(draft, "run" + line);
    setUp = history.neededBy(commands);
    List<String> head = new ArrayList<>(setUp.stream().map(ShellHistory.Line::text).toList());
    history.exportFor(setUp).ifPresent(head::add);
    boolean program = origin.written().startsWith("#!");
    boolean judged = !program && !origin.written().contains("$?");

    for (String command : commands) {
      String filled = CommandValues.marked(command, values::value);
      // On lines of their own, each command ends the script if it fails, which "a && b" does not.
      boolean simple = !program && !COMPOUND.matcher(ShellNames.outer(filled)).find();
      List<String> parts = simple ? ShellCode.pipelines(filled) : List.of(filled);
      for (int i = 0; i < parts.size(); i++) {
        String one = parts.get(i);
        // A check that guards a change, as in "a && b", still ends the script.
        boolean check =
            judged && Checks.is(one) && parts.stream().skip(i + 1L).allMatch(Checks::onlyReads);
        supplyVariables(one);
        body.add(check ? Checks.noted(one) : one);
        if (check) {
          checking = Optional.of(script.id());
        }
        if (!program) {
          remember(command, one, certainty, line);
        }
      }
    }
    String text = String.join("\n", body);
    steps.addAll(values.form(origin.written()));
    DraftOrigin filled = origin.filled(text);
    Optional<List<DraftStep>> typed =
        head.isEmpty() ? SingleCommand.change(draft, filled) : Optional.empty();
    if (typed.isPresent()) {
      steps.addAll(typed.get());
      return;
    }
    if (judged) {
      head.addFirst("set -eo pipefail");
    } else if (!head.isEmpty()) {
      head.addFirst("set -e");
      head.add("set +e");
    }
    // Only the command that cuts its own pipe does without pipefail.
    body.forEach(one ->
        head.add(
            judged && CUTS_PIPE.matcher(one).find()
                ? "set +o pipefail\n" + one + "\nset -o pipefail"
                : one));
    for (String name : computed) {
      if (history.isRead(name) || reads(document, name) > reads(origin.written(), name)) {
        head.add(output(name, text));
      } else {
        history.drop(name, script.id());
      }
    }
    checking.ifPresent(_ -> head.add("exit \"${check_failed:-0}\""));
    DraftStep step = script.shell("bash", String.join("\n", head));
    checking.ifPresent(_ -> step.input("exitCodes", List.of(0, Checks.FAILED)));
    steps.addAll(draft.actions(filled.numbered(-origin.number()), List.of(step)));
  }

  /** A variable that nothing has set is asked for. If a file may have set it, the shell checks. */
  private void supplyVariables(String command) {
    for (String name : ShellNames.readBy(command)) {
      boolean own =
          ShellNames.ownOf(command).contains(name)
              || (ShellNames.setBy(command).contains(name)
                  && !command.matches("(?:export\\h+)?" + name + "=[^;&\\n]*"));
      if (!own
          && !history.knows(name)
          && !OF_THE_MACHINE.matcher(name).matches()
          && !ShellNames.hasDefault(command, name)) {
        String line =
            history.hasLoadedFile()
                ? ": \"${" + name + ":?}\""
                : name + "=" + values.value(CommandValues.variable(name, command), "");
        if (!body.contains(line)) {
          body.add(line);
        }
        if (new ShellHistory().keep(command, script.id())) {
          // Later scripts repeat the command, and so need the value too.
          history.keep(line, script.id());
        }
      }
    }
  }

  private void remember(String statement, String command, Certainty certainty, int line) {
    if (history.keep(command, script.id())) {
      return;
    }
    boolean assignment = command.matches("(?s)export\\h+\\w+=.*");
    if (!assignment) {
      certainty.notCarried(
          line, statement, command.replaceAll(DraftText.OPEN + ".*?" + DraftText.CLOSE, "…"));
    }
    for (String name : ShellNames.setBy(command)) {
      if (command.contains(name + "=(") || !name.matches("[A-Za-z]\\w*")) {
        certainty.notCarried(line, statement, Set.of(name));
      } else {
        computed.add(name);
        String value = "steps." + script.id() + ".outputs." + outputName(name) + ".value()";
        history.keep(
            name,
            draft.parameters().typed(value, typeOf(name, String.join("\n", body))),
            assignment,
            script.id(),
            statement);
      }
    }
  }

  private String output(String name, String text) {
    script.output(outputName(name), typeOf(name, text));
    return "printf '%s<<TASUKI_END\\n%%s\\nTASUKI_END\\n' \"${%s-}\" >> \"$TASUKI_OUTPUT\""
        .formatted(outputName(name), name);
  }

  /** The prefix avoids the reserved words of expressions. */
  private static String outputName(String variable) {
    return "var_" + variable;
  }

  private static String typeOf(String name, String script) {
    boolean secret =
        CommandValues.namesCredential(name)
            || SecretReads.in(
                script.substring(Math.max(0, script.indexOf(name + "="))).split("\\n\\w+=", 2)[0]);
    return secret ? "secret" : "string";
  }

  static long reads(String text, String name) {
    return Pattern.compile("(?:\\$\\{?|export\\h+)" + name + "\\b").matcher(text).results().count();
  }
}
