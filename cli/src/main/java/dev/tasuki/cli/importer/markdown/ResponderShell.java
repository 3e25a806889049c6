package dev.tasuki.cli.importer.markdown;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftScript;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.shell.CommandLines;
import dev.tasuki.runbook.draft.shell.ShellNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Sees to it that the shell in which a responder types has what earlier scripts have set. */
final class ResponderShell {
  private final Draft draft;
  private final Certainty certainty;
  private final ShellHistory history;

  /** The lines that a person's shell lacks for the manual commands that are being collected. */
  private final Set<String> lacking = new LinkedHashSet<>();

  /** The automated statements that have set each variable. */
  private final Map<String, Set<String>> setters = new HashMap<>();

  private boolean onRunner;

  ResponderShell(Draft draft, Certainty certainty, ShellHistory history) {
    this.draft = draft;
    this.certainty = certainty;
    this.history = history;
  }

  /** Takes a statement that a script runs. */
  void automated(String statement) {
    certainty.automated(statement);
    ShellNames.setBy(statement)
        .forEach(name -> setters.computeIfAbsent(name, _ -> new HashSet<>()).add(statement));
  }

  /** Takes a text. What a command in it needs from a script is left to the person too. */
  void read(int line, String prose) {
    certainty.read(line, prose);
    for (String command : Certainty.commandsIn(prose)) {
      if (!certainty.inSession() && CommandLines.isCommand(command)) {
        certainty.handOver(command);
        settersFor(command).forEach(draft::leaveToPerson);
      }
      typed(line, command);
    }
  }

  Stream<String> settersFor(String command) {
    return ShellNames.readBy(command).stream()
        .flatMap(name -> setters.getOrDefault(name, Set.of()).stream());
  }

  /** The lines that a person has to type before the commands in a text; empty if there are none. */
  String preparationFor(String prose) {
    Certainty.sureCommandsIn(prose)
        .filter(_ -> !certainty.inSession())
        .flatMap(command -> history.lackedFor(command).stream())
        .filter(line -> history.computedBy(line).isEmpty())
        .forEach(line -> lacking.add(DraftScript.typed(line.text())));
    return preparation("");
  }

  /** A line that gives the same result again is shown to the person. Any other becomes manual. */
  void byHand(int line, String command) {
    onRunner |= certainty.isOnRunner();
    if (!certainty.inSession() && !CommandLines.isTooLong(command)) {
      certainty.handOver(command);
      List<ShellHistory.Line> lines = history.lackedFor(command);
      for (ShellHistory.Line one : lines) {
        history.computedBy(one).ifPresent(draft::leaveToPerson);
        lacking.add(DraftScript.typed(one.text()));
      }
      history.exportFor(lines).ifPresent(lacking::add);
    }
    typed(line, command);
  }

  private void typed(int line, String command) {
    boolean inSession = certainty.inSession();
    certainty.byHand(line, command);
    if (!inSession && !CommandLines.isTooLong(command)) {
      history.forget(command);
      ShellNames.setBy(command).stream()
          .filter(history::exports)
          .forEach(name -> certainty.byHand(line, "export " + name));
    }
  }

  /** What a person has to know to type the commands that were collected. */
  String preparation(String written) {
    List<String> text = new ArrayList<>();
    if (onRunner) {
      text.add(draft.text("draft.ask.onRunner", draft.runner()));
    }
    if (!DraftText.credentials(written).isEmpty()) {
      text.add(draft.text("draft.ask.masked"));
    }
    if (!lacking.isEmpty()) {
      text.add(draft.text("draft.ask.lacking") + "\n```\n" + String.join("\n", lacking) + "\n```");
    }
    onRunner = false;
    lacking.clear();
    return String.join("\n", text);
  }
}
