package dev.tasuki.cli.importer.markdown;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.shell.CommandLines;
import dev.tasuki.runbook.draft.shell.SecretReads;
import dev.tasuki.runbook.draft.shell.ShellCode;
import dev.tasuki.runbook.draft.shell.ShellNames;
import dev.tasuki.runbook.draft.shell.ShellStatement;
import dev.tasuki.runbook.draft.shell.TerminalCommands;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Knows whether the machine, user, folder and environment of the next command are still those of
 * the runner. A machine is certain only if the author has named it, or if it makes no difference.
 * What is found in prose can only make a command manual, and never lets one run.
 */
final class Certainty {
  private static final String MACHINE = "(?:node|host|server|machine|instance)s?\\b";
  private static final Pattern LOGIN =
      Pattern.compile(
          "(?i)\\bssh\\s(?:in|on)?\\s?to\\b|\\blog\\s?(?:in|on)\\s?to\\s(?:\\S+\\s){0,3}"
              + MACHINE
              + "|\\b(?:on|from|(?:in)?to)\\s(?:the|an?|your)\\s(?:\\S+\\s)?bastion\\b|踏み台\\S{0,6}(?:で|から|に(?!な)|へ)|(?:ノード|サーバー?|ホスト|インスタンス)\\S{0,8}[にへ]\\s?(?:ssh|ログイン)");
  private static final Pattern ELSEWHERE =
      Pattern.compile(
          "(?i)\\bon\\s(?:the|each|every|an?|all)\\s(?:\\S+\\s){0,2}"
              + MACHINE
              + "|\\bbastion\\b|(?:ノード|サーバー?|ホスト|インスタンス)上?で");
  private static final String PLACE =
      "(?<!service\\s)(?:cluster|context|account|profile|kubeconfig)";
  private static final String PLACE_JA = "(?:クラスター?|コンテキスト|(?<!サービス)アカウント|プロファイル|kubeconfig)";

  /** Tells the reader to work on another cluster or account from here on. */
  private static final Pattern SWITCHES =
      Pattern.compile(
          "(?i)\\b(?:switch(?:ing)?|(?:log|sign)\\s?(?:in|on)(?:\\s?to)?|point|connect\\sto)\\s+(?:[^\\s.]+\\s+){0,5}?\\W?"
              + PLACE
              + "s?\\b|\\b(?:chang(?:e|ing)|set|select|choose|us(?:e|ing))\\s+(?:[^\\s.]+\\s+){0,4}?\\W?"
              + PLACE
              + "s?(?=\\W?\\s*(?:$|[.,:;(`]|(?:to|of|for|back|and)\\b))|\\bassume\\s+(?:\\S+\\s+){0,3}?role\\b"
              + "|\\b(?:on|in|against|from)\\s+(?:the\\s+(?:new|other|second(?:ary)?|target|destination|standby)|another)\\s+(?:\\S+\\s+)?"
              + PLACE
              + "\\b|"
              + PLACE_JA
              + "(?:[^。\\n]{0,20}?(?:切り?替え?|スイッチ)|\\s?(?:を変更|[にへ]\\s?(?:ログイン|サインイン|接続)))"
              + "|(?:新|新しい|別の?|もう一方の|(?:移行先|待機系)の?)\\s?"
              + PLACE_JA
              + "[上側]?(?:で|に対し)");

  /** Names a cluster or account. A second name means that the document has left the first. */
  private static final Pattern NAMES_PLACE =
      Pattern.compile("(?i)\\b(?:on|in|against)\\s+the\\s+(?!same\\b)(\\S+)\\s+(" + PLACE + ")\\b");

  private static final Pattern BASTION = Pattern.compile("(?i)bastion|jump|踏み台");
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
  private final boolean named;

  /** The variables whose values must stay in a person's shell. */
  private final Map<String, Cause> personal = new TreeMap<>();

  /** The automated statements whose effect a person could not get by typing them again. */
  private final List<String> unrepeatable = new ArrayList<>();

  private final OwnFolders folders = new OwnFolders();
  private final Map<String, String> places = new TreeMap<>();
  private int sectionLine;
  private Login login;

  private final Deque<Cause> sessions = new ArrayDeque<>();
  private final Map<Loss, Cause> lost = new TreeMap<>();
  private final Set<String> reported = new LinkedHashSet<>();

  private enum Loss {
    MACHINE,
    ENVIRONMENT,
    /** This and the next ones do not matter to a portable command. */
    HOST,
    VARIABLES,
    FOLDER,
    /** Documents often leave out the {@code cd} after {@code git clone}. */
    CLONE
  }

  /** What the logins so far were for, as the first command after each shows. */
  private enum Login {
    NONE,
    UNUSED,
    /** For work on that machine, in the current section. */
    LOCAL_WORK,
    /** For such work in earlier sections, which says nothing of where kubectl runs. */
    FINISHED,
    /** The machine may be the place from which the cluster is reached. */
    WORKPLACE
  }

  private record Cause(int line, String words) {}

