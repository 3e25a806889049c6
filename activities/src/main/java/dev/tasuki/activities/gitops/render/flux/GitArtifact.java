package dev.tasuki.activities.gitops.render.flux;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jgit.ignore.FastIgnoreRule;

/** The files that Flux's source controller packs from a GitRepository. It packs no links. */
final class GitArtifact implements Source.Filter {
  /** These are left out unless the repository has patterns of its own. */
  private static final List<FastIgnoreRule> USUALLY =
      rules(
          """
          *.jpg *.jpeg *.gif *.png *.wmv *.flv *.tar.gz *.zip .github/ .circleci/ .travis.yml
          .gitlab-ci.yml appveyor.yml .drone.yml cloudbuild.yaml codeship-services.yml
          codeship-steps.yml .goreleaser.yml .sops.yaml .flux.yaml\
          """
              .replace(' ', '\n'));

  private final Source repository;
  private final JsonNode spec;
  private final List<FastIgnoreRule> declared;
  private final Map<String, List<FastIgnoreRule>> byFolder = new HashMap<>();

  private GitArtifact(Source repository, JsonNode spec) {
    this.repository = repository;
    this.spec = spec;
    this.declared = rules(ObjectTrees.text(spec.path("ignore")));
  }

  static Source of(FluxObject source, UsedSources sources) throws NotRendered {
    JsonNode spec = source.spec();
    if (!source.kind().equals("GitRepository")) {
      throw WhyNot.of(Text.of("render.not-git", source.kind(), source.name()));
    }
    if (!spec.path("include").isEmpty()) {
      throw WhyNot.of(Text.of("render.unsupported", "spec.include", source.kind(), source.name()));
    }
    Source repository = sources.at(spec.path("url").asText(), revision(source));
    return repository.without(new GitArtifact(repository, spec));
  }

  /** The fields of the reference take precedence in this order. */
  private static String revision(FluxObject source) throws NotRendered {
    for (String field : List.of("commit", "name", "semver", "tag", "branch")) {
      String revision = ObjectTrees.text(source.spec().path("ref").path(field));
      if (!revision.isEmpty() && field.equals("semver")) {
        throw WhyNot.of(
            Text.of("render.unsupported", "spec.ref.semver", source.kind(), source.name()));
      } else if (!revision.isEmpty()) {
        return revision;
      }
    }
    return "master";
  }

  @Override
  public boolean hides(String path, Kind kind) throws NotRendered {
    return switch (kind) {
      case FOLDER, MISSING -> false;
      case LINK -> true;
      case SUBMODULE -> !spec.path("recurseSubmodules").asBoolean() || isIgnored(path, true);
      case FILE -> isIgnored(path, false) || !isCheckedOut(path);
    };
  }

  private boolean isCheckedOut(String file) throws NotRendered {
    for (String folder : ObjectTrees.texts(spec.path("sparseCheckout"))) {
      if (file.startsWith(TreePaths.join("", folder))) {
        return true;
      }
    }
    return spec.path("sparseCheckout").isEmpty();
  }

  /** The last pattern that matches decides, and deeper files come later. */
  private boolean isIgnored(String path, boolean isFolder) throws NotRendered {
    Optional<Boolean> verdict = verdict(declared, path, isFolder);
    boolean hasPatterns = !declared.isEmpty();
    String folder = path;
    while (verdict.isEmpty() && !folder.isEmpty()) {
      folder = TreePaths.parent(folder);
      List<FastIgnoreRule> rules = rulesIn(folder);
      hasPatterns |= !rules.isEmpty();
      verdict = verdict(rules, TreePaths.below(folder, path), isFolder);
    }
    return (hasPatterns ? verdict : verdict(USUALLY, path, isFolder)).orElse(false);
  }

  private List<FastIgnoreRule> rulesIn(String folder) throws NotRendered {
    List<FastIgnoreRule> rules = byFolder.get(folder);
    if (rules == null) {
      String file = TreePaths.join(folder, ".sourceignore");
      boolean exists = repository.kind(file) == Kind.FILE;
      rules = rules(exists ? new String(repository.bytes(file), UTF_8) : "");
      byFolder.put(folder, rules);
    }
    return rules;
  }

  private static Optional<Boolean> verdict(
      List<FastIgnoreRule> rules, String path, boolean folder) {
    return rules.reversed().stream()
        .filter(rule -> rule.isMatch(path, folder))
        .findFirst()
        .map(FastIgnoreRule::getResult);
  }

  private static List<FastIgnoreRule> rules(String text) {
    return text.lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(FastIgnoreRule::new)
        .toList();
  }
}
