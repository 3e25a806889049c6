package dev.tasuki.activities.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.compare.FetchedRevisions;
import dev.tasuki.activities.kubernetes.control.Control;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.values.message.Text;
import java.util.List;

/** Says that a commit would not be deployed, because an application follows no branch. */
final class PinnedSources {
  private PinnedSources() {}

  /** For a tag or a commit of a declared repository; else empty. */
  static Text inGit(Control control, FetchedRevisions revisions) {
    Controller nearest = control.chain().getFirst();
    List<GitSource> own =
        control.sources().stream().filter(source -> source.deployer().equals(nearest)).toList();
    return !own.isEmpty()
            && own.stream().allMatch(one -> revisions.isPinned(one.url(), one.branch()))
        ? text(nearest, own.getFirst().branch())
        : Text.EMPTY;
  }

  /** For an application without a source in Git: the chart that it takes; else empty. */
  static Text chart(Controller application) {
    return application.object().path("spec").findParents("chart").stream()
        .filter(source -> source.path("chart").isTextual())
        .filter(source -> source.has("repoURL") || isHelmRepository(source.path("sourceRef")))
        .findFirst()
        .map(source ->
            source.path("chart").asText()
                + " "
                + source.path("targetRevision").asText(source.path("version").asText()))
        .map(chart -> text(application, chart.strip()))
        .orElse(Text.EMPTY);
  }

  private static boolean isHelmRepository(JsonNode reference) {
    return reference.path("kind").asText().equals("HelmRepository");
  }

  private static Text text(Controller application, String followed) {
    return Text.of("trace.pinned", application.shown(), OutsideText.line(followed, 100));
  }
}
