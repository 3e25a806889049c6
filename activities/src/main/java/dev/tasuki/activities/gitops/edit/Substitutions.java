package dev.tasuki.activities.gitops.edit;

import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.git.Splices;
import dev.tasuki.activities.gitops.compare.Branch;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.eclipse.jgit.diff.Edit;

/**
 * The places at which the present value of a field stands, or its part that has to change. They are
 * only candidates: a rendering shows which of them makes the field.
 */
record Substitutions(ObjectField field, String present, String wanted) {
  private static final int MOST_FILES = 2_000;
  private static final int MOST = 30;

  /** The lines above a place whose keys may name the field or its object. */
  private static final int CONTEXT = 600;

  /** The likeliest first. */
  List<Piece> in(RenderedState head, Branch branch) {
    SourceTree tree = head.state().tree(branch);
    Map<Piece, Integer> scores = new LinkedHashMap<>();
    head.paths(branch).stream()
        .flatMap(path -> tree.files(path).keySet().stream())
        .distinct()
        .limit(MOST_FILES)
        .forEach(file -> {
          String text = tree.text(file).orElse("");
          for (Piece piece : in(file, text)) {
            scores.put(piece, score(piece, text));
          }
        });
    return scores.keySet().stream()
        .sorted(Comparator.comparing(scores::get).reversed())
        .filter(piece -> Splices.holdsSettings(tree, piece.file()))
        .limit(MOST)
        .toList();
  }

  List<Piece> in(String file, String text) {
    TextItems old = TextItems.of(present).words(0);
    TextItems fresh = TextItems.of(wanted).words(0);
    List<Edit> edits = present.isEmpty() || wanted.isEmpty() ? List.of() : old.differences(fresh);
    if (edits.isEmpty()) {
      return List.of();
    }
    String from = old.between(edits.getFirst().getBeginA(), edits.getLast().getEndA());
    String to = fresh.between(edits.getFirst().getBeginB(), edits.getLast().getEndB());
    List<Piece> pieces = new ArrayList<>(occurrences(file, text, present, wanted));
    for (Piece part : occurrences(file, text, from, to)) {
      if (pieces.stream().noneMatch(part::touches)) {
        pieces.add(part);
      }
    }
    return List.copyOf(pieces);
  }

  private static List<Piece> occurrences(String file, String text, String word, String other) {
    if (word.isEmpty() || !Splices.isWord(other)) {
      return List.of();
    }
    return Pattern.compile("(?<![-\\w.])" + Pattern.quote(word) + "(?![-\\w]|\\.\\w)")
        .matcher(text)
        .results()
        .limit(1_000)
        .map(found -> Piece.writing(file, text, found.start(), found.end(), other))
        .toList();
  }

  /** It orders the tries, and decides nothing. */
  private int score(Piece piece, String text) {
    int start = (int) piece.splice().start();
    String line = plain(text.substring(text.lastIndexOf('\n', start) + 1, start));
    String above = plain(piece.file() + text.substring(Math.max(0, start - CONTEXT), start));
    List<String> keys =
        field.path().reversed().stream()
            .filter(key -> !key.equals("value"))
            .map(key -> plain(key).replaceFirst("s$", ""))
            .toList();
    String name = plain(field.object().substring(field.object().indexOf('/') + 1));
    return (line.contains("#") ? -8 : 0)
        + (keys.stream().limit(1).anyMatch(line::contains) ? 4 : 0)
        + (int) keys.stream().limit(2).filter(above::contains).count()
        + (above.contains(name) ? 1 : 0)
        + (plain(piece.file()).contains(name) ? 1 : 0);
  }

  private static String plain(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
  }
}
