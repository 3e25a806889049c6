package dev.tasuki.cli.importer.command;

import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftOrigin;
import dev.tasuki.cli.importer.draft.DraftStep;
import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.draft.NotUnderstoodException;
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

  private SingleCommand() {}

  /** Empty if no action does the same as the origin's filled text, which then needs a script. */
  public static Optional<List<DraftStep>> steps(Draft draft, DraftOrigin origin) {
    String shape = PLAIN_EXPRESSION.matcher(origin.filled()).replaceAll("value");
    if (!PLAIN_COMMAND.matcher(shape).matches() || shape.contains("{{")) {
      return Optional.empty();
    }
    Optional<List<String>> words = ShellWords.of(origin.filled());
    if (words.isEmpty()) {
      return Optional.empty();
    }
    List<String> command = words.get();
    ShellSettings settings = new ShellSettings(draft);
    try {
      draft.requireAccepted(origin);
      return Optional.of(
          draft.actions(
              origin,
              command.getFirst().equals("aws")
                  ? new AwsCliCommand(draft, settings).steps(command)
                  : new KubectlCommand(draft, settings).steps(command)));
    } catch (NotUnderstoodException _) {
      return Optional.empty();
    }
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
