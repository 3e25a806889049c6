package dev.tasuki.activities.gitops.compare;

import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.git.RepositoryCopy;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.Repository;

/** A branch of a declared repository, and the copy from which one piece of work reads it. */
public record Branch(RemoteRepository repository, RepositoryCopy copy, String name) {
  /** Whether a controller means this branch by an address and a revision. */
  public boolean isNamedBy(String url, String revision, String defaultBranch) {
    String named = Repository.shortenRefName(revision);
    return repository.declared().hasAddress(url)
        && name.equals(named.isEmpty() || named.equals(Constants.HEAD) ? defaultBranch : named);
  }
}
