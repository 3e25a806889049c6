package dev.tasuki.activities.kubernetes.view;

import dev.tasuki.catalogue.kubernetes.ManagedBy;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.stream.Stream;

/** Reads from an object's metadata which tool manages it. */
public final class ManagingTools {
  private ManagingTools() {}

  public static ManagedBy of(HasMetadata object) {
    String owner = Metadata.ownerOf(object.getMetadata());
    if (!owner.isEmpty() || writtenBy(object, "rollouts-controller")) {
      return by("controller", owner.isEmpty() ? "Argo Rollouts" : owner, "");
    }
    return deployer(object);
  }

  /** The tool that deploys the object, ignoring owner references. */
  public static ManagedBy deployer(HasMetadata object) {
    String application = application(object);
    if (!application.isEmpty()) {
      // Outside of Argo CD's own namespace it is NAMESPACE_NAME.
      int cut = application.indexOf('_');
      return by(
          "argocd", application.substring(cut + 1), application.substring(0, Math.max(0, cut)));
    }
    return Stream.of(
            by("flux", label(object, "helm.toolkit.fluxcd.io/name"), ""),
            by("flux", label(object, "kustomize.toolkit.fluxcd.io/name"), ""),
            by("helm", Metadata.annotation(object, "meta.helm.sh/release-name"), ""))
        .filter(one -> !one.name().isEmpty())
        .findFirst()
        .orElse(by("", "", ""));
  }

  private static String application(HasMetadata object) {
    return Stream.of(
            Metadata.annotation(object, "argocd.argoproj.io/tracking-id").split(":", 2)[0],
            label(object, "argocd.argoproj.io/instance"),
            // Argo CD 2 tracks by a label that most Helm charts set too.
            writtenBy(object, "argocd-") ? label(object, "app.kubernetes.io/instance") : "")
        .filter(name -> !name.isEmpty())
        .findFirst()
        .orElse("");
  }

  private static boolean writtenBy(HasMetadata object, String manager) {
    return object.getMetadata().getManagedFields().stream()
        .anyMatch(entry -> String.valueOf(entry.getManager()).startsWith(manager));
  }

  private static String label(HasMetadata object, String key) {
    return Tree.text(object.getMetadata().getLabels(), key);
  }

  private static ManagedBy by(String tool, String name, String namespace) {
    return new ManagedBy(tool, FlatFields.text(name, 320), FlatFields.text(namespace, 63));
  }
}
