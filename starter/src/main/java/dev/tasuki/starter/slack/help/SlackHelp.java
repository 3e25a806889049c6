package dev.tasuki.starter.slack.help;

import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes each command, for {@code /runbook help COMMAND} and for the generated reference. */
public final class SlackHelp {
  /** The ways to type a command, each beginning with {@code /runbook}, and what it does. */
  public record Usage(List<String> forms, Text description) {
    private boolean beginsWith(String words) {
      return forms.stream().anyMatch(form -> (form + " ").startsWith(typed(words) + " "));
    }

    private String markup(Locale language) {
      return "`" + String.join("`\n`", forms) + "`\n" + description.in(language);
    }
  }

  /** The commands for one task. */
  public record Section(Text title, List<Usage> commands) {}

  public static final List<Section> SECTIONS =
      List.of(
          section(
              "look",
              usage("home", "", "failures", "temporary"),
              usage("mine", "mine"),
              usage("status", "status [RUN]", "runs [RUN]"),
              usage("show", "show RUN"),
              usage("logs", "logs RUN [STEP]"),
              usage("alerts", "alerts"),
              usage("help", "help [COMMAND]")),
          section(
              "start",
              usage("search", "search WORDS", "runbooks WORDS"),
              usage("plan", "plan RUNBOOK [NAME=VALUE...]"),
              usage(
                  "start",
                  "start RUNBOOK [NAME=VALUE...] [--target TARGET] [--mode MODE] [--reason TEXT] [--incident ID] [--drill] [--at TIME]"),
              usage(
                  "do",
                  "do [--target TARGET] [--reason TEXT] [--runner RUNNER] [--host HOST] [--incident ID] [COMMANDS]"),
              usage("rerun", "rerun RUN"),
              usage("delayed", "delayed"),
              usage("delayed-cancel", "delayed cancel ID")),
          section(
              "answer",
              usage("approve", "approve RUN"),
              usage("deny", "deny RUN [REASON]"),
              usage("answer", "answer RUN"),
              usage("review", "review RUN [NOTE]")),
          section(
              "held",
              usage("retry", "retry RUN"),
              usage("skip", "skip RUN"),
              usage("retry-failed", "retry-failed RUN"),
              usage("extend", "extend RUN", "end-now RUN"),
              usage("skip-item", "skip-item RUN"),
              usage("rerun-failed", "rerun-failed RUN"),
              usage("done", "done RUN"),
              usage("pass", "pass RUN"),
              usage("accept", "accept RUN"),
              usage("undo", "undo RUN"),
              usage("close", "close RUN")),
          section(
              "stop",
              usage("stop", "stop RUN --undo REASON", "stop RUN --leave REASON", "abort …"),
              usage(
                  "pause",
                  "pause RUN REASON",
                  "pause --target TARGET --reason TEXT",
                  "pause --all --reason TEXT"),
              usage(
                  "resume",
                  "resume RUN",
                  "resume --target TARGET [--since TIME]",
                  "resume --all [--since TIME]",
                  "resume --failover VERSION"),
              usage("freezes", "freezes"),
              usage(
                  "freezes-declare",
                  "freezes declare NAME --reason TEXT [--target A,B] [--environment A,B] [--until TIME] [--approver @GROUP]"),
              usage("freezes-lift", "freezes lift NAME [REASON]")),
          section(
              "locks",
              usage("locks", "locks"),
              usage("locks-take", "locks take LOCK REASON"),
              usage("breakers", "breakers"),
              usage("breakers-close", "breakers close RUNBOOK --target TARGET REASON"),
              usage("schedules", "schedules"),
              usage("schedules-pause", "schedules pause NAME REASON"),
              usage("schedules-resume", "schedules resume NAME REASON"),
              usage("schedules-readiness", "schedules readiness")),
          section(
              "standing",
              usage("standing", "standing"),
              usage("standing-show", "standing show ID"),
              usage(
                  "standing-request",
                  "standing request FROM --reason TEXT [--target TARGET] [--integration NAME] [--alert A,B] [--allow PARAMETER=BOUND] [--input NAME=BOUND] [--accept-loss A,B] [--most-objects N] [--per-day N] [--until 30d]"),
              usage("standing-grant", "standing grant ID"),
              usage("standing-revoke", "standing revoke ID [REASON]")),
          section(
              "on-call",
              usage("on-call", "on-call"),
              usage(
                  "on-call-take",
                  "on-call take SCHEDULE [--from TIME] [--until TIME] [--for 8h] [REASON]"),
              usage("on-call-give-back", "on-call give-back SCHEDULE [REASON]")));

  private SlackHelp() {}

  /** Explains the named command with its subcommands. Anything else gets the list of commands. */
  public static String about(List<String> command, Locale language) {
    String words = String.join(" ", command).toLowerCase(Locale.ROOT);
    if (words.matches("incidents?( .*)?")) {
      return Text.of("dialog.incident.help").in(language);
    }
    String explained =
        SECTIONS.stream()
            .flatMap(section -> section.commands().stream())
            .filter(usage -> !words.isBlank() && usage.beginsWith(words))
            .map(usage -> usage.markup(language))
            .collect(Collectors.joining("\n"));
    return explained.isEmpty() ? Text.of("dialog.help").in(language) : explained;
  }

  private static Section section(String key, Usage... commands) {
    return new Section(Text.of("dialog.usage.section." + key), List.of(commands));
  }

  private static Usage usage(String key, String... forms) {
    return new Usage(
        Stream.of(forms).map(SlackHelp::typed).toList(), Text.of("dialog.usage." + key));
  }

  private static String typed(String words) {
    return ("/runbook " + words).strip();
  }
}
