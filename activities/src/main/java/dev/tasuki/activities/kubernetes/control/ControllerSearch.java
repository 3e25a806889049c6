package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.ManagingTools;
import dev.tasuki.attempt.ActionCall;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.kubernetes.ManagedBy;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out who else controls a field of an object, and who controls that controller in turn. */
public final class ControllerSearch {
  private static final int LONGEST_CHAIN = 6;
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
  private static final Set<String> SCALABLE = Set.of("Deployment", "StatefulSet", "Rollout");

  /** Kinds whose owners create them, but do not revert changes to their fields. */
  private static final Set<String> MADE_ONCE =
      Set.of("Pod", "Job", "Node", "PersistentVolumeClaim");

  private final ControllerReads reads;
  private final String argoNamespace;

  public ControllerSearch(KubernetesClient client) {
    this(client, "argocd");
  }

  /** For the target of a call. */
  public ControllerSearch(KubernetesClients clients, ActionCall call) {
    this(clients, call, "argocd");
  }

  /** For a target whose Applications are looked for in this namespace first. */
  public ControllerSearch(KubernetesClients clients, ActionCall call, String argoNamespace) {
    this(clients.reading(call), argoNamespace);
  }

  private ControllerSearch(KubernetesClient client, String argoNamespace) {
    this.reads = new ControllerReads(client);
    this.argoNamespace = argoNamespace;
  }

  /** The same for an object of the client. */
  public Control of(HasMetadata object, String field) {
    JsonNode tree = Json.mapper().valueToTree(object);
    return of(tree, field);
  }

  /**
   * The controllers, the nearest first.
   *
   * @param field a JSON Pointer; empty for the whole object
   */
  public Control of(JsonNode object, String field) {
    return from(object.path("kind").asText() + "/" + nameOf(object), nearest(object, field));
  }

  /** The chain that begins with this Application, Kustomization or HelmRelease itself. */
  public Control ofDeployer(String kind, String namespace, String name) {
    return from(kind + "/" + name, Optional.of(named(kind, namespace, name)));
  }

  /**
   * An object of the cluster in which a controller runs, and never a Secret.
   *
   * @return a missing node if there is none, or it may not be read
   */
  public JsonNode beside(Controller deployer, String kind, String namespace, String name) {
    return reads.get(kind, namespace, name);
  }

  /**
   * All objects of a kind in the cluster in which a controller runs.
   *
   * @return absent if they may not be listed; an empty list if the cluster lacks the kind
   */
  public Optional<List<JsonNode>> allBeside(Controller deployer, String kind) {
    return reads.all(kind);
  }

  private Control from(String object, Optional<Controller> first) {
    List<Controller> chain = new ArrayList<>();
    Optional<Controller> next = first;
    // Argo CD may manage itself.
    while (next.isPresent() && chain.size() < LONGEST_CHAIN && !isIn(chain, next.get())) {
      Controller controller = next.get();
      chain.add(controller);
      next = controller.isRead() ? nearest(controller.object(), "") : Optional.empty();
    }
    return new Control(
        object,
        chain,
        chain.stream()
            .filter(Controller::deploys)
            .flatMap(one -> GitSources.of(one, reads).stream())
            .toList(),
        reads.takeUnlisted());
  }

  /**
   * The controller that would re-enable an Application's auto-sync; absent if a pause would last.
   */
  public Optional<Control> againstPause(JsonNode application) {
    if (!ArgoPolicy.syncsByItself(application)) {
      return Optional.empty();
    }
    String field = "/spec/syncPolicy/automated/enabled";
    Control control = of(application, field);
    if (control.chain().isEmpty()) {
      return Optional.empty();
    }
    Controller above = control.chain().getFirst();
    // What deploys the Application leaves a field alone that its manifest does not have.
    boolean holds = above.deploys() ? application.at(field).isMissingNode() : !above.reverts();
    return holds ? Optional.empty() : Optional.of(control);
  }

