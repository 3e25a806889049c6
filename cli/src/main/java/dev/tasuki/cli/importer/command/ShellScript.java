package dev.tasuki.cli.importer.command;

import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftOrigin;
import dev.tasuki.cli.importer.draft.DraftScript;
import dev.tasuki.cli.importer.draft.DraftStep;
import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.shell.CommandWrappers;
import dev.tasuki.cli.importer.shell.SecretReads;
import dev.tasuki.cli.importer.shell.ShellDefinitions;
import dev.tasuki.cli.importer.shell.ShellNames;
import dev.tasuki.cli.importer.shell.SshSession;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Collects commands that follow each other into one script step. The script begins in the state
 * that the commands before it have left, and offers its own to the steps after it.
 */
final class ShellScript {
  /** A step can have 100 variables. This limit leaves room for those of the next command. */
  private static final int MOST_VARIABLES = 60;

  private static final Pattern CHANGES_DIRECTORY =
      Pattern.compile(CommandWrappers.START + "(?:cd|pushd|popd)\\b");
  private static final Pattern CUTS_PIPE =
      Pattern.compile("\\|\\h*(?:head|grep\\h+-\\w*[qm])\\b|\\byes\\h*\\|");
  private static final Pattern RETURN =
      Pattern.compile("(?<![\\w./-])return(?=\\h+\\d|\\h*(?:[;\\n]|$))");

  final DraftOrigin origin;
  private final Draft draft;
  private final ShellVariables variables;
  private final DraftScript script;
  private final List<String> lines = new ArrayList<>();
  private final Map<String, String> given = new LinkedHashMap<>();
  private final Set<String> set = new HashSet<>();
  private final Set<String> decisions = new LinkedHashSet<>();
  private final Optional<String> directory;
  private final List<String> prelude = new ArrayList<>();
  private final ShellDefinitions definitions;
  private final ShellDefinitions.Earlier earlier;
  private final Optional<SshSession> ssh;
  private ScriptTarget target;

  ShellScript(
      Draft draft,
      ShellVariables variables,
      DraftOrigin origin,
      ScriptTarget first,
      Optional<SshSession> ssh) {
    this.draft = draft;
    this.variables = variables;
    this.origin = origin;
    target = first;
    script = new DraftScript(draft, "script");
    this.ssh = ssh;
    directory = variables.directory.filter(_ -> ssh.isEmpty());
    ssh.ifPresent(open -> open.moves.forEach(move -> prelude.add(reading(move))));
    definitions = variables.definitions;
    earlier = definitions.soFar();
    variables.exported().forEach(given::put);
  }

  /**
   * Whether there is room for the command, and it works on the same cluster or account as those
   * before it.
   */
  boolean accepts(ScriptTarget next) {
    if (given.size() >= MOST_VARIABLES) {
      return false;
    }
    return !next.usesTool() || !target.usesTool() || next.target().equals(target.target());
  }

  /** Whether the script has set this variable, or has read it. */
  boolean touches(String name) {
    return set.contains(name) || given.containsKey(name);
  }

  boolean hasSet(String name) {
    return set.contains(name);
  }

  void decide(String what) {
    decisions.add(what);
  }

  void add(ScriptTarget command) {
    target = command.usesTool() ? command : target;
    if (command.unsure()) {
      decide(draft.text("draft.todo.scriptTarget"));
    }
    String text = ScriptPlaceholders.filled(command.text(), variables);
    earlier.neededBy(text).forEach(one -> prelude.add(reading(one)));
    boolean defines = definitions.note(text);
    boolean inFunction = ShellDefinitions.hasFunction(text);
    lines.add(reading(inFunction ? text : CommandWrappers.replaced(text, RETURN, _ -> "exit")));
    if (ssh.isPresent()) {
      set.addAll(ShellNames.setBy(text));
      if (SshSession.moves(text)) {
        ssh.get().moves.add(text);
      }
      return;
    }
    ShellNames.unsetBy(text).forEach(variables::unset);
    for (String name : ShellNames.setBy(text)) {
      if (!defines
          && !text.contains(name + "=(")
          && (text.contains(name + "=") || !variables.isKnown(name))) {
        set.add(name);
        variables.offer(script, name, SecretReads.in(text));
      }
    }
    ShellNames.exportedBy(text).forEach(variables::export);
    // A block with a #! line is a program, whose directory does not outlast it.
    if (!text.startsWith("#!") && CHANGES_DIRECTORY.matcher(ShellNames.outer(text)).find()) {
      variables.offerDirectory(script);
    }
  }

  /**
   * Passes the script each variable that the text reads or only sometimes sets. Returns the text.
   */
  private String reading(String text) {
    Set<String> own = ShellNames.ownOf(text);
    Set<String> assigned = ShellNames.setBy(text);
    Set<String> names = ShellNames.readBy(text);
    names.addAll(assigned);
    names.removeIf(name -> ShellNames.isSetFirst(text, name));
    for (String name : names) {
      boolean local = own.contains(name) || (assigned.contains(name) && !variables.isKnown(name));
      if (!local && !set.contains(name)) {
        variables
            .forScript(name, ShellNames.hasDefault(text, name))
            .ifPresent(value -> given.put(name, value));
      }
    }
    return text;
  }

  private DraftStep onHost(SshSession session, String text) {
    session.variables.addAll(set);
    set.forEach(variables::setInShell);
    String login = ScriptPlaceholders.filled(session.login, variables);
    for (String name : ShellNames.readBy(login)) {
      variables.forScript(name, false).ifPresent(value -> script.env(name, value));
    }
    return script.shellThrough(login, text).comment(draft.text("draft.note.ssh"));
  }

  List<DraftStep> steps() {
    String body = String.join("\n", lines);
    boolean ownInterpreter = body.startsWith("#!");
    List<String> all = new ArrayList<>();
    if (ownInterpreter) {
      all.add(body.lines().findFirst().orElseThrow());
      body = body.substring(all.getFirst().length()).strip();
    } else if (!body.contains("$?")) {
      all.add(CUTS_PIPE.matcher(body).find() ? "set -e" : "set -eo pipefail");
    }
    given.forEach(
        (name, value) -> {
          if (DraftScript.maySet(name)) {
            script.env(name, value);
          } else {
            all.add("export " + name + "=\"$" + script.variable(name, value) + "\"");
          }
        });
    directory.ifPresent(value -> all.add("cd \"$" + script.variable("directory", value) + "\""));
    all.addAll(prelude);
    all.add(body);
    String text = String.join("\n", all);
    DraftStep step =
        ssh.isPresent()
            ? onHost(ssh.get(), text)
            : script.shell(ownInterpreter ? "" : "bash", text);
    target.target().ifPresent(name -> step.set("target", name));
    decisions.forEach(step::decide);
    if (!ShellDefinitions.hasFunction(body) && ShellNames.readsArguments(body)) {
      step.decide(draft.text("draft.todo.arguments"));
    }
    String title = origin.title().isBlank() ? DraftText.readable(lines.getFirst()) : origin.title();
    return draft.actions(
        new DraftOrigin(origin.number(), origin.place(), title, body, body), List.of(step));
  }
}
