package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.configuration.targets.ArgoCdSettings;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds out who else controls a field of an object, and who controls that controller in turn. The
 * chain goes on in the management cluster where Argo CD runs there.
 */
public final class ControllerSearch {
  private static final int LONGEST_CHAIN = 6;

  private final KubernetesClients clients;
  private final String target;
  private final String argoNamespace;
  private final Map<String, NearestController> byCluster = new ConcurrentHashMap<>();

  /** Within one cluster. */
  public ControllerSearch(KubernetesClient client) {
    this((_, _) -> client, "", ArgoCdSettings.USUAL_NAMESPACE);
  }

  /** For the target of a call. */
  public ControllerSearch(KubernetesClients clients, ActionCall call) {
    this(clients, call, ArgoCdSettings.USUAL_NAMESPACE);
  }

  /** For a target whose Applications are looked for in this namespace first. */
  public ControllerSearch(KubernetesClients clients, ActionCall call, String argoNamespace) {
    this(clients, call.target().name(), argoNamespace);
  }

  private ControllerSearch(KubernetesClients clients, String target, String argoNamespace) {
    this.clients = clients;
    this.target = target;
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
    return from(shown(object), in(target).of(object, field));
  }

  /**
   * The chain that begins with this Application, Kustomization or HelmRelease itself. In the
   * management cluster, only the Applications of the target and their parents are found.
   */
  public Control ofDeployer(String kind, String namespace, String name) {
    return from(kind + "/" + name, Optional.of(named(kind, namespace, name)));
  }

  /** The sources of an Application, Kustomization or HelmRelease, as it is now. */
  public List<GitSource> sourcesOf(String kind, String namespace, String name) {
    return sourcesOf(named(kind, namespace, name));
  }

  /** The same of a controller that this search has found. */
  public List<GitSource> sourcesOf(Controller deployer) {
    return GitSources.of(deployer, at(deployer).reads());
  }

  /**
   * An object of the cluster in which a controller runs, and never a Secret.
   *
   * @return a missing node if there is none, or it may not be read
   */
  public JsonNode beside(Controller deployer, String kind, String namespace, String name) {
    return at(deployer).reads().get(kind, namespace, name);
  }

  /**
   * All objects of a kind in the cluster in which a controller runs.
   *
   * @return absent if they may not be listed; an empty list if the cluster lacks the kind
   */
  public Optional<List<JsonNode>> allBeside(Controller deployer, String kind) {
    return at(deployer).reads().all(kind);
  }

  /**
   * The controller that would re-enable an Application's auto-sync; absent if a pause would last.
   *
   * @param application one of the target, wherever it is held
   */
  public Optional<Control> againstPause(JsonNode application) {
    if (!ArgoPolicy.syncsByItself(application)) {
      return Optional.empty();
    }
    String field = "/spec/syncPolicy/automated/enabled";
    Control control = from(shown(application), in(holderOf(application)).of(application, field));
    if (control.chain().isEmpty()) {
      return Optional.empty();
    }
    Controller above = control.chain().getFirst();
    // What deploys the Application leaves a field alone that its manifest does not have.
    boolean holds = above.deploys() ? application.at(field).isMissingNode() : !above.reverts();
    return holds ? Optional.empty() : Optional.of(control);
  }

  /** Whether this object of the management cluster is above an Application of the target. */
  boolean isParent(String kind, String namespace, String name) {
    Set<String> followed = new HashSet<>();
    for (ApplicationSearch.Found child :
        new ApplicationSearch(clients, target)
            .managed(new ObjectReads.Wanted("", "", "", ApplicationSearch.MOST))) {
      if (followed.add(NearestController.marksOf(child.object()))
          && chain(in(child.cluster()).of(child.object(), "")).stream()
              .anyMatch(one ->
                  one.isRead()
                      && one.cluster().equals(child.cluster())
                      && one.is(kind, namespace, name))) {
        return true;
      }
    }
    return false;
  }

  /** A pause is made only in the target or in its management cluster. */
  private String holderOf(JsonNode application) {
    return clients
        .argoCd(target)
        .management()
        .filter(management ->
            in(management)
                .reads()
                .get(
                    Controller.APPLICATION,
                    application.at("/metadata/namespace").asText(),
                    application.at("/metadata/name").asText())
                .at("/metadata/uid")
                .equals(application.at("/metadata/uid")))
        .orElse(target);
  }

  private Controller named(String kind, String namespace, String name) {
    if (kind.equals(Controller.APPLICATION)) {
      ApplicationPlace place = ApplicationPlace.of(clients, target, namespace, name, this);
      return in(place.cluster()).named(kind, place.namespace(), name).onlyIf(place);
    }
    Controller own = in(target).named(kind, namespace, name);
    return clients
        .argoCd(target)
        .management()
        .filter(_ -> !own.isRead() && isParent(kind, namespace, name))
        .map(management -> in(management).named(kind, namespace, name))
        .orElse(own);
  }

  private Control from(String object, Optional<Controller> first) {
    List<Controller> chain = chain(first);
    return new Control(
        object,
        chain,
        chain.stream().filter(Controller::deploys).flatMap(one -> sourcesOf(one).stream()).toList(),
        byCluster.values().stream()
            .flatMap(one -> one.reads().takeUnlisted().stream())
            .distinct()
            .sorted()
            .toList());
  }

  private List<Controller> chain(Optional<Controller> first) {
    List<Controller> chain = new ArrayList<>();
    Optional<Controller> next = first;
    // Argo CD may manage itself.
    while (next.isPresent() && chain.size() < LONGEST_CHAIN && !isIn(chain, next.get())) {
      Controller controller = next.get();
      chain.add(controller);
      next = controller.isRead() ? at(controller).of(controller.object(), "") : Optional.empty();
    }
    return chain;
  }

  private static boolean isIn(List<Controller> chain, Controller controller) {
    return chain.stream().anyMatch(one -> one.shown().equals(controller.shown()));
  }

  private NearestController at(Controller controller) {
    return in(controller.cluster().isEmpty() ? target : controller.cluster());
  }

  private NearestController in(String cluster) {
    // A management cluster's own Applications are beside those that it has for the target.
    ArgoCdSettings argo = clients.argoCd(target);
    boolean declared =
        argo.management().equals(Optional.of(cluster))
            && argoNamespace.equals(ArgoCdSettings.USUAL_NAMESPACE);
    return byCluster.computeIfAbsent(
        cluster,
        _ ->
            new NearestController(
                clients, cluster, target, declared ? argo.namespace() : argoNamespace));
  }

  private static String shown(JsonNode object) {
    return object.path("kind").asText() + "/" + object.at("/metadata/name").asText();
  }
}
