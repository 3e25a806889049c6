package dev.tasuki.runbook.draft.command;

import dev.tasuki.catalogue.shell.ShellText;
import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftOrigin;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the typed actions for a command that stands alone, without a document around it. */
public final class SingleCommand {
  private static final Pattern PLAIN_EXPRESSION =
      Pattern.compile(DraftText.OPEN + "[\\w.()]+" + DraftText.CLOSE);

  /** Nothing in it is a variable of the shell, a placeholder, a pipe or a second command. */
  private static final Pattern PLAIN_COMMAND =
      Pattern.compile("(kubectl|aws)\\h[^$`|;&<>\\n" + DraftText.OPEN + "]+");

  /** What a shell expands to several words, or a placeholder. */
  private static final Pattern BRACES =
      Pattern.compile("\\{[^{}=:\\s]*(?:,|\\.\\.)[^{}=:\\s]*}|\\{[a-z][a-z_-]{2,60}}");

  /** What a shell may replace with the names of files. */
  private static final Pattern PATHS = Pattern.compile("\\*|\\h~");

  private SingleCommand() {}

  /** Empty if no action does the same as the origin's filled text, which then needs a script. */
  public static Optional<List<DraftStep>> steps(Draft draft, DraftOrigin origin) {
    try {
      draft.requireAccepted(origin);
      return Optional.of(
          draft.actions(
              origin, translate(draft, new SettingsAsParameters(draft), origin.filled())));
    } catch (NotUnderstoodException _) {
      return Optional.empty();
    }
  }

  /**
   * The bare actions for a command, without gate, title or undo.
   *
   * @throws NotUnderstoodException if no action does the same
   */
  public static List<DraftStep> translate(Draft draft, ShellSettings settings, String text) {
    String joined = text.replaceAll("\\h+\\\\\\n\\h*", " ");
    String shape = PLAIN_EXPRESSION.matcher(joined).replaceAll("value");
    ShellText line = DraftText.asShell(text);
    Optional<List<String>> words = line.words();
    if (!PLAIN_COMMAND.matcher(shape).matches()
        || shape.contains("{{")
        || words.isEmpty()
        || BRACES.matcher(line.code()).find()
        || (settings.exact() && PATHS.matcher(line.code()).find())) {
      throw new NotUnderstoodException("draft.why.shell");
    }
    List<String> command = words.get();
    return command.getFirst().equals("aws")
        ? new AwsCliCommand(draft, settings).steps(command)
        : new KubectlCommand(draft, settings).steps(command);
  }

  /**
   * The same for a change by kubectl that says where it works. The rest is left to a script, whose
   * output a responder sees: even a change in AWS may print an id that the next step needs.
   */
  public static Optional<List<DraftStep>> change(Draft draft, DraftOrigin origin) {
    String line = origin.filled().replaceAll("\\h*\\\\\\n\\h*", " ");
    return Optional.of(origin.filled(line))
        .filter(_ -> line.startsWith("kubectl"))
        .flatMap(joined -> steps(draft, joined))
        .filter(steps -> DraftStep.in(steps).anyMatch(DraftStep::changes))
        .filter(steps -> DraftStep.in(steps).noneMatch(SingleCommand::differs));
  }

  /** Whether the step leaves something open that the command does not. */
  private static boolean differs(DraftStep step) {
    return step.hasDecisions() || step.call().toString().contains("params.currentNamespace");
  }
}
