package dev.tasuki.cli.importer.command;

import dev.tasuki.cli.importer.draft.ProseWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a shell would take as one command line, or a line of a code block that is none.
 *
 * @param line where it begins in its block, from 0
 * @param text without prompts
 * @param corrected whether characters were replaced, or lines joined, that a shell would not take
 */
record ShellStatement(Kind kind, int line, String text, boolean corrected) {
  enum Kind {
    COMMAND,
    /** A loop, a condition, a function, a here-document, or something that is never closed. */
    COMPOUND,
    COMMENT,
    /** What a command printed. */
    OUTPUT
  }

  private static final int MOST_LINES = 200;
  private static final Pattern PROMPT =
      Pattern.compile(
          "\\s*(?:(?:\\(\\S+\\)\\s)?(?:\\[[^\\]]{1,80}]\\s?[$#]|[\\w.-]+@[\\w.-]+[:\\s][^$#%]{0,80}[$#%]|(?:ba)?sh-[0-9.]+[$#]|~?\\s?[$%❯>＄])[\\s\u3000]+|[$＄](?=(?:kubectl|aws)\\s))");
  private static final Pattern KNOWN = Pattern.compile("(?s)\\s*(kubectl|aws)\\s.*");
  private static final Pattern TABLE_HEAD =
      Pattern.compile("[A-Z][A-Z()/-]+(\\s+[A-Z][A-Z()/%-]*)+");
  private static final Pattern NO_COMMAND =
      Pattern.compile(
          "(?s)(?!\\w+=)([A-Z][a-z]*[:\\s]|[^\\x00-\\x7F]|\\.\\.\\.|[-=+|`]{3}|-[A-Z]).*");
  private static final Pattern QUOTED_OR_COMMENT =
      Pattern.compile("(?s)\\\\.|'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|(?<!\\S)#[^\\n]*+");
  private static final Pattern HERE = Pattern.compile("(?<!<)<<-?\\s*['\"]?(\\w+)\\b(?![\\w-]*>>)");
  private static final Pattern BEGINS =
      Pattern.compile(
          "(?m)(?:^|[;&|(]|\\b(?:do|then|else)\\s)\\s*(?:for|while|until|if|case)\\s|\\{\\s*$");
  private static final Pattern ENDS = Pattern.compile("(?m)(?:^|;)\\s*(?:(?:done|fi|esac)\\b|})");
  private static final Pattern GOES_ON = Pattern.compile("(\\\\|\\||&&)\\z");

  /** The comment at its end; empty if it has none. */
  String comment() {
    return QUOTED_OR_COMMENT
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .filter(found -> found.startsWith("#"))
        .map(found -> found.substring(1).strip())
        .findFirst()
        .orElse("");
  }

  static boolean hasPrompt(String line) {
    return PROMPT.matcher(line).lookingAt() && !line.stripLeading().startsWith(">");
  }

  /** Whether a block begins with a command after a #, and has none that is written otherwise. */
  static boolean hasRootPrompts(List<String> lines) {
    return !lines.isEmpty()
        && lines.getFirst().matches("\\s*#\\x20(kubectl|aws)\\x20.*")
        && lines.stream().noneMatch(line -> hasPrompt(line) || KNOWN.matcher(line).matches());
  }

  /** Where any line has a prompt, lines without one are output. */
  static List<ShellStatement> split(List<String> lines) {
    boolean prompted = lines.stream().anyMatch(ShellStatement::hasPrompt);
    List<ShellStatement> found = new ArrayList<>();
    boolean table = false;
    int at = 0;
    while (at < lines.size()) {
      String line = withoutPrompt(lines.get(at)).strip();
      String typed = ShellCharacters.corrected(line);
      boolean sure = hasPrompt(lines.get(at)) || KNOWN.matcher(typed).matches();
      table = !sure && !line.isEmpty() && (table || TABLE_HEAD.matcher(line).matches());
      if (typed.startsWith("#") || ProseWords.BARE_OR.in(line)) {
        found.add(
            new ShellStatement(Kind.COMMENT, at, line.replaceFirst("^[#＃]+", "").strip(), false));
      } else if (!line.isEmpty()
          && !sure
          && (prompted || table || NO_COMMAND.matcher(typed).matches())) {
        found.add(new ShellStatement(Kind.OUTPUT, at, line, false));
      } else if (!line.isEmpty()) {
        at = command(lines, at, prompted, found);
      }
      at++;
    }
    return found;
  }

  private static String withoutPrompt(String line) {
    Matcher prompt = PROMPT.matcher(line);
    return prompt.lookingAt() ? line.substring(prompt.end()) : line;
  }

  /** Adds the command that begins at a line, and gives its last line. */
  private static int command(
      List<String> lines, int first, boolean prompted, List<ShellStatement> found) {
    StringBuilder text = new StringBuilder();
    StringBuilder code = new StringBuilder();
    Optional<String> here = Optional.empty();
    boolean compound = false;
    boolean joined = false;
    boolean open = true;
    int at = first;
    for (; open && at < lines.size() && (here.isPresent() || at - first < MOST_LINES); at++) {
      String raw = lines.get(at);
      String line = at == first ? withoutPrompt(raw).strip() : raw.stripTrailing();
      line = prompted ? line.replaceFirst("^>(\\s|$)", "") : line;
      text.append(at == first ? "" : "\n").append(line);
      if (here.isPresent()) {
        here = here.filter(end -> !raw.replaceFirst("^>", "").strip().equals(end));
      } else {
        code.append(at == first ? "" : "\n").append(line);
        here = HERE.matcher(line).results().map(one -> one.group(1)).findFirst();
      }
      String bare =
          QUOTED_OR_COMMENT.matcher(ShellCharacters.corrected(code.toString())).replaceAll("_");
      compound |= here.isPresent() || BEGINS.matcher(bare).find();
      open = here.isPresent() || isOpen(bare);
      // Options on a line of their own belong to the command, even if the backslash was forgotten.
      if (!open && at + 1 < lines.size() && lines.get(at + 1).matches("\\s*--?[a-z].*")) {
        text.append(" \\");
        code.append(" \\");
        joined = true;
        open = true;
      }
    }
    String written = text.toString();
    String corrected = ShellCharacters.corrected(written);
    found.add(
        compound || open
            ? new ShellStatement(Kind.COMPOUND, first, written, false)
            : new ShellStatement(
                Kind.COMMAND, first, corrected, joined || !corrected.equals(written)));
    return at - 1;
  }

  private static boolean isOpen(String bare) {
    return bare.contains("'")
        || bare.contains("\"")
        || GOES_ON.matcher(bare.stripTrailing()).find()
        || bare.chars().filter(c -> c == '(').count() > bare.chars().filter(c -> c == ')').count()
        || BEGINS.matcher(bare).results().count() > ENDS.matcher(bare).results().count();
  }
}
