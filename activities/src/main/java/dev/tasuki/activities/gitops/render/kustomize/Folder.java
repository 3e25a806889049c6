package dev.tasuki.activities.gitops.render.kustomize;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;

/**
 * A place in a repository.
 *
 * @param root the folder of the checkout that stands for the root of that repository
 */
record Folder(String root, Source source, String path) {
  Folder at(String other) {
    return new Folder(root, source, other);
  }

  String inCheckout() throws NotRendered {
    return TreePaths.join(root, path);
  }

  /** The path that a kustomization in this folder names. It must stay within the repository. */
  String resolve(String named) throws NotRendered {
    if (named.contains("://")) {
      throw WhyNot.of(Text.of("render.remote-file", named));
    }
    if (named.startsWith("/")) {
      throw WhyNot.of(Text.of("render.outside", named));
    }
    return TreePaths.join(path, named);
  }
}
