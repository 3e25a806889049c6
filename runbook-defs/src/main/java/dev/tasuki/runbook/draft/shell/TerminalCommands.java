package dev.tasuki.runbook.draft.shell;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises the commands that a script cannot run, because they need a user at a terminal. */
public final class TerminalCommands {
  /** Why a command needs a terminal. */
  public enum Need {
    /** Opens a shell or console, in which the commands after it are typed. */
    SESSION,
    INPUT,
    EDITOR,
    /** Runs until it is interrupted. */
    ENDLESS
  }

  private record Rule(Need need, Pattern pattern) {
    /** In a pattern, a space stands for any spaces, and ARGS for any arguments. */
    Rule(Need need, String pattern) {
      this(
          need,
          Pattern.compile(
              pattern.replace("ARGS", "(?: \\S++)*?").replace(" ", "\\h++") + "(?=\\h|$)"));
    }
  }

  private static final String CONTAINERS =
      "(?:kubectl|oc|docker|docker-compose|podman|crictl|nerdctl)";

  /** What stands before the verb. Elsewhere, a word such as debug or proxy is an object's name. */
  private static final String KUBECTL =
      "(?:kubectl|oc)(?: (?:-n|--(?:namespace|context|kubeconfig|cluster|as)) \\S++| -\\S++)*+";

  private static final String TTY = "(?:-it|-ti|--tty(?:=true)?|-i -t|-t -i)";
  private static final String SSH_OPTIONS = "(?: -[BbcDEeFIiJLlmOopQRSWw] \\S++| -\\S++)*+";

  /** A tunnel, a query of the client, or the test of a Git host. */
  private static final String OPENS_NO_SHELL = "(?!.* (?:-[46ACfnqTv]*[NGOV]|git@))";

  /** These apply only to a command whose input is not a pipe, a file or a here-document. */
  private static final List<Rule> WITHOUT_INPUT =
      List.of(
          new Rule(
              Need.SESSION, "ssh" + OPENS_NO_SHELL + SSH_OPTIONS + " \\S++" + SSH_OPTIONS + "$"),
          new Rule(
              Need.SESSION,
              "(?:su(?!.* -c)|(?:ba|z)?sh$|chroot \\S+(?: \\S*sh)?$|aws-vault exec \\S+$)"),
          new Rule(
              Need.SESSION,
              "(?:psql|gitlab-psql)(?!.* (?:-\\w*[cflV]|--(?:command|file|list|version)))"),
          new Rule(
              Need.SESSION,
              "(?:mysql|mariadb|mongo|mongosh|cqlsh)(?!.* (?:-[A-Za-z]?e|--(?:execute|eval|version)|\\S+\\.js))"),
          new Rule(Need.SESSION, "redis-cli(?: -[hpanu] \\S++| --tls| -c)*+$"),
          new Rule(Need.SESSION, "(?:python3?|irb|node|sftp \\S+|telnetARGS|sqlite3 \\S+)$"),
          new Rule(
              Need.SESSION,
              "(?:newgrp \\S++|(?:nsenter|toolbox)(?: -+t(?:arget)? \\S++| -\\S++)*+(?: \\S*sh)?)$"),
          new Rule(Need.INPUT, "read"));

