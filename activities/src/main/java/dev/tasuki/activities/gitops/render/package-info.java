/**
 * Renders what Argo CD or Flux would deploy from a repository, with the makers' own Helm and
 * Kustomize. Start at {@code Renderer}.
 */
@NullMarked
package dev.tasuki.activities.gitops.render;

import org.jspecify.annotations.NullMarked;
