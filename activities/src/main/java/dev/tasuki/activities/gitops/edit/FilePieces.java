package dev.tasuki.activities.gitops.edit;

import dev.tasuki.activities.git.Splices;
import dev.tasuki.catalogue.git.Splice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.eclipse.jgit.diff.Edit;

/**
 * Cuts the way from a file back to an earlier version into pieces: single changed lines, and the
 * blocks that indentation makes of added and removed lines. It parses nothing, so it also serves
 * templates and the files inside a ConfigMap.
 *
 * @param source the earlier version, as {@link Splice#source} names it
 */
record FilePieces(String file, TextItems now, String source, TextItems earlier) {
  private static final Pattern OPENS_MAP = Pattern.compile("(?s)[^#]*:\\s*(#.*)?");

  /** Either text is absent if that version lacks the file. */
  static List<Piece> of(
      String file, Optional<String> now, String source, Optional<String> earlier) {
    FilePieces pair =
        new FilePieces(
            file, TextItems.of(now.orElse("")), source, TextItems.of(earlier.orElse("")));
    List<Piece> pieces = new ArrayList<>();
    pair.now.differences(pair.earlier).forEach(hunk -> pieces.addAll(pair.ofHunk(hunk)));
    if (now.isPresent() && earlier.isPresent()) {
      return List.copyOf(pieces);
    }
    Piece all = pair.piece(new Edit(0, pair.now.size(), 0, pair.earlier.size()), pieces, true);
    return List.of(new Piece(all.splice(), all.removed(), earlier, pieces, true));
  }

  /** Lines with the same key are one changed line. */
  private List<Piece> ofHunk(Edit hunk) {
    List<Piece> pieces = new ArrayList<>();
    int line = hunk.getBeginA();
    int old = hunk.getBeginB();
    List<Edit> gaps = new ArrayList<>(now.differences(earlier, hunk, FilePieces::key));
    gaps.add(new Edit(hunk.getEndA(), hunk.getEndB()));
    for (Edit gap : gaps) {
      while (line < gap.getBeginA()) {
        pieces.add(changedLine(line++, old++));
      }
      if (gap.getLengthA() == 1 && gap.getLengthB() == 1) {
        pieces.add(changedLine(line, old));
      } else {
        pieces.addAll(removals(gap.getBeginA(), gap.getEndA(), gap.getBeginB()));
        pieces.addAll(insertions(gap.getBeginB(), gap.getEndB(), gap.getEndA()));
      }
      line = gap.getEndA();
      old = gap.getEndB();
    }
    pieces.removeIf(piece -> piece.text().equals(Optional.of(piece.removed())));
    return pieces;
  }

  /** Its parts are its changed words, if there are several. */
  private Piece changedLine(int line, int old) {
    FilePieces words = new FilePieces(file, now.words(line), source, earlier.words(old));
    List<Piece> parts =
        words.changedWords().stream().map(edit -> words.piece(edit, List.of(), true)).toList();
    boolean writable =
        parts.stream()
            .map(part -> part.text().orElseThrow())
            .allMatch(text -> text.isEmpty() || Splices.isWord(text));
    return piece(
        new Edit(line, line + 1, old, old + 1),
        writable && parts.size() > 1 ? parts : List.of(),
        false);
  }

  /**
   * Of one line. A comment that was added is a part of its own, but a word that changed in one,
   * such as the version of a digest, goes with the line.
   */
  private List<Edit> changedWords() {
    Edit values = new Edit(0, now.beforeComment(), 0, earlier.beforeComment());
    Edit comments = new Edit(values.getEndA(), now.size(), values.getEndB(), earlier.size());
    List<Edit> edits = new ArrayList<>(now.differences(earlier, values, UnaryOperator.identity()));
    now.differences(earlier, comments, UnaryOperator.identity()).stream()
        .filter(edit -> edit.getLengthA() != 1 || edit.getLengthB() != 1)
        .forEach(edits::add);
    return edits;
  }

  /** A block loses its first line only together with all below it. */
  private List<Piece> removals(int from, int to, int old) {
    List<Piece> pieces = new ArrayList<>();
    for (int start = from; start < to; ) {
      int end = blockEnd(now, start, to);
      pieces.add(
          piece(
              new Edit(start, end, old, old),
              removals(start + 1, end, old),
              !OPENS_MAP.matcher(now.get(start)).matches()));
      start = end;
    }
    return pieces;
  }

  /** The first line of a block is one of its parts, as the others need it. */
  private List<Piece> insertions(int from, int to, int line) {
    List<Piece> pieces = new ArrayList<>();
    for (int start = from; start < to; ) {
      int end = blockEnd(earlier, start, to);
      List<Piece> parts = new ArrayList<>(insertions(start + 1, end, line));
      if (!parts.isEmpty()) {
        parts.addFirst(piece(new Edit(line, line, start, start + 1), List.of(), true));
      }
      pieces.add(
          piece(
              new Edit(line, line, start, end),
              parts,
              !OPENS_MAP.matcher(earlier.get(start)).matches()));
      start = end;
    }
    return pieces;
  }

  private Piece piece(Edit edit, List<Piece> parts, boolean whole) {
    return new Piece(
        new Splice(
            file,
            now.start(edit.getBeginA()),
            now.start(edit.getEndA()),
            source,
            earlier.start(edit.getBeginB()),
            earlier.start(edit.getEndB()),
            ""),
        now.between(edit.getBeginA(), edit.getEndA()),
        Optional.of(earlier.between(edit.getBeginB(), edit.getEndB())),
        parts,
        whole);
  }

  private static int blockEnd(TextItems lines, int start, int limit) {
    int end = start + 1;
    while (end < limit
        && !lines.get(start).isBlank()
        && depth(lines.get(end)) > depth(lines.get(start))) {
      end++;
    }
    return end;
  }

  /** The items of a list may stand in the column of their key. */
  private static int depth(String line) {
    String content = line.stripLeading();
    return line.isBlank()
        ? 0
        : 2 * (line.length() - content.length()) + (content.startsWith("- ") ? 1 : 0);
  }

  private static String key(String line) {
    return line.replaceFirst("(?s)([:=]).*", "$1");
  }
}
