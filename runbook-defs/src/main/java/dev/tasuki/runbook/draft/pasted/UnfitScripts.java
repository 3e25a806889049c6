package dev.tasuki.runbook.draft.pasted;

import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.runbook.draft.shell.SecretReads;
import dev.tasuki.runbook.draft.shell.TerminalCommands;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.regex.Pattern;

/** Refuses the lines that cannot be a script on any runner. */
final class UnfitScripts {
  private static final Pattern LITERAL_SECRET =
      Pattern.compile(
          "(?s)\\bcreate\\s+secret\\b.*--from-literal[=\\s]+[^\\s=]+=[\"']?[^\\s$`\"']");

  /** AWS marks every value of a parameter as sensitive, also of one that is not encrypted. */
  private static final Pattern NO_SECRET = Pattern.compile("fileb?://|--type[=\\s]+[\"']?String");

  private UnfitScripts() {}

  /** Refuses a line for AWS that has a value for one of the operation's sensitive fields. */
  static void check(PastedLine line, NotUnderstoodException notTyped) {
    if (notTyped.concernsSecret()
        && line.command().startsWith("aws")
        && !NO_SECRET.matcher(line.command()).find()) {
      throw holdsSecret(line);
    }
  }

  static void check(PastedLine line) {
    if (LITERAL_SECRET.matcher(line.command()).find()) {
      throw holdsSecret(line);
    }
    if (SecretReads.prints(line.command())) {
      throw new RefusedLineException(line, Text.of("draft.pasted.prints-secret"));
    }
    // The lines after one that opens a session would run outside of it, on the wrong machine.
    Optional<TerminalCommands.Found> terminal = TerminalCommands.in(line.command());
    if (terminal.isPresent()) {
      throw new RefusedLineException(
          line,
          terminal.get().need() == TerminalCommands.Need.ENDLESS
              ? Text.of("draft.pasted.endless")
              : Text.of("draft.pasted.terminal"));
    }
  }

  private static RefusedLineException holdsSecret(PastedLine line) {
    return new RefusedLineException(Text.of("draft.pasted.secret", line.number()));
  }
}
