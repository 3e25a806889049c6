package dev.tasuki.catalogue.kubernetes;

import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;

/** The tool that keeps an object as it is described somewhere else. */
@TypeName("kubernetes.ManagedBy")
public record ManagedBy(
    @Describe(
            value =
                "`argocd`, `flux`, `helm`, or `controller` for an owner such as an operator; empty for none.",
            example = "argocd")
        @Bounds(max = "16")
        String tool,
    @Describe(value = "The Application, Kustomization, release or owner.", example = "shop")
        @Bounds(max = "320")
        String name,
    @Describe(
            value = "The Application's namespace if it is not Argo CD's own; else empty.",
            example = "team-a")
        @Bounds(max = "63")
        String namespace) {}
