package dev.tasuki.values.yaml.edit;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;

/** The text of a file, with its lines and its kind of line end. */
public record FileContent(String file, String text) {
  public int lineStart(int at) {
    int start = text.lastIndexOf('\n', at - 1) + 1;
    return start == 0 && text.startsWith("\uFEFF") ? 1 : start;
  }

  /** The index of the line break, or the end of the text. */
  public int lineEnd(int at) {
    int end = text.indexOf('\n', at);
    if (end < 0) {
      return text.length();
    }
    return text.startsWith("\r", end - 1) ? end - 1 : end;
  }

  String restOfLine(int at) {
    return text.substring(at, Math.max(at, lineEnd(at)));
  }

  boolean beginsLine(int at) {
    return text.substring(lineStart(at), at).isBlank();
  }

  /** The white space that reaches the column of an index. */
  String indentTo(int at) {
    return text.substring(lineStart(at), at).replaceAll("\\S", " ");
  }

  /** Replaces a range. The new text gets the line ends that the file has there. */
  public FileContent splice(int start, int end, String written) {
    int lineBreak = text.indexOf('\n', start);
    boolean crlf = text.startsWith("\r", (lineBreak < 0 ? text.lastIndexOf('\n') : lineBreak) - 1);
    String fitted = written.replaceAll("\r?\n", crlf ? "\r\n" : "\n");
    return new FileContent(file, text.substring(0, start) + fitted + text.substring(end));
  }

  public FileContent insert(int at, String written) {
    return splice(at, at, written);
  }

  /** Adds lines at the end. A missing last line break stays missing. */
  public FileContent append(String lines) {
    boolean ended = text.isEmpty() || text.endsWith("\n");
    return insert(text.length(), ended ? lines + "\n" : "\n" + lines);
  }

  /**
   * Removes the lines of two indexes and those between. A missing last line break stays missing.
   */
  public FileContent removeLines(int first, int last) {
    int lineBreak = text.indexOf('\n', last);
    if (lineBreak >= 0) {
      return splice(lineStart(first), lineBreak + 1, "");
    }
    int previous = text.lastIndexOf('\n', first - 1);
    return splice(previous < 0 ? lineStart(first) : lineEnd(previous), text.length(), "");
  }

  /** A failure that names this file. */
  public RunbookException invalid(Text why) {
    return new RunbookException(RunbookError.TARGET_INVALID, Text.join(": ", file, why));
  }
}
