package dev.tasuki.cli.importer.markdown;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.catalogue.shell.Quoting;
import dev.tasuki.catalogue.shell.ShellText;
import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftParameters;
import dev.tasuki.runbook.draft.DraftScript;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.shell.PlaceholderSyntax;
import dev.tasuki.runbook.draft.shell.ShellCode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The values that a responder gives just before a command runs. Often an earlier command has only
 * then shown them, and one name, such as {@code <id>}, may stand for different things.
 */
final class CommandValues {
  private static final Pattern CONSTANT =
      Pattern.compile("((?:export )?(\\w+)=)([\\w./:@,+=-]{1,200})");

  /** No name in Kubernetes has capitals. */
  private static final Pattern CAPITAL_NAME =
      Pattern.compile("(?<=[\\h/]|--namespace=)[A-Z][A-Z_-]*[A-Z](?=[\\s)]|$|-[a-z])");

  /** Stands in for a value, to see whether a literal in its place would be masked. */
  private static final String PROBE = "probe-value9";

  private static final Pattern CREDENTIAL =
      Pattern.compile(
          "(?i)(?!.*(?:name|id|arn|file|path|ttl)$)(?:.*(?:token|passw|パスワード|トークン).*"
              + "|.*(?:(?<!by)pass|_pwd?|database.?ur[il]|dsn|connection.?string))");

  private final Draft draft;
  private final String id;
  private final Map<String, Object> fields = new LinkedHashMap<>();
  private final Set<String> unchanged = new LinkedHashSet<>();
  private final Map<String, String> names = new HashMap<>();

  CommandValues(Draft draft, int line) {
    this.draft = draft;
    id = draft.id("values" + line);
  }

  /**
   * Replaces the placeholders of a command, or the constant that it assigns, which may be an
   * example.
   *
   * @param value gives the replacement for a name and its default, which may be empty
   */
  static String marked(String command, BinaryOperator<String> value) {
    ShellText quoting = DraftText.asShell(command);
    Matcher constant = CONSTANT.matcher(String.join(" ", quoting.words().orElse(List.of())));
    if (constant.matches()) {
      String given = constant.group(3);
      boolean example =
          Draft.EXAMPLE.matcher(given).find() || !DraftText.masked(command).equals(command);
      return constant.group(1) + value.apply(constant.group(2), example ? "" : given);
    }
    String text =
        PlaceholderSyntax.IN_SCRIPT
            .matcher(command)
            .replaceAll(found ->
                Matcher.quoteReplacement(
                    isPlaceholder(command, quoting, found)
                        ? value.apply(nameAt(PlaceholderSyntax.name(found), command, found), "")
                        : found.group()));
    int own =
        text.matches("(?s)(?:\\w+=\\$\\()?kubectl\\h.*")
            ? ShellCode.code(text).split("\\||\\s--\\s", 2)[0].length()
            : 0;
    return ShellCode.replaced(
            text.substring(0, own), CAPITAL_NAME, found -> value.apply(found.group(), ""))
        + text.substring(own);
  }

  /** Whether a name says that its value is a credential, and not the name of a stored one. */
  static boolean namesCredential(String name) {
    return CREDENTIAL.matcher(name).matches()
        || (DraftText.namesSecret(name)
            && !name.matches("(?i)(?:(?:my|the|your|tls|pull).?)?secret"));
  }

  /** The name under which a variable that nothing sets is asked for. */
  static String variable(String name, String command) {
    return Pattern.compile("\\$\\{" + name + "}|\\$" + name + "\\b")
        .matcher(command)
        .results()
        .map(found -> nameAt(name, command, found))
        .filter(CommandValues::namesCredential)
        .findFirst()
        .orElse(name);
  }

  /** Where a command takes a credential, its value is one, whatever the document calls it. */
  private static String nameAt(String name, String command, MatchResult found) {
    String before = command.substring(0, found.start());
    if (namesCredential(name)
        || DraftText.masked(before + PROBE + command.substring(found.end())).contains(PROBE)) {
      return name;
    }
    String key = before.replaceFirst("(?s).*?(\\w*)\\W*\\z", "$1");
    return key.matches("[A-Z_]+") && namesCredential(key) ? key : name + "-password";
  }

  private static boolean isPlaceholder(String command, ShellText quoting, MatchResult found) {
    String name = PlaceholderSyntax.name(found);
    Quoting context = quoting.at(found.start());
    boolean markup =
        command.contains("</" + name + ">")
            || name.endsWith("/")
            || PlaceholderSyntax.isOnlyInCode(found);
    return context != Quoting.COMMENT
        && !found.group().matches("<<[^>]*>|<<\\w+\\h+>>")
        && (context == Quoting.CODE || !markup);
  }

  /** The text that stands for a value. It is asked for, unless the run was started with it. */
  String value(String name, String given) {
    if (namesCredential(name)) {
      return DraftScript.secret(name);
    }
    String field =
        names.computeIfAbsent(
            name + "=" + given, _ -> DraftParameters.free(name, "value", fields.keySet()));
    Map<String, Object> definition = map("type", "string", "description", name);
    definition.put("default", given);
    String identity = name.toLowerCase(Locale.ROOT).replaceAll("[-_\\s]", "") + "=" + given;
    String parameter = draft.parameters().declare(identity, name, definition);
    String start = DraftText.whole(parameter).orElseThrow();
    unchanged.add(start + " == '" + given + "'");
    fields.put(field, map("type", "string", "description", name, "min", 1, "default", given));
    return DraftText.of("steps." + id + "." + field + ".orValue(" + start + ")");
  }

  /** The form, if there is anything to ask. */
  List<DraftStep> form(String command) {
    if (fields.isEmpty()) {
      return List.of();
    }
    String text = draft.text("draft.ask.values", DraftText.shown(command, 300));
    return List.of(
        new DraftStep()
            .set("id", id)
            .set("title", draft.text("draft.title.values"))
            .set("when", new DraftStep.Condition(String.join(" || ", unchanged)))
            .set("ask", map("text", text, "who", List.of(draft.owner()), "fields", fields)));
  }
}
