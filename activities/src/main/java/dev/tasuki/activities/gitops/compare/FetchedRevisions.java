package dev.tasuki.activities.gitops.compare;

import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.revwalk.RevCommit;

/** Fetches the revisions that controllers name, each once, so that all renderings agree. */
public final class FetchedRevisions {
  private final GitRepositories repositories;
  private final Target target;
  private final Map<List<String>, Revision> fetched = new HashMap<>();
  private final Map<RemoteRepository, RepositoryCopy> copies = new HashMap<>();
  private final Map<RemoteRepository, String> defaultBranches = new HashMap<>();
  private final Map<Branch, RevCommit> heads = new HashMap<>();

  /**
   * What a name stands for now.
   *
   * @param branch absent for a tag or a commit
   */
  record Revision(Optional<Branch> branch, RepositoryCopy copy, RevCommit commit) {}

  public FetchedRevisions(GitRepositories repositories, Target target) {
    this.repositories = repositories;
    this.target = target;
  }

  /** Absent if the revision is no branch of a declared repository. */
  public Optional<Branch> branch(String url, String revision) {
    try {
      return resolve(url, revision).branch();
    } catch (NotRendered notInGit) {
      return Optional.empty();
    }
  }

  /** Whether the revision is a tag or a commit of a declared repository. */
  public boolean isPinned(String url, String revision) {
    try {
      return resolve(url, revision).branch().isEmpty();
    } catch (NotRendered notInGit) {
      return false;
    }
  }

  public Branch branch(RemoteRepository repository, String name) throws NotRendered {
    return resolve(repository.identity(), Constants.R_HEADS + name).branch().orElseThrow();
  }

  /** Of a branch that has been resolved. */
  public RevCommit head(Branch branch) {
    return Objects.requireNonNull(heads.get(branch));
  }

  public String defaultBranch(RemoteRepository repository) {
    return defaultBranches.computeIfAbsent(repository, RemoteRepository::defaultBranch);
  }

  Revision resolve(String url, String revision) throws NotRendered {
    Revision known = fetched.get(List.of(url, revision));
    if (known != null) {
      return known;
    }
    RemoteRepository repository =
        repositories
            .at(url, target)
            .orElseThrow(() -> new NotRendered(Text.of("trace.not-declared", shown(url))));
    String name =
        revision.isEmpty() || revision.equals(Constants.HEAD)
            ? defaultBranch(repository)
            : revision;
    Revision found =
        repository
            .work(copy -> fetch(repository, copies.computeIfAbsent(repository, _ -> copy), name))
            .orElseThrow(() ->
                new NotRendered(
                    Text.of("trace.no-revision", shown(url), OutsideText.line(name, 100))));
    fetched.put(List.of(url, revision), found);
    return found;
  }

  private Optional<Revision> fetch(RemoteRepository repository, RepositoryCopy copy, String name)
      throws IOException {
    Branch branch = new Branch(repository, copy, name.replaceFirst("^refs/heads/", ""));
    if (!heads.containsKey(branch) && branch.name().matches(GitContracts.BRANCH)) {
      copy.find(branch.name()).ifPresent(head -> heads.put(branch, head));
    }
    if (heads.containsKey(branch)) {
      return Optional.of(new Revision(Optional.of(branch), copy, head(branch)));
    }
    Optional<RevCommit> commit =
        copy.reference(name.startsWith(Constants.R_REFS) ? name : Constants.R_TAGS + name);
    if (commit.isEmpty() && name.matches("[0-9a-f]{7,40}")) {
      String main = copy.defaultBranch();
      var _ = copy.head(main);
      commit = copy.commitOn(main, name);
    }
    return commit.map(one -> new Revision(Optional.empty(), copy, one));
  }

  private static String shown(String url) {
    return OutsideText.line(Masks.over(url.replaceFirst("://[^/]*@", "://")), 200);
  }
}
