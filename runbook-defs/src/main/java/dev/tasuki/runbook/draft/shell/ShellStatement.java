package dev.tasuki.runbook.draft.shell;

import dev.tasuki.catalogue.shell.ShellText;
import dev.tasuki.runbook.draft.DraftText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a shell would take as one command line, or a line of a code block that is none.
 *
 * @param line where it begins in its block, from 0
 * @param text without prompts
 */
public record ShellStatement(Kind kind, int line, String text) {
  public enum Kind {
    COMMAND,
    /** A loop, a condition, a function or a here-document. */
    COMPOUND,
    /** Input for another program, such as SQL, or a command that is too long or never closed. */
    UNCLEAR,
    COMMENT,
    /** What a command printed. */
    OUTPUT
  }

  private static final int MOST_LINES = 200;
  private static final Pattern PROMPT =
      Pattern.compile(
          "\\s*(?:(?:\\(\\S+\\)\\s)?(?:\\[[^\\]]{1,80}]\\s?[$#]|[\\w.-]+@[\\w.-]+[:\\s][^$#%]{0,80}[$#%]|(?:ba)?sh-[0-9.]+[$#]|~?\\s?[$%❯>＄])[\\s\u3000]+|[$＄](?=(?:kubectl|aws)\\s))");
  private static final Pattern FOREIGN_PROMPT =
      Pattern.compile(
          "^\\h*(?:\\(\\S+\\)\\h)?(?:\\[?[\\w.-]+@[\\w.-]+(?:[:\\h][^$#%]{0,80})?]?[$#%]|[a-z][\\w.:~/-]*\\h?(?<![^~]\\h)[$#]|\\(\\S+[#$]\\))\\h");
  private static final Pattern KNOWN = Pattern.compile("(?s)\\s*(kubectl|aws)\\s.*");
  private static final Pattern BEGINS =
      Pattern.compile(
          "(?m)(?:^|[;&|(]|\\b(?:do|then|else)\\s)\\s*(?:for|while|until|if|case)[\\s(]|(?<![^\\s)])\\{(?=\\s*$|\\s.*;\\s*})");
  private static final Pattern ENDS =
      Pattern.compile("(?m)(?:^|[;&])\\s*(?:(?:done|fi|esac)\\b|})");
  private static final Pattern GOES_ON = Pattern.compile("(\\\\|\\||&&)\\z");

  /** The comment at its end; empty if it has none. */
  public String comment() {
    return DraftText.asShell(text).comment().orElse("").strip();
  }

  public static boolean hasPrompt(String line) {
    return PROMPT.matcher(line).lookingAt() && !line.stripLeading().startsWith(">");
  }

  /** The first prompt of a block that names a machine, or is that of root. */
  public static Optional<String> foreignPrompt(List<String> lines) {
    return lines.stream()
        .flatMap(line -> FOREIGN_PROMPT.matcher(line).results())
        .map(found -> found.group().strip())
        .findFirst()
        .or(() -> Optional.of("#").filter(_ -> hasRootPrompts(lines)));
  }

  /** Whether a block begins with a command after a #, and has none that is written otherwise. */
  public static boolean hasRootPrompts(List<String> lines) {
    return !lines.isEmpty()
        && followsRootPrompt(lines.getFirst())
        && lines.stream().noneMatch(CommandLines::isCommand);
  }

  private static boolean followsRootPrompt(String line) {
    return line.matches(
            "\\s*#\\x20(?!(?:if|for|while|until|set|wait|test|read|find|make)\\h[a-z])[a-z./]\\S*\\x20.*")
        && CommandLines.isCommand(line.strip().substring(1));
  }

