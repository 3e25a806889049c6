package dev.tasuki.activities.gitops.render;

import dev.tasuki.activities.git.SourceTree;

/** The repositories in the state that is to be rendered. */
@FunctionalInterface
public interface Repositories {
  /**
   * The files at a revision.
   *
   * @param url as a controller's object or a kustomization has it
   * @param revision a branch, a tag, a full reference or a hash; empty or {@code HEAD} for the
   *     default branch
   * @throws NotRendered if the repository is not declared, or lacks the revision
   */
  SourceTree at(String url, String revision) throws NotRendered;
}
