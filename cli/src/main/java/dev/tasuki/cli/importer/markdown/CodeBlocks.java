package dev.tasuki.cli.importer.markdown;

import dev.tasuki.runbook.draft.shell.CommandLines;
import dev.tasuki.runbook.draft.shell.ShellStatement;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells a block of commands from one of data. A mistake costs nothing, as both are shown. */
final class CodeBlocks {
  private static final Pattern SHELL =
      Pattern.compile("(ba|z|k)?sh(ell)?([-_]?(session|script))?|console|terminal");
  private static final Pattern PLAIN = Pattern.compile("|te?xt|plain(text)?|none|code|cli");
  private static final Pattern OTHER_PROGRAM =
      Pattern.compile(
          "(my|p|pg|postgre)?sql|powershell|ps1?|pwsh|bat(ch)?|cmd|fish|py(thon)?|ruby");

  private CodeBlocks() {}

  /**
   * The language of a block that can be run, or an empty text for a shell.
   *
   * @param info what follows the opening fence
   */
  static Optional<String> language(String info, List<String> lines) {
    String named =
        info.toLowerCase(Locale.ROOT)
            .replaceFirst("^\\{(code-block|code)}\\h*|^\\{\\h*\\.?", "")
            .replaceFirst("[\\s:{},].*", "");
    String first =
        lines.stream().filter(line -> !line.matches("\\h*([#＃].*)?")).findFirst().orElse("");
    if (OTHER_PROGRAM.matcher(named).matches() && !first.isEmpty()) {
      return Optional.of(named);
    }
    if (!lines.isEmpty() && lines.getFirst().matches("#!(?!.*\\b(ba)?sh\\b).*")) {
      return Optional.of(lines.getFirst());
    }
    boolean plain = PLAIN.matcher(named).matches();
    boolean commands =
        ((plain || SHELL.matcher(named).matches())
                && ShellStatement.foreignPrompt(lines).isPresent())
            || (SHELL.matcher(named).matches() && !first.isEmpty())
            || (plain && (CommandLines.isCommand(first) || CommandLines.isSql(first)))
            || (plain && lines.stream().anyMatch(ShellStatement::hasPrompt))
            || (first.contains("<<") && CommandLines.isCommand(first));
    return commands ? Optional.of("") : Optional.empty();
  }
}
