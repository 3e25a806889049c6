package dev.tasuki.activities.gitops.render.kustomize;

import dev.tasuki.activities.gitops.render.helm.Capabilities;
import java.util.Optional;

/**
 * The options of {@code kustomize build} that are followed.
 *
 * @param anyFile whether a kustomization may read files of its repository outside its folder
 * @param helm present if charts are inflated
 */
public record BuildOptions(boolean anyFile, Optional<Capabilities> helm) {}
