package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.ApplicationSearch.Found;
import dev.tasuki.activities.kubernetes.view.ManagingTools;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.kubernetes.ManagedBy;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds what directly controls a field of an object in one cluster. */
final class NearestController {
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
  private static final Set<String> SCALABLE = Set.of("Deployment", "StatefulSet", "Rollout");

  /** Kinds whose owners create them, but do not revert changes to their fields. */
  private static final Set<String> MADE_ONCE =
      Set.of("Pod", "Job", "Node", "PersistentVolumeClaim");

  private final KubernetesClients clients;
  private final String cluster;
  private final String target;
  private final String argoNamespace;
  private final ControllerReads reads;

  /**
   * For the objects of one cluster.
   *
   * @param target that of the run
   * @param argoNamespace where Applications are looked for first
   */
  NearestController(
      KubernetesClients clients, String cluster, String target, String argoNamespace) {
    this.clients = clients;
    this.cluster = cluster;
    this.target = target;
    this.argoNamespace = argoNamespace;
    this.reads = new ControllerReads(clients.of(cluster, Identity.READ));
  }

  Optional<Controller> of(JsonNode object, String field) {
    if (MADE_ONCE.contains(object.path("kind").asText()) && isOwned(object)) {
      return Optional.empty();
    }
    return scaler(object, field)
        .or(() -> owner(object, field))
        .or(() -> rollout(object, field))
        .or(() -> deployer(object, field));
  }

  /**
   * KEDA takes precedence over the autoscaler that it creates. A paused workload has no such
   * autoscaler.
   */
  private Optional<Controller> scaler(JsonNode workload, String field) {
    if (!field.equals("/spec/replicas") || !SCALABLE.contains(workload.path("kind").asText())) {
      return Optional.empty();
    }
    return aiming(Controller.Tool.FLAGGER, "Canary", "/spec/targetRef", workload)
        .or(() -> aiming(Controller.Tool.KEDA, "ScaledObject", "/spec/scaleTargetRef", workload))
        .or(() -> autoscaler(workload))
        .or(() ->
            aiming(Controller.Tool.ROLLOUTS, "Rollout", "/spec/workloadRef", workload)
                .filter(rollout ->
                    !rollout
                        .object()
                        .at("/spec/workloadRef/scaleDown")
                        .asText("never")
                        .equals("never")));
  }

  /** An autoscaler leaves a workload alone that has been scaled to nothing. */
  private Optional<Controller> autoscaler(JsonNode workload) {
    return workload.at("/spec/replicas").asInt(1) == 0
        ? Optional.empty()
        : aiming(
            Controller.Tool.AUTOSCALER,
            "HorizontalPodAutoscaler",
            "/spec/scaleTargetRef",
            workload);
  }

  private Optional<Controller> aiming(
      Controller.Tool tool, String kind, String reference, JsonNode workload) {
    return reads.list(kind, namespaceOf(workload), "").stream()
        .filter(one -> one.at(reference + "/name").asText().equals(nameOf(workload)))
        .filter(one ->
            one.at(reference + "/kind").asText("Deployment").equals(workload.path("kind").asText()))
        .findFirst()
        .map(one -> controller(tool, kind, namespaceOf(one), nameOf(one), true, one));
  }

  private Optional<Controller> owner(JsonNode object, String field) {
    Optional<JsonNode> found = ownerReference(object);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    String kind = found.get().path("kind").asText();
    JsonNode owner = reads.owner(found.get(), namespaceOf(object));
    Controller.Tool tool =
        switch (kind) {
          case Controller.APPLICATION_SET -> Controller.Tool.ARGOCD;
          case "ScaledObject" -> Controller.Tool.KEDA;
          case "Rollout" -> Controller.Tool.ROLLOUTS;
          case "Canary" -> Controller.Tool.FLAGGER;
          default -> Controller.Tool.OPERATOR;
        };
    boolean reverts =
        tool == Controller.Tool.ARGOCD
            ? !ArgoPolicy.allows(owner, object, field)
            : !field.startsWith("/metadata/");
    return Optional.of(
        controller(
            tool, kind, namespaceOf(object), found.get().path("name").asText(), reverts, owner));
  }

  /** Argo Rollouts sets the selectors of Services and the weights of routes without owning them. */
  private Optional<Controller> rollout(JsonNode object, String field) {
    String name = annotation(object, "argo-rollouts.argoproj.io/managed-by-rollouts");
    if (!name.isEmpty() && (field + "/").startsWith("/spec/selector/")) {
      return Optional.of(
          controller(
              Controller.Tool.ROLLOUTS,
              "Rollout",
              namespaceOf(object),
              name,
              true,
              reads.get("Rollout", namespaceOf(object), name)));
    }
    if (!object.path("kind").asText().equals("VirtualService")) {
      return Optional.empty();
    }
    return reads.list("Rollout", namespaceOf(object), "").stream()
        .filter(one ->
            one.at("/spec/strategy/canary/trafficRouting/istio")
                .findValuesAsText("name")
                .contains(nameOf(object)))
        .findFirst()
        .map(one ->
            controller(
                Controller.Tool.ROLLOUTS, "Rollout", namespaceOf(one), nameOf(one), true, one));
  }

  private Optional<Controller> deployer(JsonNode object, String field) {
    // No manifest has Tasuki's own markers, such as that of a restart.
    if (field.contains("/tasuki.dev~1")) {
      return Optional.empty();
    }
    ManagedBy by = managedBy(object);
    return switch (by.tool()) {
      case "argocd" -> Optional.of(application(by, object, field));
      case "flux" -> Optional.of(flux(by.name(), object));
      case "helm" ->
          Optional.of(
              controller(
                  Controller.Tool.HELM,
                  "Release",
                  annotation(object, "meta.helm.sh/release-namespace"),
                  by.name(),
                  false,
                  MissingNode.getInstance()));
      default -> Optional.empty();
    };
  }

