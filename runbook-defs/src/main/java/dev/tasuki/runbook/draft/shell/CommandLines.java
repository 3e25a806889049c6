package dev.tasuki.runbook.draft.shell;

import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.values.message.ResourceText;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells a command from the output, data and prose that stand beside it in code blocks. */
public final class CommandLines {
  private static final int MOST_WORDS = 400;
  private static final int LONGEST_SCRIPT = 50_000;
  private static final String PROGRAMS =
      ResourceText.of(CommandLines.class, "programs.txt")
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line ->
              line.replace(".", "\\.").replace("*", "(?:[a-z][\\w.-]*|\\d+)?").replace(' ', '|'))
          .collect(Collectors.joining("|"));
  private static final Pattern BEGINS_COMMAND =
      Pattern.compile(
          "(?:\\(\\h*)?(?:(?:/usr)?(?:/local)?/s?bin/)?(?:"
              + PROGRAMS
              + ")(?:\\h++(?![=:]\\h)|;|$)"
              + "|[\\w.~/-]*/\\.?s?bin/[\\w.-]+(?:\\h(?![-=]>)|$)"
              + "|(?:\\.{1,2}|~|bin|scripts?)/[\\w./-]+(?:\\h|$)|[\\w./-]+\\.(?:sh|py|rb)(?:\\h|$)"
              + "|[A-Z][A-Z0-9_]*=|[a-z_]\\w*=(?:[$`(]|\"[^\"]*\"?$|\\S*$)"
              + "|\\[\\[?\\h+[-!\"$]|[\\w-]+\\h*\\(\\)\\h*(?:\\{|$)");
  private static final Pattern WITH_OPTION =
      Pattern.compile("[a-z/][\\w./-]*(?:\\h[^\\s:]\\S*)*?\\h(?:--?[a-zA-Z]|\\\\$)");
  private static final Pattern PLAIN_WORDS =
      Pattern.compile(
          "[a-z][a-z\\d-]*|[/$][\\w./{}-]*|[a-z/$][\\w./{}-]*(?:\\h(?![=!<>]=|\\(|[<>]\\h\\d)\\S+)+");
  private static final Pattern PROSE =
      Pattern.compile(
          "\\h(?:the|that|this|is|are|was|were|has|been|your?|should|will|sure|please)\\h|\\p{IsHiragana}");
  private static final Pattern PRINTED =
      Pattern.compile(
          "\\h{3}|\\t|\\S\\h{2}\\S.*\\h{2}\\S|^\\S+\\h{2,}[^-\\s]|\\w\\.$|^\\S+\\h+[=:]\\h|^total\\h\\d|^[-dl][-rwx]{9}"
              + "|\\h(?:[a-z]{3,}ed|found|running|successfully|rolled\\hback)(?:\\h\\(.*)?$|^(?:ok|yes|no|true|false|null|active)\\b");
  private static final Pattern SQL =
      Pattern.compile(
          "(?i)(?:select\\h.*(?:\\bfrom\\b|[;,(*])|insert\\h+into|update\\h+\\S+\\h+set|delete\\h+from|(?:create|alter|drop|truncate)\\h+"
              + "(?:table|database|index|user|role|schema|extension)\\h|(?:grant|revoke|show|use|vacuum|flush|kill|set\\h+global|stop|start)\\h[^$|]*;$)"
              + "|(?-i:SELECT|UPDATE|ALTER|CREATE|DROP|SHOW|GRANT|VACUUM)\\b|\\\\[a-z]+\\b|\\w+(?:=[#>]|>)\\h");
  private static final Pattern LISTED_PATH =
      Pattern.compile("[\\w.~/-]*/|/(?:etc|var)/(?!init\\.d/|.*bin/|.*\\.sh$)[\\w./-]+");
  private static final Pattern ONLY_SAYS = Pattern.compile("(?:echo|printf)\\h");

  /** What a line is, as far as its own text shows. */
  enum Verdict {
    COMMAND,
    /** Words that may be a command of an unknown program. */
    POSSIBLE,
    /** What a user types into another program, such as SQL. */
    OTHER_INPUT,
    TEXT
  }

  private CommandLines() {}

  static Verdict of(String line) {
    if (isTooLong(line) || SQL.matcher(line).lookingAt()) {
      return Verdict.OTHER_INPUT;
    }
    String bare = bare(line);
    if (isProse(line) || LISTED_PATH.matcher(bare).matches()) {
      return Verdict.TEXT;
    }
    boolean printed = PRINTED.matcher(bare).find();
    boolean columns = printed && bare.matches("[\\w.-]+\\h{2,}[^-\\s]\\S*\\h{2,}\\S.*");
    if (!columns && BEGINS_COMMAND.matcher(line).lookingAt()) {
      return Verdict.COMMAND;
    }
    if (printed) {
      return Verdict.TEXT;
    }
    if (WITH_OPTION.matcher(bare).lookingAt()) {
      return Verdict.COMMAND;
    }
    return PLAIN_WORDS.matcher(bare.replace("\"", "")).matches() ? Verdict.POSSIBLE : Verdict.TEXT;
  }

  /** Whether the text is too long for a script, or one of its commands has too many words. */
  public static boolean isTooLong(String text) {
    return text.length() > LONGEST_SCRIPT
        || DraftText.asShell(text)
            .code()
            .lines()
            .anyMatch(line -> line.split("\\h+", -1).length > MOST_WORDS);
  }

  /** Whether the line is surely a shell command, with or without a prompt. */
  public static boolean isCommand(String line) {
    return ShellStatement.hasPrompt(line)
        || of(ShellCharacters.corrected(line).strip()) == Verdict.COMMAND;
  }

  /** Whether the line begins a statement of SQL, or has the prompt of a database's console. */
  public static boolean isSql(String line) {
    return SQL.matcher(line.strip()).lookingAt();
  }

  /** Whether a command has the words of a sentence, outside of its quotes and placeholders. */
  public static boolean isProse(String text) {
    return bare(text)
        .lines()
        .anyMatch(line -> !ONLY_SAYS.matcher(line).find() && PROSE.matcher(line).find());
  }

  private static String bare(String text) {
    return PlaceholderSyntax.hidden(DraftText.asShell(text).code()).strip();
  }
}
