package dev.tasuki.cli.importer.markdown;

import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.shell.CommandLines;
import dev.tasuki.cli.importer.shell.ShellCode;
import dev.tasuki.cli.importer.shell.ShellNames;
import dev.tasuki.cli.importer.shell.TerminalCommands;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Knows whether the machine, user, folder and environment of the next command are still those of
 * the runner. What it finds in prose can only make a command manual, and never lets one run.
 */
final class Certainty {
  private static final String MACHINE = "(?:node|host|server|machine|instance)s?\\b";
  private static final Pattern LOGIN =
      Pattern.compile(
          "(?i)\\bssh\\s(?:in|on)?\\s?to\\b|\\blog\\s?(?:in|on)\\s?to\\s(?:\\S+\\s){0,3}"
              + MACHINE
              + "|\\bbastion\\b|踏み台|(?:ノード|サーバー?|ホスト|インスタンス)\\S{0,8}[にへ]\\s?(?:ssh|ログイン)");
  private static final Pattern ELSEWHERE =
      Pattern.compile(
          "(?i)\\bon\\s(?:the|each|every|an?|all)\\s(?:\\S+\\s){0,2}"
              + MACHINE
              + "|(?:ノード|サーバー?|ホスト|インスタンス)上?で");
  private static final Pattern INLINE = Pattern.compile("`([^`\\n]+)`");
  private static final Pattern CONSOLE =
      Pattern.compile("(?s).*\\b(?:psql|mysql|mariadb|mongo(?:sh)?|cqlsh|redis-cli|sqlite3)\\b.*");

  /** Chooses a cluster, account or namespace for later commands, which Tasuki does by targets. */
  static final Pattern SELECTS =
      Pattern.compile(
          "\\b(?:use-context|set-context|update-kubeconfig|get-credentials|kubectx|kubens|oc\\h+(?:project|login))\\b"
              + "|\\bexport\\h[^\\n;&|]*\\b(?:KUBECONFIG|AWS_(?:\\w*PROFILE|ACCESS_KEY_ID))\\b"
              + "|(?m:^(?:KUBECONFIG|AWS_PROFILE)=\\S*$)");

  private static final Pattern MOVES =
      Pattern.compile(ShellCode.START + "(?:cd|pushd|popd)(?![\\w-])");
  private static final Pattern SETS =
      Pattern.compile(ShellCode.START + "(?:export|unset|source|\\.|eval|alias|umask)\\h");

  private final Draft draft;
  private final Deque<Cause> sessions = new ArrayDeque<>();
  private final Map<Loss, Cause> lost = new TreeMap<>();
  private final Set<String> reported = new LinkedHashSet<>();

  private enum Loss {
    MACHINE,
    ENVIRONMENT,
    /** Matters only to commands that work on the machine itself, unlike kubectl. Likewise next. */
    HOST,
    FOLDER,
    /** Documents often leave out the {@code cd} after {@code git clone}. */
    CLONE
  }

  private record Cause(int line, String words) {}

  Certainty(Draft draft) {
    this.draft = draft;
  }

  /** No shell command is typed into the console of a database, so that ends with its section. */
  void beginSection(int line, String title) {
    sessions.removeIf(session -> CONSOLE.matcher(session.words()).matches());
    read(line, title);
  }

  /** Takes a heading, a paragraph or a comment. */
  void read(int line, String prose) {
    LOGIN.matcher(prose).results().forEach(found -> lose(Loss.MACHINE, line, found.group()));
    ELSEWHERE.matcher(prose).results().forEach(found -> lose(Loss.HOST, line, found.group()));
    INLINE
        .matcher(prose)
        .results()
        .map(found -> found.group(1))
        .filter(code -> code.contains(" "))
        .forEach(code -> byHand(line, code));
    prose
        .lines()
        .map(one -> one.replaceFirst("^\\h*(?:[-*+$]|\\d+\\.)?\\h*", ""))
        .filter(CommandLines::isCommand)
        .forEach(code -> byHand(line, code));
  }

  /** Takes a prompt that names a machine or a user. */
  void prompt(int line, String prompt) {
    if (sessions.isEmpty()) {
      lose(Loss.MACHINE, line, prompt);
    }
  }

  /** Takes a command that a person types, in a shell that no script shares. */
  void byHand(int line, String command) {
    if (CommandLines.isTooLong(command)) {
      lose(Loss.ENVIRONMENT, line, command);
      return;
    }
    Optional<TerminalCommands.Found> terminal = TerminalCommands.in(command);
    if (terminal.filter(found -> found.need() == TerminalCommands.Need.SESSION).isPresent()) {
      sessions.push(new Cause(line, terminal.get().command()));
    } else if (leaves(command)) {
      sessions.poll();
    } else if (SELECTS.matcher(command).find()) {
      lose(Loss.ENVIRONMENT, line, command);
    } else if (sessions.isEmpty()) {
      notCarried(line, command);
    }
  }

  /** Takes a command whose effect on the shell later scripts cannot repeat. */
  void notCarried(int line, String command) {
    String code = ShellNames.outer(command);
    if (code.matches("(?s)git\\h+clone\\h.*")) {
      lose(Loss.CLONE, line, command);
    }
    if (MOVES.matcher(code).find()) {
      lose(Loss.FOLDER, line, command);
    }
    if (SETS.matcher(code).find() || ShellNames.function(command).isPresent()) {
      lose(Loss.ENVIRONMENT, line, command);
    }
  }

  static boolean leaves(String command) {
    return command.matches("(?:exit|logout|quit|\\\\q);?(?:\\h+#.*)?");
  }

  private void lose(Loss what, int line, String words) {
    lost.putIfAbsent(what, new Cause(line, words));
  }

  /** Why a command may not be meant for the runner as it is; empty if nothing says so. */
  Optional<String> doubt(String command) {
    if (!sessions.isEmpty()) {
      return Optional.of(report("draft.why.session", sessions.getFirst()));
    }
    boolean remote = command.matches("(?:kubectl|oc|helm|aws)\\h(?s:.*)");
    boolean files =
        command.matches(
            "(?s).*(?:\\h(?:-f|--filename|--values|-k|cp|sync)\\b|[\\h=]\\.|file://|\\h[<>]\\h).*");
    if (MOVES.matcher(ShellNames.outer(command)).find()) {
      lost.remove(Loss.CLONE);
    }
    if (command.matches("cd\\h+[/~][^;|]*") && lost.keySet().equals(Set.of(Loss.FOLDER))) {
      lost.clear();
    }
    for (Map.Entry<Loss, Cause> one : lost.entrySet()) {
      String key =
          switch (one.getKey()) {
            case MACHINE -> "draft.why.machine";
            case ENVIRONMENT -> "draft.why.environment";
            case HOST -> remote && !files ? "" : "draft.why.machine";
            case CLONE -> command.matches("(?s)git\\h+(?!clone|-C).*") ? "draft.why.folder" : "";
            case FOLDER -> remote && !files ? "" : "draft.why.folder";
          };
      if (!key.isEmpty()) {
        return Optional.of(report(key, one.getValue()));
      }
    }
    return Optional.empty();
  }

  private String report(String key, Cause cause) {
    String words = DraftText.line(DraftText.masked(cause.words()), 60);
    String why = draft.text(key, words, String.valueOf(cause.line()));
    reported.add(draft.text("draft.todo.uncertain", why));
    return why;
  }

  /** One TODO for each cause that made commands manual. */
  List<String> losses() {
    return List.copyOf(reported);
  }
}
