package dev.tasuki.catalogue.shell;

import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What {@link ShellReader} notes about each character. A character without a mark is code. */
final class CharacterMarks {
  /** The characters in parentheses and backquotes. */
  final BitSet nested = new BitSet();

  /** The quotes and backslashes that a shell removes from a word. */
  final BitSet removed = new BitSet();

  private final @Nullable Quoting[] quoting;

  CharacterMarks(int length) {
    quoting = new Quoting[length];
  }

  Quoting at(int position) {
    return Objects.requireNonNullElse(quoting[position], Quoting.CODE);
  }

  /** Marks the characters that have no mark yet, so that the innermost construct decides. */
  void fill(int from, int to, Quoting mark) {
    for (int i = from; i < to; i++) {
      if (quoting[i] == null) {
        quoting[i] = mark;
      }
    }
  }
}
