package dev.tasuki.catalogue.gitops;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.git.CommitFix;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.MergePullRequest;
import java.util.List;

/**
 * {@code gitops.merge}: as {@code git.merge}, for a fix that is rendered before and after the
 * merge. It refuses one that leaves a bad value, and asks again if the rendered difference changes
 * or reaches another application.
 */
public final class MergeFix {
  /** Approval fact: the digest of the rendered fields that change. */
  public static final String RENDERED = "rendered";

  /** Approval fact: the other applications and folders that change, or may change. */
  public static final String OTHERS = "others";

  public static final ActionContract<Input, MergePullRequest.Output> CONTRACT =
      FindControllers.rendering(
              ActionContract.change("gitops.merge", Input.class, MergePullRequest.Output.class))
          .summary("Merges the pull request of a fix, whose rendered difference was approved.")
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(MergePullRequest.CONTRACT.timing())
          .approvalRestsOn(
              GitContracts.REPOSITORY,
              MergePullRequest.HEAD,
              GitContracts.DIFFERENCE,
              RENDERED,
              OTHERS)
          .integration("Git server: open, close and merge pull requests")
          .manual("gh pr merge ${input.branch}")
          .build();

  private MergeFix() {}

  public record Input(
      @SameAs(CommitFix.Input.class) String repository,
      @SameAs(CommitFix.Input.class) String base,
      @SameAs(CommitFix.Input.class) String branch,
      @Describe(
              value = "The kind of what deploys the faulty object: `nearest` of `git.trace`.",
              example = "Application")
          @Bounds(pattern = "Application|Kustomization|HelmRelease")
          String kind,
      @Describe(value = "Its namespace.", example = "argocd") @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(value = "Its name.", example = "shop") @Bounds(pattern = Patterns.NAME) String name,
      @Describe(
              value = "What the merge has to correct: `fix.faults` of `git.trace`.",
              example =
                  "[{ namespace: shop, object: Deployment/api, path: [spec, replicas], digests: [5feceb66ffc8] }]")
          @Bounds(max = "20")
          List<FaultyValue> faults) {
    public Input {
      faults = List.copyOf(faults);
    }
  }
}
