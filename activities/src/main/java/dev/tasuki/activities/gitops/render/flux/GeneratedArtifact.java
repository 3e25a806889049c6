package dev.tasuki.activities.gitops.render.flux;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files that an ArtifactGenerator copies from GitRepositories into an ExternalArtifact. */
record GeneratedArtifact(FluxObject generator, UsedSources sources) {
  /** An alias, a path without wildcards, and perhaps the wildcard for all that is in it. */
  private static final Pattern FROM = Pattern.compile("@([^/]+)/([^*?\\[\\]]*)((?<=/)\\*\\*)?");

  private static final String TO = "@artifact/";

  static Source of(FluxObject artifact, UsedSources sources) throws NotRendered {
    JsonNode maker = artifact.spec().path("sourceRef");
    if (!maker.path("kind").asText().equals("ArtifactGenerator")) {
      throw WhyNot.of(Text.of("render.not-git", artifact.kind(), artifact.name()));
    }
    return new GeneratedArtifact(artifact.follow(maker), sources).named(artifact.name());
  }

  private Source named(String name) throws NotRendered {
    if (generator.spec().has("pathPattern")) {
      throw unsupported("spec.pathPattern");
    }
    Source files = Source.empty();
    for (JsonNode copy : entry("artifacts", "name", name).path("copy")) {
      files = with(files, copy);
    }
    return files;
  }

  /** It follows the rules of cp. */
  private Source with(Source files, JsonNode copy) throws NotRendered {
    Matcher from = FROM.matcher(copy.path("from").asText());
    String to = copy.path("to").asText();
    if (!from.matches() || !to.startsWith(TO)) {
      throw unsupported(copy.path("from").asText());
    }
    if (!copy.path("exclude").isEmpty()) {
      throw unsupported("copy.exclude");
    }
    if (!List.of("", "Overwrite").contains(copy.path("strategy").asText())) {
      throw unsupported("copy.strategy");
    }
    Source repository =
        GitArtifact.of(generator.follow(entry("sources", "alias", from.group(1))), sources);
    String origin = TreePaths.join("", from.group(2));
    String place = TreePaths.join("", to.substring(TO.length()));
    Kind kind = repository.kind(origin);
    if (kind == Kind.MISSING) {
      throw WhyNot.of(Text.of("render.missing", origin));
    }
    boolean keepsName =
        from.group(3) == null
            && (kind == Kind.FOLDER || to.endsWith("/") || files.kind(place) == Kind.FOLDER);
    return files.with(
        repository, origin, keepsName ? TreePaths.join(place, TreePaths.name(origin)) : place);
  }

  private JsonNode entry(String list, String key, String value) throws NotRendered {
    return generator
        .spec()
        .path(list)
        .valueStream()
        .filter(one -> one.path(key).asText().equals(value))
        .findFirst()
        .orElseThrow(
            () -> WhyNot.of(Text.of("render.not-listed", value, "spec." + list, generator.name())));
  }

  private NotRendered unsupported(String feature) {
    return WhyNot.of(Text.of("render.unsupported", feature, generator.kind(), generator.name()));
  }
}
