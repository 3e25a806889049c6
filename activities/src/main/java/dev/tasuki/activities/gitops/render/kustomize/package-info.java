/**
 * Finds the files that a kustomization reads, and runs Kustomize on them. Start at {@code
 * KustomizeBuild}.
 */
@NullMarked
package dev.tasuki.activities.gitops.render.kustomize;

import org.jspecify.annotations.NullMarked;
