package dev.tasuki.cli.importer.markdown;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.shell.CommandLines;
import dev.tasuki.runbook.draft.shell.SecretReads;
import dev.tasuki.runbook.draft.shell.ShellCode;
import dev.tasuki.runbook.draft.shell.ShellNames;
import dev.tasuki.runbook.draft.shell.SimpleCommand;
import dev.tasuki.runbook.draft.shell.TerminalCommands;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what keeps a command from being a script, wherever it runs. */
final class CommandDoubts {
  /** Something left out, a synopsis such as {@code [start|stop]}, or a remark in parentheses. */
  private static final Pattern INCOMPLETE =
      Pattern.compile(
          "(?<![^\\s=])(?:\\[?\\.\\.\\.]?|…|[\\[{][\\w-]++(?:\\|[\\w-]++)++[\\]}]|\\[-[^\\]]*])(?!\\S)"
              + "|[\\w\"']\\h+\\([\\p{L}_][^()]*\\)\\h*$|[（）※←→]");

  private static final Pattern UNKNOWN_PLACEHOLDER =
      Pattern.compile(
          "(?<=[\\h=/-])\\[-?\\p{L}[\\p{L}\\w\\h-]{3,}]|\\{\\{\\h*(?!end|else|range|json|if|index)\\p{L}[^{}]*}}|(?<=[\\h/])(?<!(?:-l|--selector)[\\h=][\\w.-]{1,99}/)[a-z]+[-_]name(?!\\S)|/path/to/|\\$\\{\\{");
  private static final Pattern QUOTED_PLACEHOLDER =
      Pattern.compile(
          "(?i)(?<=\\b(?:table|database|subscription|index|schema|role|user)\\h)\\w+_name\\b|(?<=[\"':=])（[^）]*）");
  private static final Pattern CAPITALS =
      Pattern.compile(
          "(?<!-X\\h|-s\\h|--request\\h|<<\\h|-e\\h)(?<=[\\h=/@:])[A-Z][A-Z_-]{2,}[A-Z0-9](?=[\\s/@:]|$)"
              + "|[\\p{IsHan}\\p{IsKatakana}]+");
  private static final Pattern TAKES_CAPITALS =
      Pattern.compile(
          "(?:sudo\\h+)?(?:e?grep|echo|export|unset|printenv|for|git|iptables|redis-cli|dig)\\h.*");
  private static final Pattern SELECTS_ONCE =
      Pattern.compile(
          "(?:kubectl|oc|helm|flux|aws|eksctl)\\h[^|;\\n]*--(?:(?:kube-)?context|kubeconfig|profile)\\b"
              + "|\\b(?:aws-vault|KUBECONFIG=|AWS_PROFILE=)");
  private static final Pattern ENDLESS =
      Pattern.compile("(?s)while\\h+(?:true|:)(?!.*\\b(?:break|exit)\\b)|[^&>]&\\h*$");
  private static final Pattern EXEC =
      Pattern.compile(
          "(?s)((?:kubectl|oc)\\h[^|;\\n]*?)\\h-(?:it|ti)(\\h[^|;]*?(?<=\\s)--\\s+)(\\S+\\h.*)");

  /** These ask for a password at the terminal, whatever their input is. */
  private static final Pattern ASKS_SECRET =
      Pattern.compile(
          ".* --(?:ask|prompt|interactive)(?![\\w-]*=(?:false|never))\\b.*|ansible\\S*(?: .*)? (?:-[kK]+|\\S*@prompt)(?: .*)?"
              + "|(?:mysql|mariadb|mongo)\\w*(?: .*)? (?:-p|--password)(?: -.*)?|(?:mysql|mariadb).* -p .*|(?:psql|pg_\\w+).* -W\\b.*"
              + "|ssh(?: -[ilopJ] \\S+| -\\S+)* -t.*|ssh-copy-id.*|ssh-keygen(?!.* -[NRFly]).*|su .*|kinit(?!.* -k).*"
              + "|curl.* (?:-u|--user) [^\\s:$]+(?: .*)?|htpasswd(?!.* -\\w*[bi]).*|ansible-vault(?!.*-file).*");

  /** These ask for a confirmation or a value, unless an option or their input answers. */
  private static final Pattern ASKS =
      Pattern.compile(
          "(?!.* (?:-[a-z]?y[a-z]?|--(?:yes|assume-?yes|force|confirm|skip-confirmation|non-?interactive|no-?input|batch|dry-run))\\b)"
              + "(?:(?:apt(?:-get)?|yum|dnf|zypper)(?: -\\S+)* (?:(?:re)?install|remove|erase|purge|autoremove|\\S*upgrade|downgrade)"
              + "|(?:yum|dnf) update|add-apt-repository|do-release-upgrade|kubeadm upgrade apply|pip3? uninstall|ufw (?:enable|reset|delete \\d+)"
              + "|(?!.* -[a-z]*f[a-z]*\\b)(?:kubeadm reset|(?:docker|podman) \\w+ prune|docker.compose rm|cf delete\\S*|[lv][vg](?:remove|reduce)|e2fsck|fsck)"
              + "|(?!.* (?:-q|--quiet))gcloud.* (?:delete|deploy|upgrade|resize|failover|restart|restore|patch)|az.* (?:delete|upgrade)"
              + "|velero.* (?:delete|uninstall)|argocd \\w+ delete|(?!.* (?:-s|--silent))flux (?:delete|uninstall)|istioctl (?:install|uninstall|upgrade)"
              + "|heroku \\S*(?:destroy|reset|restore)|gh \\w+ delete|pulumi (?:up|destroy|refresh)|cdk (?:deploy|destroy)|terra\\w+ force-unlock(?! -force)"
              + "|(?:rm|cp|mv) -\\w*[iI]\\w*|adduser|parted(?!.* (?:-s|-l|print))|gpg.* --(?:\\S*gen\\S*|edit-key)|openssl req(?!.* -(?:subj|config|in)\\b)"
              + "|certbot(?!.* -n\\b) (?:certonly|run|delete|revoke|--nginx|--apache)|vault operator unseal$|.* (?:createsuperuser|changepassword)|\\S+_secure_installation)(?: .*)?");