  private static final List<Rule> ALWAYS =
      List.of(
          new Rule(
              Need.SESSION,
              CONTAINERS + "ARGS (?:exec|run|debug|attach)(?:ARGS)? (?:\\S*/)?(?:ba|z|a)?sh$"),
          new Rule(
              Need.SESSION,
              KUBECTL + " (?:debug(?!.* -- )|rsh(?: -[nc] \\S++)*+ \\S+(?: -[nc] \\S++)*+$)"),
          new Rule(
              Need.SESSION,
              "(?:\\S++ )*?\\S*(?:rails (?:console|c|dbconsole)|manage\\.py (?:db)?shell)"),
          new Rule(
              Need.SESSION,
              "(?:awsARGS (?:start-session|execute-command)|gcloudARGS ssh(?!.* --(?:command|\\h)))"),
          new Rule(
              Need.SESSION,
              "(?:(?:vagrant|minikube|tailscale|tsh|bosh|cf|fly)ARGS ssh(?: \\S+)?$|tmux|screen)"),
          new Rule(Need.INPUT, CONTAINERS + "(?: (?!--\\h)\\S++)*? " + TTY),
          new Rule(
              Need.EDITOR,
              "(?:vim?|nvim|view|nano|emacs|code|visudo|vipw|sudoedit|\\$\\{?EDITOR}?)"),
          new Rule(Need.INPUT, "(?:passwd|fdisk(?! -l))"),
          new Rule(
              Need.EDITOR,
              "(?:(?:kubectl|oc|systemctl|ansible-vault|knife|kops)ARGS edit|crontabARGS -e)"),
          new Rule(
              Need.INPUT,
              "git (?:rebase -i|add -p|commit(?!.* (?:-\\w*[mF]|--(?:message|no-edit))))"),
          new Rule(
              Need.INPUT,
              "(?:terraform|terragrunt|tofu)(?: -\\S++)*+ (?:apply|destroy)(?!.*-auto-approve)(?: -var(?:-file)? \\S++| -target \\S++| -\\S++)*+$"),
          new Rule(
              Need.INPUT,
              "(?:awsARGS (?:configure(?: sso)?(?: --\\S+ \\S+)*$|sso login)|\\S+(?: auth)? login(?!.*(?:token|password|identity|key| -p)))"),
          new Rule(Need.ENDLESS, "ssh(?!.* -[46ACNnqTv]*f)ARGS -[46ACnqTv]*N\\w*"),
          new Rule(Need.ENDLESS, "socat(?=.*(?i:-listen):)"),
          new Rule(
              Need.ENDLESS,
              "(?:watch|htop|iotop|k9s|stern(?!.* --no-follow)|top(?!.* -\\w*[bl])|(?:ping|tcpdump)(?!.* -\\w*c))"),
          new Rule(
              Need.ENDLESS,
              KUBECTL + " (?:port-forward|proxy$|getARGS (?:-w|--watch(?:-only|=true)?))"),
          new Rule(
              Need.ENDLESS,
              "(?:tail|journalctl|(?!timeout)\\S++ARGS (?:logs|tail))ARGS (?:-[a-zA-Z0-9]{0,4}[fF][a-z]?|--follow(?:=\\w+)?)"));

  private static final Pattern COMMAND =
      Pattern.compile("(?:^|(?<!\\|)(\\|)(?!\\|)|[\\n;&|(`])([^\\n;&|()`]++)");
  private static final Pattern PREFIX =
      Pattern.compile(
          "(?:(?:do|then|else|if|time|env|exec|nohup|\\w+=\\S*|aws-vault\\h+exec\\h.*?\\h--|sudo(?:\\h+-[a-zA-Z]*u\\h+\\S+|\\h+-\\S+)*+)\\h+)*");
  private static final Pattern ROOT_SHELL =
      Pattern.compile("sudo(?:\\h+-\\w*u\\h+\\S+|\\h+-[isEH]+)+");

  /** A command that needs a terminal. */
  public record Found(Need need, String command) {}

  private TerminalCommands() {}

  public static Optional<Found> in(String text) {
    // A line that goes on after a backslash is still the same command.
    String code = ShellCode.code(text).replace("\\\n", "  ");
    for (var one : COMMAND.matcher(code).results().toList()) {
      String whole = one.group(2).strip();
      String command = PREFIX.matcher(whole).replaceFirst("");
      String written = text.substring(one.start(2), one.end(2)).strip();
      if (ROOT_SHELL.matcher(whole).matches()) {
        return Optional.of(new Found(Need.SESSION, written));
      }
      boolean fed = one.group(1) != null || command.contains("<");
      Optional<Rule> rule =
          first(ALWAYS, command).filter(found -> !fed || found.need() != Need.SESSION);
      if (rule.isEmpty() && !fed) {
        rule = first(WITHOUT_INPUT, command);
      }
      if (rule.isPresent()) {
        return Optional.of(
            new Found(runsOneCommand(written) ? Need.INPUT : rule.get().need(), written));
      }
    }
    return Optional.empty();
  }

  public static boolean opensEditor(String text) {
    return !CommandLines.isTooLong(text)
        && in(text).filter(found -> found.need() == Need.EDITOR).isPresent();
  }

  /** A session of ECS ends with the command that it was given, unless that opens one itself. */
  private static boolean runsOneCommand(String written) {
    String[] given = written.split("--command[\\s=\\\\]+[\"']?", 2);
    if (!written.contains("execute-command") || given.length < 2) {
      return false;
    }
    String command =
        given[1].split("[\"'\\\\]|\\h--(?:interactive|cluster|task|container|region)", 2)[0]
            .strip();
    return command.contains(" ")
        && in(command.replaceFirst("^\\S*/", "")).isEmpty()
        && !command.matches("\\S*sh(?: -[^c]\\S*)*");
  }

  private static Optional<Rule> first(List<Rule> rules, String command) {
    return rules.stream().filter(rule -> rule.pattern().matcher(command).lookingAt()).findFirst();
  }
}
