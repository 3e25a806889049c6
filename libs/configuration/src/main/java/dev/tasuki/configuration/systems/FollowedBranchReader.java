package dev.tasuki.configuration.systems;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Reads the section {@code runbooks} if it names a repository. */
final class FollowedBranchReader {
  private static final Duration USUALLY = Duration.ofSeconds(20);
  private static final Duration MOST_OFTEN = Duration.ofSeconds(1);

  /** Branches that begin with {@code tasuki/} are those that runs push. */
  private static final ValueForm<String> BRANCH =
      ValueForms.like("(?!(?i:tasuki|refs|heads)/)(?!.*\\.\\.)\\w[-\\w./+]{0,199}", "main");

  private static final ValueForm<String> PATH =
      ValueForms.like(
          "\\.|(?:\\./)?(?=.{1,200}$)(?!(?:.*/)?\\.\\.?(?:/|$))(?:[^/\\\\:*\\p{Cntrl}]+(?:/|$))+",
          "runbooks");

  private FollowedBranchReader() {}

  /** The name of the repository that the file follows. */
  static Optional<String> repositoryName(Binder root) {
    return root.yaml().find("runbooks").orElse(null) instanceof Mapping section
        ? section
            .entry("repository")
            .map(entry -> entry.value() instanceof Scalar name ? name.text() : "")
        : Optional.empty();
  }

  static Optional<FollowedBranch> read(Binder in, Collection<NamedSystem> systems) {
    Optional<DeclaredRepository> repository =
        in.required("repository", (name, _) -> declared(name, systems, in));
    String branch = in.required("branch", BRANCH).orElse("");
    Optional<String> bundle = in.value("bundle", PATH).map(FollowedBranchReader::plain);
    List<String> folders =
        in.values("folders", PATH).stream().map(FollowedBranchReader::plain).distinct().toList();
    in.refuseEmpty(
        "folders", Text.of("value.empty", "folders"), Text.of("write.at-least-one", "[runbooks]"));
    if (in.has("bundle") && in.has("folders")) {
      in.refuse("folders", Text.of("branch.bundle-and-folders"), Text.of("hint.remove-it"));
    }
    Optional<SecretReference> token = in.value("token", ValueForms.secret("token"));
    if (token.isPresent()
        && systems.stream().anyMatch(it -> it.secrets().containsValue(token.get()))) {
      in.refuse("token", Text.of("branch.shared-token"), Text.of("branch.shared-token.hint"));
    }
    Duration every = in.yaml().duration("every").orElse(USUALLY);
    if (every.compareTo(MOST_OFTEN) < 0) {
      in.refuse("every", Text.of("branch.too-often"), Text.of("system.example.hint", "20s"));
    }
    List<String> mayReplace =
        in.values("may-replace", ValueForms.like(Binder.KEBAB_CASE, "node-replace"));
    return repository.map(declared ->
        new FollowedBranch(
            declared,
            branch,
            folders.isEmpty() && bundle.isEmpty() ? List.of("runbooks") : folders,
            bundle,
            token,
            every,
            mayReplace));
  }

  private static String plain(String path) {
    return path.replaceFirst("^\\./", "").replaceFirst("/$", "");
  }

  private static Optional<DeclaredRepository> declared(
      Scalar name, Collection<NamedSystem> systems, Binder in) {
    List<DeclaredRepository> found =
        systems.stream()
            .flatMap(system -> DeclaredRepository.of(system).stream())
            .filter(repository -> repository.name().equals(name.text()))
            .toList();
    if (found.size() == 1) {
      return Optional.of(found.getFirst());
    }
    in.refuse(
        name.place(),
        found.isEmpty()
            ? Text.of("branch.undeclared", name.text())
            : Text.of("branch.ambiguous", name.text()),
        Text.of("branch.undeclared.hint"));
    return Optional.empty();
  }
}
