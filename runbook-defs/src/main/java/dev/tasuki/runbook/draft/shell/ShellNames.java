package dev.tasuki.runbook.draft.shell;

import dev.tasuki.catalogue.shell.Quoting;
import dev.tasuki.catalogue.shell.ShellText;
import dev.tasuki.runbook.draft.DraftText;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the variables that a piece of shell code reads and sets. */
public final class ShellNames {
  private static final Pattern READ = Pattern.compile("\\$\\{?[#!]?([A-Za-z_]\\w*)");
  private static final Pattern WORD = Pattern.compile("(?<![\\w$])[A-Za-z_]\\w*");
  private static final String START = "(?:" + ShellCode.START + "|\\)\\h+)";

  /** An assignment that stands before a command sets nothing in the shell. */
  private static final Pattern ASSIGNED =
      Pattern.compile(START + "((?:\\w+\\+?=[^\\s;&|]*+\\h*+)++)(?=[\\n;&|)}]|$)");

  private static final Pattern DECLARED =
      Pattern.compile(START + "(?:export|declare|readonly|local|mapfile|readarray)\\h([^\\n;&|]*)");
  private static final Pattern EXPORTED = Pattern.compile(START + "export\\h([^\\n;&|]*)");
  private static final Pattern LOOPED =
      Pattern.compile("\\bfor\\h+(?:\\(\\(\\h*)?(\\w+)|\\bread\\h([^\\n;&|<]*)");
  private static final Pattern NAME = Pattern.compile("(?<!\\S)([A-Za-z_]\\w*)(?=\\+?=|\\s|$)");

  private static final Pattern FUNCTION =
      Pattern.compile("(?m)^\\h*(?:function\\h+([\\w-]+)|([\\w-]+)\\h*\\(\\))");

  private ShellNames() {}

  /** The name of the first function that the text defines. */
  public static Optional<String> function(String text) {
    return FUNCTION.matcher(text).results().map(PlaceholderSyntax::name).findFirst();
  }

  public static Set<String> readBy(String text) {
    ShellText quoting = DraftText.asShell(text);
    Set<String> names = new LinkedHashSet<>();
    READ.matcher(text)
        .results()
        .filter(one -> quoting.at(one.start()).expands())
        .forEach(one -> names.add(one.group(1)));
    WORD.matcher(text)
        .results()
        .filter(one -> quoting.at(one.start()) == Quoting.ARITHMETIC)
        .forEach(one -> names.add(one.group()));
    return names;
  }

  public static boolean readsArguments(String text) {
    ShellText quoting = DraftText.asShell(text);
    return Pattern.compile("\\$\\{?[1-9@]")
        .matcher(text)
        .results()
        .anyMatch(one -> quoting.at(one.start()).expands());
  }

  /** Whether it reads a variable only with a default, as in {@code ${NAME:-x}}. */
  public static boolean hasDefault(String text, String name) {
    return Pattern.compile("\\$\\{" + name + ":?[-=+]").matcher(text).find();
  }

  /** The variables that stay set after it. */
  public static Set<String> setBy(String text) {
    String code = outer(text);
    Set<String> names = names(code, ASSIGNED);
    names.addAll(names(code, DECLARED));
    names.addAll(loopedIn(text));
    return names;
  }

  /** The variables that are local to the text: those of its loops and its subshells. */
  public static Set<String> ownOf(String text) {
    Set<String> names = names(ShellCode.code(text), ASSIGNED);
    names.removeAll(names(outer(text), ASSIGNED));
    names.addAll(loopedIn(text));
    return names;
  }

  public static Set<String> exportedBy(String text) {
    return names(outer(text), EXPORTED);
  }

  private static Set<String> loopedIn(String text) {
    Set<String> names = names(ShellCode.code(text), LOOPED);
    Pattern.compile("\\bfor\\h*\\(\\(\\h*(\\w+)")
        .matcher(text)
        .results()
        .forEach(one -> names.add(one.group(1)));
    return names;
  }

  public static String outer(String text) {
    return PlaceholderSyntax.hidden(DraftText.asShell(text).outerCode());
  }

  private static Set<String> names(String code, Pattern statement) {
    Set<String> names = new LinkedHashSet<>();
    for (var found : statement.matcher(code).results().toList()) {
      NAME.matcher(PlaceholderSyntax.name(found)).results().forEach(one -> names.add(one.group(1)));
    }
    return names;
  }
}