  /**
   * Begins a document. A sign of another machine holds for all of it, since it may come late.
   *
   * @param named whether the author has said that its commands are for the draft's runner
   */
  Certainty(Draft draft, String document, boolean named) {
    this.draft = draft;
    this.named = named;
    login = BASTION.matcher(document).find() ? Login.WORKPLACE : Login.NONE;
    List<String> lines = named ? document.lines().toList() : List.of();
    for (int at = 0; at < lines.size(); at++) {
      int line = at + 1;
      String text = lines.get(at);
      Stream.of(LOGIN, ELSEWHERE)
          .flatMap(sign -> sign.matcher(text).results())
          .forEach(found -> lose(Loss.HOST, line, found.group()));
      ShellStatement.foreignPrompt(List.of(text))
          .filter(prompt -> prompt.contains("@"))
          .ifPresent(prompt -> lose(Loss.HOST, line, prompt));
    }
  }

  /** Whether a person types the next command where the scripts run. */
  boolean isOnRunner() {
    return named && !inSession() && !lost.containsKey(Loss.MACHINE) && !lost.containsKey(Loss.HOST);
  }

  boolean inSession() {
    return !sessions.isEmpty();
  }

  /** No shell command is typed into the console of a database, so that ends with its section. */
  void beginSection(int line, String title) {
    sessions.removeIf(session -> CONSOLE.matcher(session.words()).matches());
    sectionLine = line;
    if (login == Login.UNUSED || login == Login.LOCAL_WORK) {
      login = login == Login.UNUSED ? Login.WORKPLACE : Login.FINISHED;
    }
    read(line, title);
  }

  /** Takes a heading, a paragraph or a comment. */
  void read(int line, String prose) {
    Matcher found = LOGIN.matcher(prose);
    if (found.find()) {
      lose(Loss.MACHINE, line, found.group());
      logIn();
    }
    SWITCHES.matcher(prose).results().forEach(it -> lose(Loss.ENVIRONMENT, line, it.group()));
    for (MatchResult place : NAMES_PLACE.matcher(prose).results().toList()) {
      String first = places.putIfAbsent(place.group(2).toLowerCase(Locale.ROOT), place.group(1));
      if (first != null && !first.equalsIgnoreCase(place.group(1))) {
        lose(Loss.ENVIRONMENT, line, place.group());
      }
    }
  }

  private void logIn() {
    login = login == Login.WORKPLACE ? login : Login.UNUSED;
  }

  /** What a text may ask a person to type. */
  static List<String> commandsIn(String prose) {
    return Stream.concat(
            INLINE
                .matcher(prose)
                .results()
                .map(found -> found.group(1))
                .filter(code -> code.contains(" ")),
            prose
                .lines()
                .map(one -> one.replaceFirst("^\\h*(?:[-*+$]|\\d+\\.)?\\h*", ""))
                .filter(CommandLines::isCommand))
        .toList();
  }

  static Stream<String> sureCommandsIn(String prose) {
    return commandsIn(prose).stream().filter(CommandLines::isCommand);
  }

  /** Takes a statement that a script runs. */
  void automated(String statement) {
    personal.keySet().removeAll(ShellNames.setBy(statement));
    if (folders.take(statement) && !named) {
      unrepeatable.add(statement);
    }
  }

  /** Takes a prompt that names a machine or a user. */
  void prompt(int line, String prompt) {
    if (sessions.isEmpty()) {
      lose(Loss.MACHINE, line, prompt);
      login = Login.WORKPLACE;
    }
  }

  /** Leaves to a person the statements whose effect a manual command may need. */
  void handOver(String command) {
    if (named || !PortableCommands.is(command, false)) {
      unrepeatable.forEach(draft::leaveToPerson);
    }
  }

  /** Takes a command that a person types, in a shell that no script shares. */
  void byHand(int line, String command) {
    if (CommandLines.isTooLong(command)) {
      lose(Loss.ENVIRONMENT, line, command);
      return;
    }
    boolean inherits = ShellNames.readBy(command).stream().anyMatch(personal::containsKey);
    for (String name : ShellNames.setBy(command)) {
      // A form records its answers, and can take neither an array nor a place on another machine.
      if (inherits
          || inSession()
          || CommandValues.namesCredential(name)
          || SecretReads.in(command)
          || command.contains(name + "=(")
          || !PortableCommands.is(command, false)) {
        personal.put(name, new Cause(line, command));
      }
    }
    // A placeholder may have an apostrophe, and then looks like a redirection before a quote.
    Optional<TerminalCommands.Found> terminal =
        TerminalCommands.in(command.replaceAll("<(\\w[^<>\\n']*)'([^<>\\n']*)>", "<$1$2>"));
    if (terminal.filter(found -> found.need() == TerminalCommands.Need.SESSION).isPresent()) {
      sessions.push(new Cause(line, terminal.get().command()));
      if (command.startsWith("ssh ")) {
        logIn();
      }
    } else if (leaves(command)) {
      if (sessions.poll() == null && command.matches("(?:exit|logout).*")) {
        // The document was in a session whose beginning it does not show.
        lose(Loss.HOST, line, command);
      }
    } else if (SELECTS.matcher(command).find()) {
      lose(Loss.ENVIRONMENT, line, command);
    } else {
      noteUseOfLogin(command);
      if (sessions.isEmpty()) {
        changesShell(line, command);
      }
    }
  }

