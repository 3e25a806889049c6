package dev.tasuki.cli.importer;

import dev.tasuki.cli.importer.draft.ProseWords;
import java.util.ArrayList;
import java.util.List;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Node;

/**
 * The commands that a sentence tells its reader to run.
 *
 * @param lines the commands as a code block would have them, with {@code # or} between alternatives
 * @param around the sentence without them
 */
record InlineCommands(List<String> lines, String around) {
  /** Finds them among the pieces of the sentence that are marked as code. */
  static InlineCommands of(String sentence, List<String> code) {
    String around = sentence;
    List<String> lines = new ArrayList<>();
    int at = 0;
    for (String command : code) {
      if (!CodeBlocks.isCommandIn(sentence, command)) {
        continue;
      }
      int found = Math.max(at, sentence.indexOf(command, at));
      if (!lines.isEmpty() && ProseWords.OR.in(sentence.substring(at, found))) {
        lines.add("# or");
      }
      lines.add(command);
      at = Math.min(sentence.length(), found + command.length());
      around = around.replace(command, "");
    }
    return new InlineCommands(lines, around);
  }

  /** In a table, a whole cell may be a command without being marked as code. */
  static List<String> candidatesIn(TableRow row) {
    List<String> code = new ArrayList<>();
    for (Node cell : MarkdownTree.children(row)) {
      List<String> marked = MarkdownTree.code(cell);
      code.addAll(
          marked.isEmpty()
              ? List.of(MarkdownTree.text(cell).replaceFirst("\\x20\\|\\x20$", ""))
              : marked);
    }
    return code;
  }

  /** Whether the sentence says anything besides its commands. */
  boolean hasWords() {
    return around.codePoints().anyMatch(Character::isLetter);
  }
}
