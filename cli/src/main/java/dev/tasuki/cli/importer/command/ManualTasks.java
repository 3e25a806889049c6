package dev.tasuki.cli.importer.command;

import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftOrigin;
import dev.tasuki.cli.importer.draft.DraftParameters;
import dev.tasuki.cli.importer.draft.DraftScript;
import dev.tasuki.cli.importer.draft.DraftStep;
import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.draft.NotUnderstoodException;
import dev.tasuki.cli.importer.draft.ProseWords;
import dev.tasuki.cli.importer.shell.CommandLines;
import dev.tasuki.cli.importer.shell.CommandWrappers;
import dev.tasuki.cli.importer.shell.SecretReads;
import dev.tasuki.cli.importer.shell.ShellNames;
import dev.tasuki.cli.importer.shell.SshSession;
import dev.tasuki.cli.importer.shell.TerminalCommands;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides which commands cannot be scripts, and makes manual tasks of them. */
final class ManualTasks {
  /** Something left out, or a synopsis such as {@code [start|stop]}, which a shell would pipe. */
  private static final Pattern INCOMPLETE =
      Pattern.compile(
          "(?<![^\\s=])(?:\\[?\\.\\.\\.]?|…|[\\[{][\\w-]++(?:\\|[\\w-]++)++[\\]}])(?!\\S)");

  private final Draft draft;
  private final String document;
  private final ShellVariables variables;
  private final ShellSettings settings;

  /** The command that opened a session, until the document leaves it. */
  private Optional<String> login = Optional.empty();

  /** Whether the login was under the current heading. If so, later commands run in its session. */
  private boolean inSession;

  /** The user and host that the prompts of the current block show. */
  Optional<String> prompt = Optional.empty();

  /** The session, if scripts can join it. */
  Optional<SshSession> ssh = Optional.empty();

  ManualTasks(Draft draft, String document, ShellVariables variables, ShellSettings settings) {
    this.draft = draft;
    this.document = document;
    this.variables = variables;
    this.settings = settings;
  }

  /** Why a command cannot be a script; empty if it can. */
  Optional<String> reason(DraftOrigin origin, String text) {
    Optional<TerminalCommands.Found> found = TerminalCommands.in(text);
    if (found.isPresent()) {
      String command = DraftText.line(DraftText.masked(found.get().command()), 60);
      if (found.get().need() == TerminalCommands.Need.SESSION) {
        login = Optional.of(command);
        // A second ssh is more often the next host than a hop from the first.
        ssh = inSession && ssh.isEmpty() ? Optional.empty() : SshSession.openedBy(text);
        inSession = true;
      }
      boolean endless = found.get().need() == TerminalCommands.Need.ENDLESS;
      return Optional.of(
          endless
              ? draft.text("draft.why.endless", command)
              : draft.text("draft.why.terminal", command));
    }
    if (inSession
        && ssh.filter(open -> Collections.disjoint(open.variables, ShellNames.readBy(text)))
            .isEmpty()) {
      return login.map(command -> draft.text("draft.why.session", command));
    }
    if (SecretReads.prints(text)) {
      return Optional.of(draft.text("draft.why.printsSecret"));
    }
    boolean incomplete =
        !text.startsWith("echo") && INCOMPLETE.matcher(CommandWrappers.code(text)).find();
    if (incomplete || CommandLines.isProse(text)) {
      return Optional.of(draft.text("draft.why.unclear"));
    }
    try {
      draft.requireAccepted(origin);
      return Optional.empty();
    } catch (NotUnderstoodException why) {
      return Optional.of(draft.reason(why));
    }
  }

  /** What the author has to decide about a script that may be meant for another machine. */
  Optional<String> doubt(String title) {
    if (inSession) {
      return Optional.empty();
    }
    return login
        .or(() -> prompt)
        .or(() -> Optional.of(DraftText.masked(title)).filter(ProseWords.ELSEWHERE::in))
        .map(hint -> draft.text("draft.todo.session", DraftText.line(hint, 100)));
  }

  boolean isInSession() {
    return inSession;
  }

  void endSection() {
    ssh = Optional.empty();
    inSession = false;
  }

  void leave() {
    login = Optional.empty();
    endSection();
  }

  /** A responder enters the variables that the command sets and the rest of the document reads. */
  List<DraftStep> tasks(DraftOrigin origin, String why) {
    String text = origin.written();
    boolean literal = Pattern.compile("<<-?\\s*['\"\\\\]").matcher(text).find();
    ShellNames.setBy(text).forEach(variables::setInShell);
    ShellWords words = new ShellWords(text, variables, false);
    Map<String, Object> fields = new LinkedHashMap<>();
    Map<String, String> names = new LinkedHashMap<>();
    for (String name : ShellNames.setBy(text)) {
      if (DraftText.namesSecret(name)) {
        variables.assign(name, DraftScript.secret(name));
      } else if (isReadElsewhere(name, text)) {
        String field = DraftParameters.free(name, "value", fields.keySet());
        fields.put(field, draft.text("draft.field.value", name));
        names.put(name, field);
      }
    }
    DraftOrigin whole =
        new DraftOrigin(
            origin.number(),
            origin.place(),
            origin.title().isEmpty() ? text : origin.title(),
            String.join("\n", settings.written.values()) + "\n" + text,
            String.join("\n", settings.filled.values()) + "\n" + (literal ? text : words.filled()));
    List<DraftStep> tasks = draft.byHand(whole, why, !ReadingCommands.onlyRead(words), fields);
    names.forEach((name, field) -> variables.assign(name, Draft.field(tasks.getLast(), field)));
    return tasks;
  }

  boolean isReadElsewhere(String name, String command) {
    Pattern read = Pattern.compile("\\$\\{?" + name + "\\b");
    return read.matcher(document).results().count() > read.matcher(command).results().count();
  }
}
