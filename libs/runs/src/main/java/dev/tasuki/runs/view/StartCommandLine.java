package dev.tasuki.runs.view;

import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The command that executes a runbook, on one line that can be pasted into a shell. */
public final class StartCommandLine {
  private static final int PARTS_OF_AN_ID = 3;
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");
  private static final HexFormat BYTES = HexFormat.of().withPrefix("\\x");

  private StartCommandLine() {}

  /**
   * The command.
   *
   * @param parameters as JSON values
   * @param reason empty for none
   */
  public static String of(
      String runbook, Target target, SortedMap<String, Object> parameters, String reason) {
    StringBuilder command = new StringBuilder("./tasuki start ").append(quoted(runbook));
    if (!target.kind().equals("none")) {
      command.append(" --target ").append(quoted(target.name()));
    }
    parameters.forEach(
        (name, value) -> command.append(" -p ").append(quoted(name + "=" + typed(value))));
    if (!reason.isBlank()) {
      // One word, since an argument that begins with "@" or "-" is a file or an option.
      command.append(" --reason=").append(quoted(reason));
    }
    return command.append(" --mode ").append(Mode.EXECUTE.word()).toString();
  }

  /**
   * The command that starts what a run has proposed. Only the id of a child run is written whole.
   */
  public static String ofFix(String run, FixOffer offer) {
    String[] parts = run.split(":", -1);
    return "./tasuki fix "
        + quoted(parts.length == PARTS_OF_AN_ID ? parts[PARTS_OF_AN_ID - 1] : run)
        + (offer.number() == 0 ? "" : " --number " + offer.number());
  }

  /** A JSON value as it is typed on a command line. */
  public static String typed(@Nullable Object json) {
    return switch (json) {
      case null -> "null";
      case String text -> text;
      case List<?> list ->
          list.stream().map(StartCommandLine::typed).collect(Collectors.joining(","));
      default -> Json.write(json);
    };
  }

  /** One word for a shell. What a terminal would not show needs {@code $'…'} of bash and zsh. */
  public static String quoted(String word) {
    if (PLAIN.matcher(word).matches()) {
      return word;
    }
    return word.codePoints().allMatch(TerminalText::isShownAsItIs)
        ? "'" + word.replace("'", "'\\''") + "'"
        : word.codePoints()
            .mapToObj(StartCommandLine::escaped)
            .collect(Collectors.joining("", "$'", "'"));
  }

  private static String escaped(int point) {
    String character = Character.toString(point);
    if (point == '\n') {
      return "\\n";
    }
    return TerminalText.isShownAsItIs(point) && "'\\!".indexOf(point) < 0
        ? character
        : BYTES.formatHex(character.getBytes(StandardCharsets.UTF_8));
  }
}
