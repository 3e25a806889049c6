package dev.tasuki.catalogue.gitops;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.ReadPullRequest;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.util.List;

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
              value = "The hash of the commit; empty for one that is not merged yet.",
              example = "5be3d10c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b")
          @Preset("")
          @Bounds(pattern = "(" + GitContracts.HASH + ")?")
          String commit,
      @Describe(
              value =
                  "If this is a parent, the namespace and name of the Application below it that the commit is meant for.",
              example = "argocd/shop")
          @Preset("")
          @Bounds(pattern = "(" + Patterns.DNS_LABEL + "/" + Patterns.NAME + ")?")
          String below,
      @Describe(
              value =
                  "The object that the commit fixes. Once it is applied, the commit counts as deployed, even if the sync still waits for health.",
              example = "StatefulSet/db")
          @Preset("")
          @Bounds(max = "320")
          String object) {}

  @TypeName("gitops.ReadSyncStatus.Output")
  public record Output(
      @Describe(value = "The controller has fetched it.", example = "true") boolean seen,
      @Describe(value = "The controller has applied it.", example = "true") boolean deployed,
      @Describe(
              value = "The same in a sentence, with what the controller says.",
              example = "{ en: Application argocd/shop has deployed 5be3d10. }")
          @BothLanguages
          Text summary,
      @Describe(
              value =
                  "The running syncs of Argo CD that lack the commit, the parent's first. `argocd.terminate` takes each as `only`.",
              example = "[ argocd/shop/2026-11-29T03:00:00Z/9f2c41d0 ]")
          @Bounds(max = "6")
          List<String> blocking,
      @Describe(
              value = "Those of them that are all that keeps the commit from their Application.",
              example = "[]")
          @Bounds(max = "6")
          List<String> due,
      @Describe(value = "One of those has been running for more than a minute.", example = "false")
          boolean stuck,
      @Describe(
              value = "How many seconds Flux may still wait for a revision without the commit.",
              example = "0")
          long busySeconds) {
    public Output {
      blocking = List.copyOf(blocking);
      due = List.copyOf(due);
    }
  }
}
