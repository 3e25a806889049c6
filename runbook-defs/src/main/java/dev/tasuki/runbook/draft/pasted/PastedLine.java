package dev.tasuki.runbook.draft.pasted;

import dev.tasuki.catalogue.shell.ShellText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a shell would read before it runs anything: one line, or several if the first goes on.
 *
 * @param number of its first line, from 1
 * @param written with its prefix
 * @param on the name in its prefix, as in {@code on app-1: uptime}
 * @param command without the prefix
 */
record PastedLine(int number, String written, Optional<String> on, String command) {
  static final Pattern NO_STAND_INS = Pattern.compile("(?!)");

  /** Matches where a command begins, in code without its quotes. */
  static final String START =
      "(?:^|(?<=[\\n;&|()!{])|(?<=\\b(?:if|do|then|else|elif|while|until|time)\\h))\\h*+";

  private static final Pattern PREFIX = Pattern.compile("on\\h+(\\S+):\\h+");
  private static final Pattern BEGINS =
      Pattern.compile(START + "(?:for|select|while|until|if|case|\\{)(?=[\\s(]|$)");
  private static final Pattern ENDS = Pattern.compile(START + "(?:done|fi|esac|})(?![\\w.=-])");
  private static final Pattern GOES_ON = Pattern.compile("(?:\\\\|(?:\\||&&|\\(\\))\\s*)\\z");

  /** Leaves out only empty lines and comments. */
  static List<PastedLine> split(String text) {
    List<String> lines = text.lines().toList();
    List<PastedLine> found = new ArrayList<>();
    int at = 0;
    while (at < lines.size()) {
      int number = at + 1;
      String first = lines.get(at++).stripLeading();
      if (first.isEmpty() || first.startsWith("#")) {
        continue;
      }
      PastedLine line = of(number, first);
      while (line.isOpen()) {
        if (at == lines.size()) {
          throw new RefusedLineException(line, Text.of("draft.pasted.unfinished"));
        }
        line = of(number, line.written() + "\n" + lines.get(at++));
      }
      found.add(line);
    }
    return found;
  }

  private static PastedLine of(int number, String written) {
    Matcher prefix = PREFIX.matcher(written);
    return prefix.lookingAt()
        ? new PastedLine(
            number, written, Optional.of(prefix.group(1)), written.substring(prefix.end()))
        : new PastedLine(number, written, Optional.empty(), written);
  }

  ShellText shell() {
    return new ShellText(command, NO_STAND_INS);
  }

  private boolean isOpen() {
    ShellText shell = shell();
    String code = shell.code();
    return shell.isUnclosed()
        || shell.openDocument().isPresent()
        || GOES_ON.matcher(code).find()
        || BEGINS.matcher(code).results().count() > ENDS.matcher(code).results().count();
  }
}
