package dev.tasuki.catalogue.gitops;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.argocd.SyncApplication;
import dev.tasuki.catalogue.git.GitContracts;

/**
 * {@code gitops.refresh}: makes Argo CD or Flux check for new commits, as a Git webhook would. It
 * starts no sync that the controller would not start itself.
 */
public final class RefreshSource {
  /** Approval fact: UID of the Application or GitRepository that is asked. */
  public static final String UID = "uid";

  static final String KINDS = "Application|Kustomization|HelmRelease";

  public static final ActionContract<Input, GitContracts.Changed> CONTRACT =
      ActionContract.change("gitops.refresh", Input.class, GitContracts.Changed.class)
          .summary("Asks Argo CD or Flux to look for new commits now.")
          .onCluster()
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .needsNoUndo("The controller looks for new commits by itself too.")
          .rbac("argoproj.io", "applications", "get", "list", "patch")
          .rbac("argoproj.io", "applicationsets", "get")
          .rbac("helm.toolkit.fluxcd.io", "helmreleases", "get")
          .rbac("kustomize.toolkit.fluxcd.io", "kustomizations", "get")
          .rbac("source.extensions.fluxcd.io", "artifactgenerators", "get")
          .rbac("source.toolkit.fluxcd.io", "externalartifacts", "get")
          .rbac("source.toolkit.fluxcd.io", "gitrepositories", "get", "patch")
          .approvalRestsOn(UID, SyncApplication.CLUSTER)
          .manual("argocd app get ${input.namespace}/${input.name} --refresh")
          .build();

  private RefreshSource() {}

  public record Input(
      @Describe(value = "`Application`, `Kustomization` or `HelmRelease`.", example = "Application")
          @Targets
          @Bounds(pattern = KINDS)
          String kind,
      @Describe(value = "Its namespace.", example = "argocd")
          @Targets
          @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(value = "Its name.", example = "shop") @Targets @Bounds(pattern = Patterns.NAME)
          String name) {}
}
