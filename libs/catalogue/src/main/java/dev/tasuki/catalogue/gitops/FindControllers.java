package dev.tasuki.catalogue.gitops;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.ContractBuilder;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * {@code kubernetes.controllers}: who else controls a field. A controller that may not be read is
 * taken to revert it.
 */
public final class FindControllers {
  public static final ActionContract<Input, Output> CONTRACT =
      following(ActionContract.read("kubernetes.controllers", Input.class, Output.class))
          .summary(
              "Finds out who else controls a field of an object, and where to make a change so that it stays.")
          .manual(
              "kubectl get ${input.kind} ${input.name} --namespace=${input.namespace} --output=yaml --show-managed-fields")
          .build();

  private FindControllers() {}

  /** With the rights that it takes to follow a chain of controllers. */
  public static <I extends Record, O> ContractBuilder<I, O> following(
      ContractBuilder<I, O> action) {
    return action
        .onCluster()
        .rbac("argoproj.io", "applications", "get", "list")
        .rbac("argoproj.io", "applicationsets", "get")
        .rbac("argoproj.io", "rollouts", "get", "list")
        .rbac("autoscaling", "horizontalpodautoscalers", "get", "list")
        .rbac("flagger.app", "canaries", "get", "list")
        .rbac("helm.toolkit.fluxcd.io", "helmreleases", "get")
        .rbac("keda.sh", "scaledobjects", "get", "list")
        .rbac("kustomize.toolkit.fluxcd.io", "kustomizations", "get")
        .rbac("source.extensions.fluxcd.io", "artifactgenerators", "get")
        .rbac("source.toolkit.fluxcd.io", "externalartifacts", "get")
        .rbac("source.toolkit.fluxcd.io", "gitrepositories", "get");
  }

  /** With the rights to read what those controllers render from, and what else writes to Git. */
  public static <I extends Record, O> ContractBuilder<I, O> rendering(
      ContractBuilder<I, O> action) {
    return following(action)
        .rbac("", "configmaps", "get")
        .rbac("argocd-image-updater.argoproj.io", "imageupdaters", "get", "list")
        .rbac("helm.toolkit.fluxcd.io", "helmreleases", "list")
        .rbac("image.toolkit.fluxcd.io", "imagepolicies", "get", "list")
        .rbac("image.toolkit.fluxcd.io", "imagerepositories", "get", "list")
        .rbac("image.toolkit.fluxcd.io", "imageupdateautomations", "get", "list")
        .rbac("kustomize.toolkit.fluxcd.io", "kustomizations", "list")
        .rbac("source.toolkit.fluxcd.io", "gitrepositories", "list")
        .rbac("source.toolkit.fluxcd.io", "helmcharts", "get")
        .rbac("source.toolkit.fluxcd.io", "helmrepositories", "get")
        .rbac("source.toolkit.fluxcd.io", "ocirepositories", "get");
  }

  public record Input(
      @Describe(
              value = "Its group and version; empty for a kind of Kubernetes itself.",
              example = "apps/v1")
          @Preset("")
          @Bounds(pattern = "(([-a-z0-9.]{1,253}/)?[a-z0-9]{1,63})?")
          String apiVersion,
      @Describe(value = "Its kind.", example = "Deployment")
          @Bounds(pattern = "[A-Z][A-Za-z0-9]{0,62}")
          String kind,
      @Describe(value = "Its namespace; empty for a kind that has none.", example = "shop")
          @Preset("")
          @Bounds(pattern = "(" + Patterns.DNS_LABEL + ")?")
          String namespace,
      @Describe(value = "Its name.", example = "api") @Bounds(pattern = Patterns.NAME) String name,
      @Describe(
              value = "The field as a JSON Pointer; empty for the whole object.",
              example = "/spec/replicas")
          @Preset("")
          @Bounds(pattern = "(/.{0,511})?")
          String field,
      @Describe(value = "Where Argo CD runs.", example = "argocd")
          @Preset("argocd")
          @Bounds(pattern = Patterns.DNS_LABEL)
          String argoNamespace) {}

  @TypeName("kubernetes.FindControllers.Output")
  public record Output(
      @Describe(
              value = "A change of the field would be set back without a new release.",
              example = "true")
          boolean reverts,
      @Describe(
              value =
                  "Of the nearest controller: `argocd`, `flux`, `helm`, `autoscaler`, `keda`, `rollouts`, `flagger` or `operator`; empty for none.",
              example = "argocd")
          @Bounds(max = "16")
          String tool,
      @Describe(value = "Its kind.", example = "Application") @Bounds(max = "63") String kind,
      @Describe(value = "Its namespace.", example = "argocd") @Bounds(max = "63") String namespace,
      @Describe(value = "Its name.", example = "shop") @Bounds(max = "320") String name,
      @Describe(
              value = "That controller, then its own, and so on.",
              example = "[ Application argocd/shop, ApplicationSet argocd/shops ]")
          @Bounds(max = "6")
          List<String> chain,
      @Describe(
              value =
                  "It is an Application, and nothing would switch its auto-sync on again after a pause.",
              example = "false")
          boolean pauseHolds,
      @Describe(
              value =
                  "What becomes of a change in the cluster, and the place to edit; empty if nobody controls the field.",
              example = "{ en: Change spec.maxReplicaCount of ScaledObject shop/api. }")
          @BothLanguages
          Text where) {
    public Output {
      chain = List.copyOf(chain);
    }
  }
}