  /** A redirection without a file, or a bracket where the shell takes none. */
  private static final Pattern BROKEN =
      Pattern.compile(
          "(?m)[<>]\\h*(?:$|[|;)])|\\h<\\h+<(?!\\()|\\A[^(]*\\)(?![\\s\\S]*\\besac\\b)|\\h\\w+\\((?!\\))"
              + "|\\w(?<!\\b(?:if|then|do|else|elif|while|until|for|in|time))\\h+\\((?!\\))|\\h<\\p{L}+(?:\\h\\p{L}+)+\\h*$");

  private CommandDoubts() {}

  private static Optional<String> asking(String statement) {
    for (SimpleCommand command : SimpleCommand.in(statement)) {
      String line =
          command
              .line()
              .replaceFirst("^sudo(?: -u \\S+| -\\S+| \\w+=\\S*)* ", "")
              .replaceFirst("^\\S*/", "");
      if (ASKS_SECRET.matcher(line).matches() || (!command.fed() && ASKS.matcher(line).matches())) {
        return Optional.of(line);
      }
    }
    return Optional.empty();
  }

  /** {@code kubectl exec -it} needs no terminal if the command that it runs needs none. */
  static String withoutTerminal(String command) {
    Matcher exec = EXEC.matcher(command);
    return exec.matches()
            && TerminalCommands.in(exec.group(3)).isEmpty()
            && asking(exec.group(3)).isEmpty()
        ? exec.group(1) + exec.group(2) + exec.group(3)
        : command;
  }

  /** The reason; empty if there is none. */
  static Optional<String> about(Draft draft, String command) {
    String code = ShellCode.code(command);
    Optional<TerminalCommands.Found> terminal = TerminalCommands.in(command);
    if (terminal.isPresent()) {
      String shown = shown(terminal.get().command());
      return Optional.of(
          terminal.get().need() == TerminalCommands.Need.ENDLESS
              ? draft.text("draft.why.endless", shown)
              : draft.text("draft.why.terminal", shown));
    }
    Optional<String> asking = asking(command);
    if (asking.isPresent()) {
      return Optional.of(draft.text("draft.why.asks", shown(asking.get())));
    }
    if (!DraftText.credentials(command).stream()
        .allMatch(one -> one.matches("[\\w./+=:@%^!#*?~-]+"))) {
      return Optional.of(draft.text("draft.why.secret"));
    }
    if (ENDLESS.matcher(code).find()) {
      return Optional.of(draft.text("draft.why.endless", shown(command)));
    }
    boolean echoes =
        code.matches("(?:echo|printf)\\h[^|>]*")
            && ShellNames.readBy(command).stream().anyMatch(CommandValues::namesCredential);
    if (echoes || SecretReads.prints(command)) {
      return Optional.of(draft.text("draft.why.printsSecret"));
    }
    if (Certainty.SELECTS.matcher(code).find() || SELECTS_ONCE.matcher(code).find()) {
      return Optional.of(draft.text("draft.why.selects"));
    }
    if (Certainty.leaves(command)
        || CommandLines.isProse(command)
        || BROKEN.matcher(code).find()
        || (ShellNames.readsArguments(command) && ShellNames.function(command).isEmpty())
        || (!command.startsWith("echo") && INCOMPLETE.matcher(code).find())) {
      return Optional.of(draft.text("draft.why.unclear"));
    }
    return placeholder(command).map(found -> draft.text("draft.why.placeholder", shown(found)));
  }

  /** Something that a reader may be meant to replace, and for which the run cannot ask. */
  private static Optional<String> placeholder(String command) {
    String rest =
        DraftText.withoutExpressions(CommandValues.marked(command, (_, _) -> DraftText.of("")));
    String code = DraftText.asShell(rest).code();
    Stream<MatchResult> capitals =
        Stream.of(code.split("[|;&\\n]", -1))
            .filter(part -> !TAKES_CAPITALS.matcher(part.strip()).matches())
            .flatMap(part -> CAPITALS.matcher(part).results());
    return Stream.of(
            UNKNOWN_PLACEHOLDER.matcher(code).results(),
            Draft.EXAMPLE.matcher(rest).results(),
            QUOTED_PLACEHOLDER.matcher(rest).results(),
            capitals)
        .flatMap(found -> found)
        .map(MatchResult::group)
        .filter(found -> !found.matches("examples?|.*\\.example(?!\\.(?:com|org|net))(?:\\.\\w+)?"))
        .filter(found -> !found.contains("...") || !rest.matches("(?s).*\\b(?:echo|printf)\\h.*"))
        .findFirst();
  }

  private static String shown(String command) {
    return DraftText.shown(command, 60);
  }
}
