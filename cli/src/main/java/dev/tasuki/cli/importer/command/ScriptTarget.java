package dev.tasuki.cli.importer.command;

import dev.tasuki.catalogue.kubernetes.ReviewedKind;
import dev.tasuki.cli.importer.draft.DraftScript;
import dev.tasuki.cli.importer.shell.CommandWrappers;
import dev.tasuki.cli.importer.shell.ShellNames;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A command of a script, rewritten so that it works where the typed actions do: its context or
 * profile becomes the step's target, and its namespace is written out.
 *
 * @param target the parameter that names the cluster or account; empty for the run's own
 * @param usesTool whether it calls a program that works on a cluster or an account
 * @param unsure whether it still selects a cluster or account by itself
 */
record ScriptTarget(String text, Optional<String> target, boolean usesTool, boolean unsure) {
  private static final String ARGUMENTS = "(?:\\h++(?!--\\h)" + CommandWrappers.WORD + ")*?";
  private static final Pattern KUBECTL_VERB =
      Pattern.compile(
          "(?<![\\w./-])(?:kubectl|oc)\\h++(get|describe|logs|exec|delete|patch|rollout|scale|set|label|annotate|cp"
              + "|top|wait|run|expose|create|apply|replace)(?=((?:\\h++(?!--\\h)"
              + CommandWrappers.WORD
              + ")*+))");
  private static final Pattern OWN_NAMESPACE =
      Pattern.compile("\\h(?:-n|-A\\b|--namespace|--all-namespaces|--raw)");
  private static final Pattern SELECTS =
      Pattern.compile(
          "\\h--(?:(?:kube-)?context|kubeconfig|profile)\\b|\\b(?:aws-vault|use-context|kubectx|KUBECONFIG=|AWS_PROFILE=)");

  static ScriptTarget of(String written, ShellSettings settings, ShellVariables variables) {
    String text = CommandWrappers.unwrapped(written);
    boolean cluster = DraftScript.CLUSTER_TOOL.matcher(text).find();
    boolean account = DraftScript.ACCOUNT_TOOL.matcher(text).find();
    if (!cluster && !account) {
      return new ScriptTarget(written, settings.currentTarget(), false, false);
    }
    String tool = cluster ? "(?<![\\w./-])(?:kubectl|oc|helm|flux)" : "(?<![\\w./-])(?:aws|eksctl)";
    String name = cluster ? "(?:(?:kube-)?context|kubeconfig)" : "profile";
    Pattern option =
        Pattern.compile(
            "("
                + tool
                + ARGUMENTS
                + ")\\h++--"
                + name
                + "(?:=|\\h++)("
                + CommandWrappers.WORD
                + ")");
    String code = CommandWrappers.code(text);
    List<MatchResult> given = option.matcher(code).results().toList();
    List<String> values =
        given.stream().map(one -> text.substring(one.start(2), one.end(2))).distinct().toList();
    boolean same =
        values.size() == 1
            && given.size() == Pattern.compile(tool + "\\h").matcher(code).results().count();
    Optional<String> named =
        same ? valueOf(values.getFirst(), written, variables) : Optional.empty();
    String plain = given.isEmpty() && !(cluster && account) ? text : written;
    if (named.isPresent() && !(cluster && account && !text.equals(written))) {
      plain =
          CommandWrappers.replaced(text, option, one -> text.substring(one.start(1), one.end(1)));
    }
    Optional<String> target =
        named
            .or(() -> cluster ? settings.context : settings.profile)
            .map(one -> settings.target(cluster ? "cluster" : "account", one));
    boolean unsure =
        SELECTS.matcher(CommandWrappers.code(plain)).find()
            || (cluster && account && settings.profile.isPresent());
    return new ScriptTarget(withNamespace(plain, settings), target, true, unsure);
  }

  /** Empty if the command itself computes it, as a loop over contexts does. */
  private static Optional<String> valueOf(String word, String command, ShellVariables variables) {
    if (ShellNames.setBy(command).stream().anyMatch(ShellNames.readBy(word)::contains)) {
      return Optional.empty();
    }
    ShellWords words = new ShellWords(word, variables, true);
    return words.shellOnly.isEmpty() && !words.commands.isEmpty()
        ? Optional.of(words.commands.getFirst().getFirst())
        : Optional.empty();
  }

  /** A file of manifests names its own namespaces, unless the document has chosen one. */
  private static String withNamespace(String text, ShellSettings settings) {
    return CommandWrappers.replaced(
        text,
        KUBECTL_VERB,
        found -> {
          String call = text.substring(found.start(), found.end());
          String rest = found.group(2);
          String kind = rest.strip().replaceFirst("(?s)[\\s/].*", "");
          boolean needed =
              !OWN_NAMESPACE.matcher(rest).find()
                  && !kind.matches("(?i)crds?|customresourcedefinitions?|csr|cluster\\w+|co|mcp")
                  && KubectlObject.find(kind).map(ReviewedKind::namespaced).orElse(true)
                  && (settings.namespace.isPresent()
                      || !rest.matches(".*\\h(?:-[fk]|--filename)\\b.*"));
          return needed ? call + " -n " + settings.currentNamespace() : call;
        });
  }
}
