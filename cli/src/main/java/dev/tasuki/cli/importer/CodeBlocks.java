package dev.tasuki.cli.importer;

import dev.tasuki.cli.importer.draft.ProseWords;
import dev.tasuki.cli.importer.shell.CommandLines;
import dev.tasuki.cli.importer.shell.CommandWrappers;
import dev.tasuki.cli.importer.shell.ShellStatement;
import java.util.List;
import java.util.regex.Pattern;

/** Tells commands from other text, whatever language a block claims. */
final class CodeBlocks {
  private static final Pattern SHELL =
      Pattern.compile("(ba|z|k)?sh(ell)?([-_]?(session|script))?|console|terminal");
  private static final Pattern OTHER_PROGRAM =
      Pattern.compile(
          "(my|p|pg|postgre)?sql|powershell|ps1?|pwsh|bat(ch)?|cmd|fish|py(thon)?|ruby");
  private static final Pattern QUERY = Pattern.compile("(prom|log|metrics|graph|k)ql|lucene");
  private static final Pattern DATA =
      Pattern.compile(
          "ya?ml|json[c5]?|xml|ini|toml|diff|log|output|mermaid|hcl|tf|terraform|env|dotenv|properties|conf|nginx|apache|dockerfile|makefile|go|java|[jt]sx?|(java|type)script|html|css|csv|markdown|md|http");
  private static final Pattern PLAIN =
      Pattern.compile("|te?xt|plain(text)?|none|code|cli|kubectl|aws");
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?s)\\s*(?:\\$\\s*)?(?:kubectl\\s+(?:-\\S+|get|describe|logs|top|drain|cordon|uncordon|delete|scale|rollout|apply|patch"
              + "|exec|label|annotate|taint|set|edit|create|wait|events|debug)\\s+\\S|aws\\s+(?:--|s3\\s|[a-z0-9-]+\\s+(?:wait\\s|[a-z]+-[a-z]))).*");
  private static final Pattern DATA_LINE =
      Pattern.compile("\\s*(?:(?:-\\x20)?\"?[\\w./-]+\"?:(?:\\s|$)|[{\\[<])");

  enum Kind {
    COMMANDS,
    OTHER_PROGRAM,
    /** Commands, and beside them the data that a person is to enter. */
    MIXED,
    /** SQL that is not marked as such, or a few words that may be a command. */
    UNKNOWN,
    TEXT
  }

  private CodeBlocks() {}

  /**
   * What a block holds.
   *
   * @param announcedAsOutput whether the text before it calls it output
   */
  static Kind kindOf(String language, String text, boolean announcedAsOutput) {
    List<String> lines = text.lines().toList();
    if (OTHER_PROGRAM.matcher(language).matches()) {
      return Kind.OTHER_PROGRAM;
    }
    if (QUERY.matcher(language).matches() && lines.stream().noneMatch(CodeBlocks::isCommand)) {
      return Kind.TEXT;
    }
    if (DATA.matcher(language).matches()) {
      return ofData(lines);
    }
    String first =
        lines.stream().filter(line -> !line.matches("\\s*(?:[#＃].*)?")).findFirst().orElse("");
    if (text.matches("(?s)\\s*#!(?![^\\n]*sh\\b).*")) {
      return Kind.OTHER_PROGRAM;
    }
    if (lines.stream().anyMatch(ShellStatement::hasPrompt) || CommandLines.isCommand(first)) {
      return announcedAsOutput
              && !text.matches("(?s)\\s*[$#\\[].*")
              && !SHELL.matcher(language).matches()
              && !isCommand(first)
          ? Kind.TEXT
          : Kind.COMMANDS;
    }
    if (announcedAsOutput) {
      return Kind.TEXT;
    }
    if (DATA_LINE.matcher(first).lookingAt() && first.matches("\\s*(?:[a-z\"-].*|[{\\[]\\s*)")) {
      return ofData(lines);
    }
    if (SHELL.matcher(language).matches()
        || ShellStatement.hasRootPrompts(lines)
        || (PLAIN.matcher(language).matches() && lines.stream().anyMatch(CodeBlocks::isCommand))) {
      return Kind.COMMANDS;
    }
    if (language.isEmpty() && CommandLines.isSql(first)) {
      return Kind.UNKNOWN;
    }
    return language.isEmpty() && lines.size() <= 3 && text.matches("(?s)\\s*[a-z][\\w-]*\\x20.*")
        ? Kind.UNKNOWN
        : Kind.TEXT;
  }

  /** An indented command is a value of the data, such as the script of a job. */
  private static Kind ofData(List<String> lines) {
    List<String> typed =
        lines.stream()
            .filter(
                line ->
                    line.matches("[a-z$].*")
                        && (ShellStatement.hasPrompt(line)
                            || isCommand(line)
                            || (CommandLines.isCommand(line)
                                && line.matches("(?:cat|sudo|curl|helm|git|docker|ssh)\\h.*"))))
            .toList();
    if (typed.isEmpty()) {
      return Kind.TEXT;
    }
    boolean shellReadsAll =
        typed.stream().anyMatch(line -> line.contains("<<") || ShellStatement.hasPrompt(line))
            || lines.stream().noneMatch(line -> DATA_LINE.matcher(line).lookingAt());
    return shellReadsAll ? Kind.COMMANDS : Kind.MIXED;
  }

  /** Whether this is a whole command of kubectl or aws, and no mere mention of one. */
  static boolean isCommand(String text) {
    return COMMAND
        .matcher(CommandWrappers.plain(text.strip().replaceFirst("^\\$\\h*", "")))
        .matches();
  }

  /** Whether code in a sentence is a command: one of kubectl or aws, or one that it says to run. */
  static boolean isCommandIn(String sentence, String code) {
    if (isCommand(code)) {
      return true;
    }
    int at = sentence.indexOf(code);
    return at >= 0
        && code.matches("(?s)(?!\\w+=)\\S+\\s+\\S.*|\\./.*\\.sh")
        && CommandLines.isCommand(code)
        && (ProseWords.RUN_NEXT.in(sentence.substring(0, at))
            || ProseWords.RUN_PREVIOUS.in(sentence.substring(at + code.length())));
  }
}
