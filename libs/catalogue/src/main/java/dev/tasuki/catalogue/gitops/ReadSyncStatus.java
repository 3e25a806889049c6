package dev.tasuki.catalogue.gitops;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.ReadPullRequest;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;

/** {@code gitops.status}: whether a commit, or a later one that contains it, has arrived. */
public final class ReadSyncStatus {
  public static final ActionContract<Input, Output> CONTRACT =
      FindControllers.following(ActionContract.read("gitops.status", Input.class, Output.class))
          .summary("Reads whether Argo CD or Flux has deployed a commit.")
          .timing(GitContracts.READING)
          .manual("kubectl get ${input.kind} ${input.name} --namespace=${input.namespace}")
          .build();

  private ReadSyncStatus() {}

  public record Input(
      @Describe(value = "`Application`, `Kustomization` or `HelmRelease`.", example = "Application")
          @Bounds(pattern = RefreshSource.KINDS)
          String kind,
      @Describe(value = "Its namespace.", example = "argocd") @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(value = "Its name.", example = "shop") @Bounds(pattern = Patterns.NAME) String name,
      @SameAs(ReadPullRequest.Input.class) String repository,
      @SameAs(ReadPullRequest.Input.class) String base,
      @Describe(
              value = "The hash of the commit.",
              example = "5be3d10c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b")
          @Bounds(pattern = GitContracts.HASH)
          String commit) {}

  @TypeName("gitops.ReadSyncStatus.Output")
  public record Output(
      @Describe(value = "The controller has fetched it.", example = "true") boolean seen,
      @Describe(value = "The controller has applied it.", example = "true") boolean deployed,
      @Describe(
              value = "The same in a sentence, with what the controller says.",
              example = "{ en: Application argocd/shop has deployed 5be3d10. }")
          @BothLanguages
          Text summary) {}
}
