package dev.tasuki.activities.gitops.compare;

import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.Repositories;
import dev.tasuki.activities.kubernetes.control.GitSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.jgit.revwalk.RevCommit;

/** The repositories with some branches at other commits than their heads, or with other files. */
public record GitState(
    FetchedRevisions revisions, Map<Branch, RevCommit> commits, Map<Branch, SourceTree> trees)
    implements Repositories {
  public GitState {
    commits = Map.copyOf(commits);
    trees = Map.copyOf(trees);
  }

  public static GitState heads(FetchedRevisions revisions) {
    return new GitState(revisions, Map.of(), Map.of());
  }

  public GitState with(Branch branch, RevCommit commit) {
    Map<Branch, RevCommit> all = new HashMap<>(commits);
    all.put(branch, commit);
    return new GitState(revisions, all, trees);
  }

  public GitState with(Branch branch, SourceTree tree) {
    return new GitState(revisions, commits, Map.of(branch, tree));
  }

  /** With the branches of these sources at the commits that they name, as far as they have them. */
  public GitState at(List<GitSource> sources, Function<GitSource, String> commitOf) {
    GitState state = this;
    for (GitSource source : sources.reversed()) {
      Optional<Branch> branch = revisions.branch(source.url(), source.branch());
      if (branch.isPresent()) {
        Branch own = branch.get();
        Optional<RevCommit> commit =
            own.repository().work(_ -> own.copy().commitOn(own.name(), commitOf.apply(source)));
        state = commit.isPresent() ? state.with(own, commit.get()) : state;
      }
    }
    return state;
  }

  public RevCommit commit(Branch branch) {
    return commits.getOrDefault(branch, revisions.head(branch));
  }

  public SourceTree tree(Branch branch) {
    return trees.getOrDefault(branch, branch.copy().tree(commit(branch)));
  }

  @Override
  public SourceTree at(String url, String revision) throws NotRendered {
    FetchedRevisions.Revision found = revisions.resolve(url, revision);
    return found.branch().map(this::tree).orElseGet(() -> found.copy().tree(found.commit()));
  }
}
