package dev.tasuki.activities.gitops.edit;

import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.catalogue.git.Splice;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A part of an edit that is tried by itself.
 *
 * @param removed the text that it replaces
 * @param text the new text; absent if it deletes the file
 * @param parts smaller pieces that may do in its place
 * @param whole whether its parts mean something only together, as the fields of a list item do
 */
public record Piece(
    Splice splice, String removed, Optional<String> text, List<Piece> parts, boolean whole) {
  public Piece {
    parts = List.copyOf(parts);
  }

  public static Piece writing(String file, String content, int start, int end, String word) {
    return new Piece(
        Splice.writing(file, start, end, word),
        content.substring(start, end),
        Optional.of(word),
        List.of(),
        true);
  }

  public String file() {
    return splice.file();
  }

  /** Whether it changes only comments, empty lines and the control lines of a template. */
  boolean isInert() {
    return (removed + "\n" + text.orElse(""))
        .lines()
        .allMatch(line -> line.strip().matches("(#.*|---|\\{\\{-? *(if|else|end|with|/\\*).*}})?"));
  }

  /** Its smallest parts that mean something by themselves. */
  Stream<Piece> innermost() {
    return parts.stream()
        .flatMap(part -> part.whole || part.parts.isEmpty() ? Stream.of(part) : part.innermost());
  }

  /** The line at which it begins, from 1. */
  public int line(SourceTree tree) {
    String above = tree.text(file()).orElse("").substring(0, (int) splice.start());
    return 1 + (int) above.chars().filter(one -> one == '\n').count();
  }

  public boolean overlaps(Piece other) {
    return file().equals(other.file())
        && splice.start() < other.splice.end()
        && other.splice.start() < splice.end();
  }

  boolean touches(Piece other) {
    return file().equals(other.file())
        && splice.start() <= other.splice.end()
        && other.splice.start() <= splice.end();
  }

  /** In the order in which they are applied. */
  public static List<Piece> sorted(Collection<Piece> pieces) {
    return pieces.stream()
        .sorted(
            Comparator.comparing(Piece::file)
                .thenComparingLong(piece -> piece.splice.start())
                .thenComparingLong(piece -> piece.splice.end())
                .thenComparingLong(piece -> piece.splice.sourceStart()))
        .toList();
  }

  /** The files with the pieces in place. */
  public static SourceTree applied(Collection<Piece> pieces, SourceTree tree) {
    Map<String, Optional<String>> texts = new HashMap<>();
    for (Piece piece : sorted(pieces).reversed()) {
      String old = texts.getOrDefault(piece.file(), tree.text(piece.file())).orElse("");
      int start = (int) piece.splice.start();
      int end = (int) piece.splice.end();
      texts.put(
          piece.file(),
          piece.text.map(text -> old.substring(0, start) + text + old.substring(end)));
    }
    return tree.with(texts);
  }
}
