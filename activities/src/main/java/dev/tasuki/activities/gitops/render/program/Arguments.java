package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.values.message.Text;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/** A command line in which every flag is known to be harmless. */
record Arguments(List<Flag> flags, List<String> operands) {
  record Flag(String name, String value) {}

  /**
   * Reads the words as the program will.
   *
   * @param switches the flags that need no value
   */
  static Arguments of(List<String> words, String command, Set<String> valued, Set<String> switches)
      throws NotRendered {
    if (words.isEmpty() || !words.getFirst().equals(command)) {
      throw new IllegalArgumentException("only the command \"" + command + "\" may be run");
    }
    // Java would pass a question mark for each character that the worker's locale lacks.
    Charset locale = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    if (!words.stream().allMatch(locale.newEncoder()::canEncode)) {
      throw new NotRendered(Text.of("render-program.locale", locale.name()));
    }
    List<Flag> flags = new ArrayList<>();
    List<String> operands = new ArrayList<>();
    for (Iterator<String> rest = words.listIterator(1); rest.hasNext(); ) {
      String word = rest.next();
      int equals = word.indexOf('=');
      String name = equals < 0 ? word : word.substring(0, equals);
      if (!word.startsWith("-")) {
        operands.add(word);
      } else if (valued.contains(name) && (equals >= 0 || rest.hasNext())) {
        flags.add(new Flag(name, equals < 0 ? rest.next() : word.substring(equals + 1)));
      } else if (!switches.contains(name)) {
        throw new NotRendered(Text.of("render-program.flag", OutsideText.line(name, 80)));
      }
    }
    return new Arguments(List.copyOf(flags), List.copyOf(operands));
  }

  List<String> valuesOf(String... names) {
    return flags.stream()
        .filter(flag -> List.of(names).contains(flag.name()))
        .map(Flag::value)
        .toList();
  }
}