  /** The sources of an Application, Kustomization or HelmRelease, as it is now. */
  public List<GitSource> sourcesOf(String kind, String namespace, String name) {
    return GitSources.of(named(kind, namespace, name), reads);
  }

  private Controller named(String kind, String namespace, String name) {
    Controller.Tool tool =
        kind.equals(Controller.APPLICATION) ? Controller.Tool.ARGOCD : Controller.Tool.FLUX;
    return new Controller(tool, kind, namespace, name, true, reads.get(kind, namespace, name));
  }

  private static boolean isIn(List<Controller> chain, Controller controller) {
    return chain.stream().anyMatch(one -> one.shown().equals(controller.shown()));
  }

  private Optional<Controller> nearest(JsonNode object, String field) {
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
        .or(
            () ->
                aiming(Controller.Tool.ROLLOUTS, "Rollout", "/spec/workloadRef", workload)
                    .filter(
                        rollout ->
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
        .filter(
            one ->
                one.at(reference + "/kind")
                    .asText("Deployment")
                    .equals(workload.path("kind").asText()))
        .findFirst()
        .map(one -> new Controller(tool, kind, namespaceOf(one), nameOf(one), true, one));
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
        new Controller(
            tool, kind, namespaceOf(object), found.get().path("name").asText(), reverts, owner));
  }

  /** Argo Rollouts sets the selectors of Services and the weights of routes without owning them. */
  private Optional<Controller> rollout(JsonNode object, String field) {
    String name = annotation(object, "argo-rollouts.argoproj.io/managed-by-rollouts");
    if (!name.isEmpty() && (field + "/").startsWith("/spec/selector/")) {
      return Optional.of(
          new Controller(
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
        .filter(
            one ->
                one.at("/spec/strategy/canary/trafficRouting/istio")
                    .findValuesAsText("name")
                    .contains(nameOf(object)))
        .findFirst()
        .map(
            one ->
                new Controller(
                    Controller.Tool.ROLLOUTS, "Rollout", namespaceOf(one), nameOf(one), true, one));
  }

  private Optional<Controller> deployer(JsonNode object, String field) {
    // No manifest has Tasuki's own markers, such as that of a restart.
    if (field.contains("/tasuki.dev~1")) {
      return Optional.empty();
    }
    GenericKubernetesResource head = new GenericKubernetesResource();
    head.setMetadata(Json.convert(object.path("metadata"), ObjectMeta.class));
    ManagedBy by = ManagingTools.deployer(head);
    return switch (by.tool()) {
      case "argocd" -> Optional.of(application(by, object, field));
      case "flux" -> Optional.of(flux(by.name(), object));
      case "helm" ->
          Optional.of(
              new Controller(
                  Controller.Tool.HELM,
                  "Release",
                  annotation(object, "meta.helm.sh/release-namespace"),
                  by.name(),
                  false,
                  MissingNode.getInstance()));
      default -> Optional.empty();
    };
  }

  private Controller application(ManagedBy by, JsonNode object, String field) {
    String namespace = by.namespace().isEmpty() ? argoNamespace : by.namespace();
    JsonNode application = reads.get(Controller.APPLICATION, namespace, by.name());
    if (application.isMissingNode()
        && by.namespace().isEmpty()
        && by.name().matches(Patterns.NAME)) {
      List<JsonNode> named = reads.list(Controller.APPLICATION, "", "metadata.name=" + by.name());
      if (named.size() == 1) {
        application = named.getFirst();
        namespace = namespaceOf(application);
      }
    }
    boolean reverts =
        application.isMissingNode()
            || (ArgoPolicy.heals(application, object, field) && isDeclared(object, field));
    return new Controller(
        Controller.Tool.ARGOCD, Controller.APPLICATION, namespace, by.name(), reverts, application);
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
    return new Controller(Controller.Tool.FLUX, kind, namespace, name, reverts, own);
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