  /** Where any line has a prompt, lines without one are output. */
  public static List<ShellStatement> split(List<String> lines) {
    boolean prompted = lines.stream().anyMatch(ShellStatement::hasPrompt);
    List<ShellStatement> found = new ArrayList<>();
    boolean inOutput = false;
    int at = 0;
    while (at < lines.size()) {
      String raw = lines.get(at);
      String line = withoutPrompt(raw).strip();
      String typed = ShellCharacters.corrected(line);
      // What is indented under output or data belongs to it, as the script of a job in YAML does.
      boolean inData =
          !found.isEmpty()
              && found.getLast().kind() == Kind.OUTPUT
              && raw.matches("\\h.*")
              && isKey(found.getLast(), lines);
      CommandLines.Verdict verdict = CommandLines.of(typed);
      boolean sure =
          hasPrompt(raw)
              || (!inData && KNOWN.matcher(typed).matches() && !typed.matches("\\S+\\h{3}.*"));
      boolean runs =
          verdict == CommandLines.Verdict.COMMAND
              || (verdict == CommandLines.Verdict.POSSIBLE
                  && !inOutput
                  && (found.isEmpty() || typed.contains(" ")));
      inOutput = false;
      if (typed.startsWith("#")) {
        found.add(new ShellStatement(Kind.COMMENT, at, line.replaceFirst("^[#＃]+", "").strip()));
      } else if (verdict == CommandLines.Verdict.OTHER_INPUT && !inData) {
        at = otherInput(lines, at, found);
      } else if (!line.isEmpty() && (sure || (runs && !prompted && !inData))) {
        at = command(lines, at, prompted, found);
      } else if (!line.isEmpty()) {
        found.add(new ShellStatement(Kind.OUTPUT, at, line));
        inOutput = true;
      }
      at++;
    }
    return found;
  }

  /** Whether a line of output is itself indented, or opens a value of YAML or JSON. */
  private static boolean isKey(ShellStatement output, List<String> lines) {
    return lines.get(output.line()).matches("\\h.*|.*[:|>{\\[-]\\h*");
  }

  /** Adds the lines up to an empty one or a sure command, and gives the last of them. */
  private static int otherInput(List<String> lines, int first, List<ShellStatement> found) {
    int end = first + 1;
    while (end < lines.size()
        && !lines.get(end).isBlank()
        && !CommandLines.isCommand(lines.get(end))) {
      end++;
    }
    found.add(
        new ShellStatement(Kind.UNCLEAR, first, String.join("\n", lines.subList(first, end))));
    return end - 1;
  }

  private static String withoutPrompt(String line) {
    Matcher prompt = PROMPT.matcher(line);
    return prompt.lookingAt() ? line.substring(prompt.end()) : line;
  }

  /** Adds the command that begins at a line, and gives its last line. */
  private static int command(
      List<String> lines, int first, boolean prompted, List<ShellStatement> found) {
    StringBuilder text = new StringBuilder();
    Optional<String> here = Optional.empty();
    boolean compound = false;
    boolean open = true;
    int at = first;
    for (; open && at < lines.size() && (here.isPresent() || at - first < MOST_LINES); at++) {
      String raw = lines.get(at);
      String line = at == first ? withoutPrompt(raw).strip() : raw.stripTrailing();
      line = prompted ? line.replaceFirst("^>(\\s|$)", "") : line;
      boolean closes = here.equals(Optional.of(raw.replaceFirst("^>", "").strip()));
      text.append(at == first ? "" : "\n").append(closes ? line.strip() : line);
      if (here.isPresent() && !closes) {
        continue;
      }
      ShellText read = DraftText.asShell(ShellCharacters.corrected(text.toString()));
      here = read.openDocument().filter(delimiter -> delimiter.matches("[\\w.-]+"));
      compound |= here.isPresent() || BEGINS.matcher(read.code()).find();
      open = here.isPresent() || isOpen(read);
      // Options on a line of their own belong to the command, even if the backslash was forgotten.
      if (!open && at + 1 < lines.size() && lines.get(at + 1).matches("\\s*--?[a-z].*")) {
        text.append(" \\");
        open = true;
      }
    }
    String written = text.toString();
    open |= CommandLines.isTooLong(written);
    found.add(
        compound || open
            ? new ShellStatement(open ? Kind.UNCLEAR : Kind.COMPOUND, first, written)
            : new ShellStatement(Kind.COMMAND, first, ShellCharacters.corrected(written)));
    return at - 1;
  }

  private static boolean isOpen(ShellText read) {
    String code = read.code();
    return read.isUnclosed()
        || GOES_ON.matcher(code.stripTrailing()).find()
        || BEGINS.matcher(code).results().count() > ENDS.matcher(code).results().count();
  }
}
