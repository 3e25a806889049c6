package dev.tasuki.configuration.systems;

import dev.tasuki.configuration.secret.SecretReference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The branch that starters load the team's runbooks from.
 *
 * @param folders in the repository, without a slash at either end; none if there is a bundle
 * @param bundle the path of a reviewed bundle in the repository, which is then all that is read
 * @param token the starter's own, which only reads; absent for a public repository
 * @param mayReplace the ids of the shipped runbooks, blocks and guards that the branch may replace
 */
public record FollowedBranch(
    DeclaredRepository repository,
    String name,
    List<String> folders,
    Optional<String> bundle,
    Optional<SecretReference> token,
    Duration every,
    List<String> mayReplace) {
  public FollowedBranch {
    folders = List.copyOf(folders);
    mayReplace = List.copyOf(mayReplace);
  }

  /** Such as {@code acme/runbooks:main}. */
  public String title() {
    return repository.project() + ":" + name;
  }

  /** The folders or the bundle. */
  public List<String> paths() {
    return bundle.map(List::of).orElse(folders);
  }

  /** Whether this is that branch, however the two are declared and spelled. */
  public boolean is(DeclaredRepository other, String branch) {
    return repository.mayBe(other)
        && branch.replaceFirst("^(refs/)?heads/", "").equalsIgnoreCase(name);
  }
}
