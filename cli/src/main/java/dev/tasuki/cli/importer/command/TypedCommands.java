package dev.tasuki.cli.importer.command;

import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftOrigin;
import dev.tasuki.cli.importer.draft.DraftParameters;
import dev.tasuki.cli.importer.draft.DraftStep;
import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.draft.NotUnderstoodException;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a pipeline into the typed actions that do the same, if there are any. */
final class TypedCommands {
  private static final Pattern CAPTURE =
      Pattern.compile(
          "(?s)(export\\s+)?(\\w+)=(\"?)(?:\\$\\((?!\\()(.*)\\)|`(.*)`)\\3(?:\\s+#.*)?");
  private static final Pattern FILTER =
      Pattern.compile("e?grep|head|tail|less|more|jq|yq|sort|uniq|wc|column|cut|cat|tr");

  private final Draft draft;
  private final ShellVariables variables;
  private final KubectlCommand kubectl;
  private final AwsCliCommand aws;

  TypedCommands(Draft draft, ShellSettings settings, ShellVariables variables) {
    this.draft = draft;
    this.variables = variables;
    kubectl = new KubectlCommand(draft, settings);
    aws = new AwsCliCommand(draft, settings);
  }

  /**
   * The steps.
   *
   * @param plain the pipeline without its wrappers, of which {@code words} are the words
   * @throws NotUnderstoodException with the reason why no action does the same
   */
  List<DraftStep> steps(DraftOrigin origin, String plain, ShellWords words) {
    draft.requireAccepted(origin);
    Matcher capture = CAPTURE.matcher(plain);
    if (capture.matches()) {
      return capture(origin, capture);
    }
    List<String> first = understood(words);
    List<DraftStep> actions =
        first.getFirst().equals("aws") ? aws.steps(first) : kubectl.steps(first);
    if (words.commands.size() > 1) {
      List<String> filters =
          words.commands.stream().skip(1).map(one -> String.join(" ", one)).toList();
      actions.getFirst().decide(draft.text("draft.todo.filter", String.join(" | ", filters)));
    }
    return draft.actions(origin, actions);
  }

  /** The words of kubectl or aws, if all else in the line only shortens what that prints. */
  private static List<String> understood(ShellWords words) {
    if (words.shellOnly.isPresent()) {
      throw new NotUnderstoodException("draft.why.shell", words.shellOnly.get());
    }
    List<String> first = words.commands.isEmpty() ? List.of("") : words.commands.getFirst();
    if (!first.getFirst().matches("kubectl|aws")) {
      throw new NotUnderstoodException("draft.why.command", first.getFirst());
    }
    for (List<String> next : words.commands.subList(1, words.commands.size())) {
      if (!FILTER.matcher(next.getFirst()).matches()) {
        throw new NotUnderstoodException("draft.why.shell", "| " + next.getFirst());
      }
    }
    return first;
  }

  /** Handles {@code NAME=$(aws …)}: the value comes from the output of the call. */
  private List<DraftStep> capture(DraftOrigin origin, Matcher capture) {
    String name = capture.group(2);
    String command = capture.group(capture.group(4) == null ? 5 : 4);
    ShellWords words = new ShellWords(command.strip(), variables, true);
    List<String> first = understood(words);
    if (words.commands.size() > 1
        || !first.getFirst().equals("aws")
        || DraftText.namesSecret(name)) {
      throw new NotUnderstoodException("draft.why.capture", name);
    }
    AwsCliCommand.Captured captured =
        aws.capture(first, name, DraftParameters.free(name, "value", Set.of()));
    List<DraftStep> steps = draft.actions(origin, captured.steps());
    variables.assign(name, captured.value());
    if (capture.group(1) != null) {
      variables.export(name);
    }
    return steps;
  }
}
