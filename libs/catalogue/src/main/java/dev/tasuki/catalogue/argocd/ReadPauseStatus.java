package dev.tasuki.catalogue.argocd;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.gitops.FindControllers;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.util.List;

/** {@code argocd.pause-status}: whether the reason for a pause of auto-sync is gone. */
public final class ReadPauseStatus {
  public static final ActionContract<Input, Output> CONTRACT =
      FindControllers.rendering(
              ActionContract.read("argocd.pause-status", Input.class, Output.class))
          .summary(
              "Reads whether an Application is still paused, and whether Git still has the fault.")
          .timing(GitContracts.READING)
          .rbac("argoproj.io", "applications", "get")
          .manual("argocd app diff ${input.namespace}/${input.application}")
          .build();

  private ReadPauseStatus() {}

  public record Input(
      @Describe(value = "Name of the Application.", example = "shop")
          @Bounds(pattern = Patterns.NAME)
          String application,
      @Describe(value = "Namespace of the Application.", example = "argocd")
          @Preset("argocd")
          @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(
              value =
                  "The revision at the pause; empty for the one that the Application has noted.",
              example = "4f2d1c0")
          @Preset("")
          @Bounds(max = "128")
          String revision,
      @Describe(
              value = "The fix of the fault, as `git.trace` gave it.",
              example = "{ repository: deploy, base: main }")
          TraceFault.GitFix fix) {}

  @TypeName("argocd.ReadPauseStatus.Output")
  public record Output(
      @Describe(
              value =
                  "`faulty` while Git has the fault; `corrected`; `unknown` if Git has changed and Tasuki cannot tell; `on` if auto-sync is on; `gone` if the Application or its automated sync is.",
              example = "faulty")
          @Bounds(max = "16")
          String state,
      @Describe(
              value = "With `corrected`: Argo CD has fetched a commit without the fault.",
              example = "false")
          boolean seen,
      @Describe(
              value = "The revision that Argo CD has compared the cluster with.",
              example = "4f2d1c0")
          @Bounds(max = "128")
          String revision,
      @Describe(value = "No object differs from that revision.", example = "false") boolean inSync,
      @Describe(
              value = "With `seen`: the objects that Git has changed since the last sync.",
              example = "[ Deployment/api ]")
          @Bounds(max = "200")
          List<String> released,
      @Describe(
              value = "With `seen`: the digest of the sources that were rendered.",
              example = "sha256:9f2c")
          @Bounds(max = "80")
          String sources,
      @Describe(
              value = "The state in a sentence, and what a sync would change.",
              example = "{ en: Git still has the fault. }")
          @BothLanguages
          Text summary) {
    public Output {
      released = List.copyOf(released);
    }
  }
}
