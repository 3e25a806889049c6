package dev.tasuki.e2e.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.io.MoreFiles;
import dev.tasuki.e2e.gitops.OutageCase.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * A file of {@code gitops/stories} under one of its tools: a {@link Layout}, and the steps that
 * {@link StorySteps} plays in it. In both, {@code <name>}, {@code <tool>}, {@code <branch>} and
 * {@code <server>} are filled in, and {@code <deploy>} and {@code <values>} are the repositories.
 *
 * @param branch the one that production follows
 */
record Story(String tool, Layout layout, String branch, JsonNode steps) {
  /** Every story under this tool, named as in {@code argocd-two-bumps}. */
  static List<OutageCase> under(Tool tool) throws IOException {
    String word = tool == Tool.FLUX_LAYOUT ? "flux" : "argocd";
    List<OutageCase> cases = new ArrayList<>();
    try (Stream<Path> files = Files.list(ShopFiles.folder("stories"))) {
      for (Path file : files.sorted().toList()) {
        JsonNode written = inOrder(Files.readString(file));
        List<String> folders = texts(written.path("layouts").path(word));
        if (folders.isEmpty()) {
          continue;
        }
        Story story =
            new Story(
                word,
                new Layout(folders),
                written.path("branch").asText("main"),
                written.required("steps"));
        cases.add(
            new OutageCase(
                word + "-" + MoreFiles.getNameWithoutExtension(file),
                tool,
                OutageCase.Access.DECLARED,
                outage -> new StorySteps(outage, story).play()));
      }
    }
    return cases;
  }

  private static JsonNode inOrder(String yaml) {
    return new ObjectMapper()
        .valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));
  }

  static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }
}
