package dev.tasuki.cli.importer.shell;

import dev.tasuki.cli.importer.draft.ShellQuoting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites the many ways to call kubectl and the AWS CLI as plain calls with options. */
public final class CommandWrappers {
  /** Matches where a command begins. */
  public static final String START =
      "(?:^|(?<=[\\n;&|(`!{])|(?<=\\b(?:if|do|then|else|elif|while|until)\\h))\\h*+";

  public static final String WORD = "[^\\s;&|()`]++";

  /**
   * What may stand before a tool.
   *
   * @param option of the AWS CLI or of kubectl that gets the pattern's group; empty for none
   */
  private record Prefix(Pattern pattern, String option) {
    Prefix(String pattern, String option) {
      this(Pattern.compile(pattern.replace("WORD", WORD) + "\\h++"), option);
    }
  }

  private static final List<Prefix> PREFIXES =
      List.of(
          new Prefix("(?:sudo(?:\\h+-[EHn]+)*|env|time(?:\\h+-p)?)", ""),
          new Prefix("(?:command|nice|microk8s|k3s|k0s|AWS_PAGER=_*)", ""),
          new Prefix(
              "aws-vault\\h+exec(?:\\h+(?:-d\\h+WORD|-[\\w=-]{2,}+|-n))*\\h+(WORD)(?:\\h+--?\\w[\\w=-]*+)*(?:\\h+--)?",
              "aws --profile"),
          new Prefix(
              "(?:aws-okta\\h+exec|aws-sso\\h+exec\\h+(?:-p|--profile))\\h+(WORD)\\h+--",
              "aws --profile"),
          new Prefix("AWS_(?:DEFAULT_)?PROFILE=(WORD)", "aws --profile"),
          new Prefix("AWS_(?:DEFAULT_)?REGION=(WORD)", "aws --region"),
          new Prefix("KUBECONFIG=(WORD)", "kubectl --context"));

  private static final Pattern COMMAND_START = Pattern.compile(START);
  private static final Pattern PROGRAM =
      Pattern.compile("(?:(?:/usr)?(?:/local)?/bin/)?(minikube\\h+kubectl\\h+--|[\\w.-]++)(?=\\h)");
  private static final Pattern ALIAS = Pattern.compile("alias\\h+([\\w-]+)=(['\"]?)([^\\n]+)\\2");
  private static final Pattern KUBECTL =
      Pattern.compile("k|kubectl|kubecolor|microk8s\\.kubectl|minikube\\h.*");

  private final Map<String, String> aliases = new LinkedHashMap<>();

  /** Takes the definition of an alias; false for any other command. */
  public boolean define(String command) {
    Matcher alias = ALIAS.matcher(command);
    if (alias.matches()) {
      aliases.put(alias.group(1), alias.group(3));
    }
    return alias.matches();
  }

  /** The text without aliases, which a script does not have. */
  public String expanded(String text) {
    return replaced(
        text,
        Pattern.compile("(" + START + ")([\\w-]++)(?=\\s|$)"),
        found -> {
          String name = text.substring(found.start(2), found.end(2));
          String lead = text.substring(found.start(1), found.end(1));
          return lead + aliases.getOrDefault(name, name.equals("k") ? "kubectl" : name);
        });
  }

  /** Replaces what a pattern finds in the code of a text, and so not in its quotes or comments. */
  public static String replaced(
      String text, Pattern pattern, Function<MatchResult, String> replacement) {
    StringBuilder result = new StringBuilder(text);
    for (MatchResult found : pattern.matcher(code(text)).results().toList().reversed()) {
      result.replace(found.start(), found.end(), replacement.apply(found));
    }
    return result.toString();
  }

  /** The text with its quotes, comments and placeholders blanked out. Positions do not change. */
  public static String code(String text) {
    return PlaceholderSyntax.hidden(new ShellQuoting(text).code());
  }

  /** The text with each wrapped call of kubectl, oc or aws as a plain one. */
  public static String unwrapped(String text) {
    String code = code(text);
    StringBuilder result = new StringBuilder();
    int done = 0;
    for (MatchResult start : COMMAND_START.matcher(code).results().toList()) {
      if (start.end() >= done) {
        result.append(text, done, start.end());
        done = unwrap(text, code, start.end(), result);
      }
    }
    return result.append(text, done, text.length()).toString();
  }

  /**
   * Writes the plain call that begins here, if there is one, and returns where the text goes on.
   */
  private static int unwrap(String text, String code, int from, StringBuilder result) {
    Map<String, String> options = new LinkedHashMap<>();
    int at = from;
    for (int before = -1; before != at; ) {
      before = at;
      for (Prefix prefix : PREFIXES) {
        Matcher found = prefix.pattern().matcher(code).region(at, code.length());
        if (found.lookingAt()) {
          at = found.end();
          if (!prefix.option().isEmpty()) {
            options.put(prefix.option(), text.substring(found.start(1), found.end(1)));
          }
        }
      }
    }
    Matcher program = PROGRAM.matcher(code).region(at, code.length());
    String name = program.lookingAt() ? program.group(1) : "";
    String tool = KUBECTL.matcher(name).matches() ? "kubectl" : name;
    if (!tool.matches("kubectl|oc|aws")) {
      return from;
    }
    result.append(tool);
    String own = tool.equals("aws") ? "aws " : "kubectl ";
    options.forEach(
        (option, value) ->
            result.append(
                option.startsWith(own) ? " " + option.substring(own.length()) + " " + value : ""));
    return program.end();
  }

  /** The same, with oc as the kubectl command that does the same, to look for a typed action. */
  public static String plain(String text) {
    return unwrapped(text)
        .replaceAll("(^|[(`])oc\\h+project\\h", "$1kubens ")
        .replaceAll(
            "(^|[(`])oc(?:\\h+adm(?=\\h+(?:drain|cordon|uncordon|taint|top)\\h))?\\h",
            "$1kubectl ");
  }
}
