package dev.tasuki.activities.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.jgit.diff.DiffEntry;
import org.eclipse.jgit.diff.Edit;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;

/**
 * The lines that differ between two trees.
 *
 * @param digest of all removed and added lines; it stays the same when other lines of their files
 *     change
 * @param lines one for each changed place, without secrets
 * @param partial whether {@link #shown} cuts lines short, or masks a part of the new ones
 */
public record TreeDifference(String digest, List<Text> lines, boolean partial) {
  /** An approval request has room for 20 lines, and says more than the difference. */
  private static final int SHOWN = 15;

  private static final int WIDEST = 200;

  public TreeDifference {
    lines = List.copyOf(lines);
  }

  public static TreeDifference between(RepositoryCopy copy, ObjectId from, ObjectId to)
      throws IOException {
    List<String> whole = new ArrayList<>();
    List<Text> lines = new ArrayList<>();
    boolean cut = false;
    for (DiffEntry change : copy.changes(from, to)) {
      String path = RepositoryCopy.path(change);
      String file = OutsideText.line(path, WIDEST);
      Optional<String> before =
          change.getOldMode().equals(FileMode.MISSING) ? Optional.of("") : copy.text(from, path);
      Optional<String> after =
          change.getNewMode().equals(FileMode.MISSING) ? Optional.of("") : copy.text(to, path);
      whole.addAll(List.of(path, change.getOldMode() + " " + change.getNewMode()));
      if (before.isEmpty() || after.isEmpty() || before.equals(after)) {
        whole.add(change.getNewId().name());
        lines.add(Text.of("git.diff-whole", file));
        continue;
      }
      Side old = new Side(before.get(), MaskedFile.read(copy, from, path));
      Side now = new Side(after.get(), MaskedFile.read(copy, to, path));
      for (Edit edit : new HistogramDiff().diff(RawTextComparator.DEFAULT, old.text, now.text)) {
        whole.addAll(
            List.of(
                old.text.getString(edit.getBeginA(), edit.getEndA(), false),
                now.text.getString(edit.getBeginB(), edit.getEndB(), false)));
        String object =
            old.objectAt(edit.getBeginA(), edit.getEndA())
                .or(() -> now.objectAt(edit.getBeginB(), edit.getEndB()))
                .map(name -> " (" + name + ")")
                .orElse("");
        lines.add(
            Text.join(
                "",
                file + ":" + (edit.getBeginA() + 1) + object + ": ",
                old.shown(edit.getBeginA(), edit.getEndA()),
                " → ",
                now.shown(edit.getBeginB(), edit.getEndB())));
      }
      cut |= old.cut || now.cut || now.hidden;
    }
    return new TreeDifference(Json.digest(whole), lines, cut || lines.size() > SHOWN);
  }

  public boolean isEmpty() {
    return lines.isEmpty();
  }

  /** As much as an approval request has room for. */
  public List<Text> shown() {
    return shown(SHOWN);
  }

  /** The first lines, and how many are left out. */
  public List<Text> shown(int most) {
    return lines.size() <= most
        ? lines
        : Stream.concat(
                lines.stream().limit(most),
                Stream.of(Text.of("git.diff-more", lines.size() - most)))
            .toList();
  }

  /** A file before or after. */
  private static final class Side {
    private final RawText text;
    private final List<YamlValue> values;
    private final MaskedFile masked;
    private boolean cut;
    private boolean hidden;

    Side(String content, MaskedFile masked) {
      this.masked = masked;
      this.text = new RawText(content.getBytes(UTF_8));
      this.values = YamlValues.of(content);
    }

    Optional<String> objectAt(int begin, int end) {
      return values.stream()
          .filter(one -> one.line() > begin && one.line() <= end)
          .map(one -> OutsideText.line(label(one), 100))
          .filter(label -> !label.isEmpty())
          .findFirst();
    }

    Text shown(int begin, int end) {
      if (begin == end) {
        return Text.of("template.nothing");
      }
      String joined =
          IntStream.range(begin, Math.min(end, begin + WIDEST))
              .mapToObj(masked::line)
              .collect(Collectors.joining(" ↵ "));
      String line = OutsideText.line(joined, WIDEST);
      hidden |= joined.contains(Masks.MARK);
      cut |= joined.length() > WIDEST;
      return joined.length() > WIDEST
          ? Text.of("git.diff-cut", line, end - begin)
          : Text.literal(line);
    }

    /** The line of a variable's value does not say which variable it is. */
    private static String label(YamlValue value) {
      List<String> path = value.path();
      String entry =
          path.size() > 1 && path.getLast().equals("value") ? path.get(path.size() - 2) : "";
      return entry.matches("[0-9]*") ? value.object() : value.object() + " " + Masks.over(entry);
    }
  }
}
