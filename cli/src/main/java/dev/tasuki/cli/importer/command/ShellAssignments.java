package dev.tasuki.cli.importer.command;

import dev.tasuki.cli.importer.draft.DraftOrigin;
import dev.tasuki.cli.importer.draft.DraftScript;
import dev.tasuki.cli.importer.draft.DraftText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code NAME=value} and {@code export NAME=value}, which need no step. */
final class ShellAssignments {
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)([A-Za-z_]\\w*)=(.*)");

  private ShellAssignments() {}

  /**
   * Whether the words only assign values that are known without a shell.
   *
   * @param simple whether no word needs a shell; ignored for a credential, which becomes a secret
   */
  static boolean areAll(List<String> words, String text, boolean simple) {
    List<Matcher> all = matchers(words);
    if (all.isEmpty() || !all.stream().allMatch(Matcher::matches)) {
      return false;
    }
    boolean home = text.contains("=~") && !text.contains("KUBECONFIG=");
    boolean credential = all.size() == 1 && DraftText.namesSecret(all.getFirst().group(1));
    return credential
        ? !text.matches("(?s).*[$`].*") || text.matches("[^$]*='[^']*'")
        : simple && !home;
  }

  static void take(
      DraftOrigin origin,
      List<String> words,
      ShellVariables variables,
      ShellSettings settings,
      ManualTasks manual) {
    boolean exported = words.getFirst().equals("export");
    for (Matcher one : matchers(words).stream().filter(Matcher::matches).toList()) {
      String name = one.group(1);
      boolean secret = DraftText.namesSecret(name);
      variables.assign(name, secret ? DraftScript.secret(name) : one.group(2));
      if (exported) {
        variables.export(name);
      }
      if (!secret && (exported || settings.written.containsKey(name))) {
        String value =
            name.endsWith("REGION") ? variables.variable(name, true).orElseThrow() : one.group(2);
        boolean forTools = settings.take(name, name.endsWith("KEY_ID") ? origin.place() : value);
        if (forTools || !manual.isReadElsewhere(name, "")) {
          settings.written.put(name, origin.written());
          settings.filled.put(name, "export " + name + "=\"" + value + "\"");
        }
      }
    }
  }

  private static List<Matcher> matchers(List<String> words) {
    return words.stream()
        .skip(words.getFirst().equals("export") ? 1 : 0)
        .map(ASSIGNMENT::matcher)
        .toList();
  }
}