  private void noteUseOfLogin(String command) {
    if (login == Login.UNUSED && command.contains(" ") && !moves(command)) {
      boolean prepares = SETS.matcher(command).find() || command.contains("kubectl ");
      login = prepares || PortableCommands.is(command, false) ? Login.WORKPLACE : Login.LOCAL_WORK;
    }
  }

  /** Takes a command of an automated statement that later scripts cannot repeat. */
  void notCarried(int line, String statement, String command) {
    if (changesShell(line, command)) {
      unrepeatable.add(statement);
    }
  }

  /** Takes an array that a script has set, which no later step can get. */
  void notCarried(int line, String statement, Set<String> names) {
    names.forEach(name -> personal.put(name, new Cause(line, statement)));
    unrepeatable.add(statement);
  }

  static boolean moves(String command) {
    return MOVES.matcher(ShellNames.outer(command)).find();
  }

  private boolean changesShell(int line, String command) {
    String code = ShellNames.outer(command);
    boolean sets = SETS.matcher(code).find() || ShellNames.function(command).isPresent();
    if (code.matches("(?s)git\\h+clone\\h.*")) {
      lose(Loss.CLONE, line, command);
    }
    if (moves(command)) {
      folders.leave();
      lose(Loss.FOLDER, line, command);
    }
    if (sets) {
      Set<String> names = ShellNames.exportedBy(command);
      boolean harmless =
          !names.isEmpty()
              && SETS.matcher(code).results().count() == 1
              && names.stream().noneMatch(PortableCommands.SETTINGS.asMatchPredicate());
      lose(harmless ? Loss.VARIABLES : Loss.ENVIRONMENT, line, command);
    }
    return sets || moves(command);
  }

  static boolean leaves(String command) {
    return command.matches("(?:exit|logout|quit|\\\\q);?(?:\\h+#.*)?");
  }

  private void lose(Loss what, int line, String words) {
    lost.putIfAbsent(what, new Cause(line, words));
  }

  /** Why a command may not be meant for the runner as it is; empty if nothing says so. */
  Optional<String> doubt(String command) {
    // Nobody types kubectl into the container that kubectl has opened in an earlier section.
    boolean ofCluster = command.matches("(?s)(?:kubectl|oc|helm)\\h.*");
    if (ofCluster) {
      sessions.removeIf(
          one -> one.line() < sectionLine && one.words().matches("(?s)(?:kubectl|oc|chroot)\\h.*"));
    }
    boolean loggedOut =
        login == Login.FINISHED
            && ofCluster
            && !CommandLines.isTooLong(command)
            && PortableCommands.is(command, false);
    if (inSession()
        && !(loggedOut
            && sessions.getLast().words().startsWith("ssh ")
            && sessions.getFirst().line() < sectionLine)) {
      return Optional.of(report("draft.why.session", sessions.getFirst()));
    }
    for (String name : ShellNames.readBy(command)) {
      if (personal.containsKey(name)) {
        return Optional.of(draft.text("draft.why.personal", name));
      }
    }
    if (CommandLines.isTooLong(command)) {
      return Optional.empty();
    }
    if (moves(command)) {
      lost.remove(Loss.CLONE);
    }
    if (named && command.matches("cd\\h+[/~][^;|]*")) {
      lost.remove(Loss.FOLDER);
    }
    boolean portable = PortableCommands.is(command, false);
    for (Map.Entry<Loss, Cause> one : lost.entrySet()) {
      String key =
          switch (one.getKey()) {
            case MACHINE -> loggedOut ? "" : "draft.why.machine";
            case ENVIRONMENT -> "draft.why.environment";
            case HOST -> portable ? "" : "draft.why.machine";
            case VARIABLES ->
                portable || !(named || folders.isInside()) ? "" : "draft.why.environment";
            case CLONE -> command.matches("(?s)git\\h+(?!clone|-C).*") ? "draft.why.folder" : "";
            case FOLDER ->
                portable || !(named || folders.worksAnywhere(command)) ? "" : "draft.why.folder";
          };
      if (!key.isEmpty()) {
        return Optional.of(report(key, one.getValue()));
      }
    }
    return Optional.empty();
  }

  /** The reason, if a command needs a certain machine and nobody has said which. */
  Optional<String> unknownMachine(String command) {
    if (named || folders.worksAnywhere(command)) {
      return Optional.empty();
    }
    reported.add(draft.text("draft.todo.runner"));
    return Optional.of(draft.text("draft.why.noRunner"));
  }

  private String report(String key, Cause cause) {
    String why = draft.text(key, DraftText.shown(cause.words(), 60), String.valueOf(cause.line()));
    reported.add(draft.text("draft.todo.uncertain", why));
    return why;
  }

  /** One TODO for each cause that made commands manual. */
  List<String> losses() {
    return List.copyOf(reported);
  }
}
