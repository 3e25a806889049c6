package dev.tasuki.activities.gitops;

import com.google.common.io.Files;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.git.YamlValue;
import dev.tasuki.activities.git.YamlValues;
import dev.tasuki.activities.gitops.edit.Piece;
import dev.tasuki.activities.gitops.edit.SmallestEdit;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.kubernetes.control.Controller;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Flux builds a chart from Git anew only when its version changes, unless it is told otherwise. */
final class FluxChartVersion {
  private static final Pattern VERSION = Pattern.compile("(v?[0-9]+\\.[0-9]+\\.)([0-9]{1,9})");

  private FluxChartVersion() {}

  static boolean isNeeded(Controller reader) {
    return reader.kind().equals(Controller.HELM_RELEASE)
        && !reader.object().at("/spec/chart/spec/reconcileStrategy").asText().equals("Revision");
  }

  /** The edit with the next patch version; absent if the chart has no such version. */
  static Optional<SmallestEdit.Found> raised(
      Controller release, SmallestEdit.Found edit, SourceTree tree, SmallestEdit search)
      throws NotRendered {
    String chart = release.object().at("/spec/chart/spec/chart").asText();
    String file = Files.simplifyPath("/" + chart + "/Chart.yaml").substring(1);
    String text = tree.text(file).orElse("");
    for (YamlValue value : YamlValues.of(text)) {
      Matcher version = VERSION.matcher(value.value());
      if (value.dotted().equals("version") && version.matches()) {
        int start = text.indexOf(value.value(), value.start());
        Piece raise =
            Piece.writing(
                file,
                text,
                start,
                start + value.value().length(),
                version.group(1) + (Integer.parseInt(version.group(2)) + 1));
        return edit.pieces().stream().anyMatch(raise::overlaps)
            ? Optional.of(edit)
            : search.with(edit, raise);
      }
    }
    return Optional.empty();
  }
}