  /** The same for all objects of a cluster that have the same owner or deployer. */
  static String marksOf(JsonNode object) {
    JsonNode labels = object.at("/metadata/labels");
    return String.join(
        " ",
        namespaceOf(object),
        ownerReference(object)
            .map(JsonNode::toString)
            .orElseGet(() -> Json.write(managedBy(object))),
        labels.path("kustomize.toolkit.fluxcd.io/namespace").asText(),
        labels.path("helm.toolkit.fluxcd.io/namespace").asText());
  }

  private static ManagedBy managedBy(JsonNode object) {
    GenericKubernetesResource head = new GenericKubernetesResource();
    head.setMetadata(Json.convert(object.path("metadata"), ObjectMeta.class));
    return ManagingTools.deployer(head);
  }

  private Controller application(ManagedBy by, JsonNode object, String field) {
    ApplicationSearch search = new ApplicationSearch(clients, cluster);
    String namespace = by.namespace().isEmpty() ? argoNamespace : by.namespace();
    // Both come from labels and annotations, which anybody can write.
    boolean valid = namespace.matches(Patterns.DNS_LABEL) && by.name().matches(Patterns.NAME);
    Optional<List<Found>> read =
        valid
            ? ControllerReads.whereAllowed(() -> search.named(namespace, by.name()))
            : Optional.empty();
    List<Found> named = read.orElse(List.of());
    if (valid && by.namespace().isEmpty() && named.stream().noneMatch(search::deploysHere)) {
      List<Found> anywhere = search.namedAnywhere(by.name());
      named = anywhere.isEmpty() ? named : anywhere;
    }
    List<Found> here = named.stream().filter(search::deploysHere).toList();
    if (here.size() != 1) {
      Optional<String> refusing =
          clients.argoCd(cluster).management().filter(_ -> valid && read.isEmpty());
      Text why =
          refusing.isPresent()
              ? Text.of("application.forbidden", refusing.get())
              : search.whyNone(by.name(), named);
      return new Controller(
          Controller.Tool.ARGOCD,
          Controller.APPLICATION,
          namespace,
          by.name(),
          true,
          MissingNode.getInstance(),
          label(cluster),
          why);
    }
    Found found = here.getFirst();
    return new Controller(
        Controller.Tool.ARGOCD,
        Controller.APPLICATION,
        found.namespace(),
        by.name(),
        ArgoPolicy.heals(found.object(), object, field) && isDeclared(object, field),
        found.object(),
        label(found.cluster()),
        Text.EMPTY);
  }

  /** The Application, Kustomization or HelmRelease of this name in the cluster. */
  Controller named(String kind, String namespace, String name) {
    Controller.Tool tool =
        kind.equals(Controller.APPLICATION) ? Controller.Tool.ARGOCD : Controller.Tool.FLUX;
    return controller(tool, kind, namespace, name, true, reads.get(kind, namespace, name));
  }

  ControllerReads reads() {
    return reads;
  }

  private Controller controller(
      Controller.Tool tool,
      String kind,
      String namespace,
      String name,
      boolean reverts,
      JsonNode object) {
    return new Controller(tool, kind, namespace, name, reverts, object, label(cluster), Text.EMPTY);
  }

  private String label(String holder) {
    return holder.equals(target) ? "" : holder;
  }

  /** Argo CD leaves a field alone that the manifest does not have. Lists count as a whole. */
  private static boolean isDeclared(JsonNode object, String field) {
    String applied = annotation(object, LAST_APPLIED);
    try {
      return applied.isEmpty()
          || !Json.mapper()
              .readTree(applied)
              .at(field.replaceFirst("/[0-9]+(/.*)?$", ""))
              .isMissingNode();
    } catch (JsonProcessingException e) {
      // Anybody can write an annotation; then the manifest may have any field.
      return true;
    }
  }

  /** A HelmRelease sets a field back only if its drift detection is switched on. */
  private Controller flux(String name, JsonNode object) {
    boolean helm = object.at("/metadata/labels").has("helm.toolkit.fluxcd.io/name");
    String kind = helm ? Controller.HELM_RELEASE : Controller.KUSTOMIZATION;
    String namespace =
        object
            .at("/metadata/labels")
            .path((helm ? "helm" : "kustomize") + ".toolkit.fluxcd.io/namespace")
            .asText();
    JsonNode own = reads.get(kind, namespace, name);
    boolean corrects =
        helm
            ? own.at("/spec/driftDetection/mode").asText().equals("enabled")
            : !annotation(object, "kustomize.toolkit.fluxcd.io/reconcile").equals("disabled");
    boolean reverts = own.isMissingNode() || (corrects && !own.at("/spec/suspend").asBoolean());
    return controller(Controller.Tool.FLUX, kind, namespace, name, reverts, own);
  }

  private static boolean isOwned(JsonNode object) {
    return ownerReference(object).isPresent();
  }

  private static Optional<JsonNode> ownerReference(JsonNode object) {
    return object
        .at("/metadata/ownerReferences")
        .valueStream()
        .filter(owner -> owner.path("controller").asBoolean())
        .findFirst();
  }

  private static String annotation(JsonNode object, String key) {
    return object.at("/metadata/annotations").path(key).asText();
  }

  private static String nameOf(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  private static String namespaceOf(JsonNode object) {
    return object.at("/metadata/namespace").asText();
  }
}
