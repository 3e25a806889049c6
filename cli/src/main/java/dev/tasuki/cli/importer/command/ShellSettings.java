package dev.tasuki.cli.importer.command;

import static dev.tasuki.cli.importer.draft.DraftStep.map;

import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftOrigin;
import dev.tasuki.cli.importer.draft.DraftText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where kubectl and the AWS CLI work, as earlier lines of the document have set it. */
final class ShellSettings {
  private static final Pattern CONTEXT =
      Pattern.compile(
          "(?:kubectl\nconfig\nuse(?:-context)?|kubectx)\n([^\n]+)|aws\n(?:.*\n)?eks\nupdate-kubeconfig\n(.+)",
          Pattern.DOTALL);
  private static final Pattern NAMESPACE =
      Pattern.compile(
          "(?:kubectl\nconfig\nset-context\n--current\n--namespace[\n=]|kubens\n)([^\n]+)");

  private static final Pattern OTHER_CLUSTER =
      Pattern.compile("\\b(use-context|set-context|update-kubeconfig|kubectx|kubens)\\b");
  private static final Pattern EXPORTED = Pattern.compile("\\b(?:export|unset)\\s+(\\w+)");

  private final Draft draft;

  /** What a person has to have typed before a task, as it is written and with its values. */
  final Map<String, String> written = new LinkedHashMap<>();

  final Map<String, String> filled = new LinkedHashMap<>();

  Optional<String> context = Optional.empty();
  Optional<String> namespace = Optional.empty();
  Optional<String> profile = Optional.empty();
  Optional<String> region = Optional.empty();

  ShellSettings(Draft draft) {
    this.draft = draft;
  }

  /** Takes a command that does nothing but choose a cluster or namespace; false for any other. */
  boolean chooses(DraftOrigin origin, List<String> words) {
    Optional<String> chosen = take(words);
    chosen.ifPresent(
        what -> {
          forget(what);
          forget("namespace");
          written.put(what, origin.written());
          filled.put(what, origin.filled());
        });
    return chosen.isPresent();
  }

  /** The cluster, or else the account, that the document has chosen. */
  Optional<String> currentTarget() {
    return context
        .map(name -> target("cluster", name))
        .or(() -> profile.map(name -> target("account", name)));
  }

  private Optional<String> take(List<String> words) {
    String command = String.join("\n", words);
    Matcher chosen = CONTEXT.matcher(command);
    if (chosen.matches()) {
      String name = chosen.group(1) == null ? chosen.group(2) : chosen.group(1);
      context = Optional.of(name.replaceFirst("(?s).*--name[\n=]([^\n]+).*", "$1"));
      namespace = Optional.empty();
      return Optional.of("context");
    }
    chosen = NAMESPACE.matcher(command);
    if (chosen.matches()) {
      namespace = Optional.of(chosen.group(1));
      return Optional.of("namespace");
    }
    return Optional.empty();
  }

  /** Takes a variable that the tools read by themselves; false for any other. */
  boolean take(String variable, String value) {
    switch (variable) {
      case "KUBECONFIG" -> {
        context = Optional.of(value);
        namespace = Optional.empty();
      }
      case "AWS_PROFILE", "AWS_DEFAULT_PROFILE", "AWS_ACCESS_KEY_ID" ->
          profile = Optional.of(value);
      case "AWS_REGION", "AWS_DEFAULT_REGION" -> region = Optional.of(value);
      default -> {
        return false;
      }
    }
    return true;
  }

  /**
   * After a script or task that may have chosen another cluster, account or region, a person says
   * which.
   */
  void afterTask(DraftOrigin task, ShellVariables variables) {
    if (OTHER_CLUSTER.matcher(task.written()).find()) {
      take("KUBECONFIG", task.place());
      forget("context");
      forget("namespace");
    }
    for (String name :
        EXPORTED.matcher(task.written()).results().map(one -> one.group(1)).toList()) {
      forget(name);
      take(
          name,
          name.matches("AWS_.*REGION")
              ? variables
                  .variable(name, true)
                  .or(() -> variables.placeholder(name, name))
                  .orElseThrow()
              : task.place());
    }
  }

  void forget(String setting) {
    written.remove(setting);
    filled.remove(setting);
  }

  /** The namespace of a line that names none. */
  String currentNamespace() {
    return namespace.orElseGet(
        () ->
            draft
                .parameters()
                .declare(
                    "=namespace",
                    "currentNamespace",
                    map("type", "name", "description", draft.text("draft.parameter.namespace"))));
  }

  /**
   * The parameter that says which configured target a context or profile stands for.
   *
   * @param type {@code cluster} or {@code account}
   */
  String target(String type, String name) {
    String shown = DraftText.line(DraftText.readable(name), 100);
    return draft
        .parameters()
        .declare(
            type + "=" + name,
            type + "-" + shown.substring(shown.lastIndexOf('/') + 1),
            map("type", type, "description", draft.text("draft.parameter." + type, shown)));
  }
}
