package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.kubernetes.container.PodWorks;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.configuration.targets.Guarded;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.sandbox.controlplane.AuditEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Who works in a shop: handlers, each with no right that it was not given, and what the API server
 * noted of them. They leave when the shop closes.
 */
final class ClusterHandlers {
  private final Shop shop;
  private final List<HandlersOnCluster> hired = new ArrayList<>();
  private final Set<String> names = new TreeSet<>();

  ClusterHandlers(Shop shop) {
    this.shop = shop;
  }

  /** One identity that may do what these contracts say that they need. */
  HandlersOnCluster handlersOf(ActionContract<?, ?>... contracts) {
    return handlersOf(HandlersOnCluster.permissions(contracts));
  }

  /** Likewise what one says with these constant inputs. */
  HandlersOnCluster handlersOf(ActionContract<?, ?> contract, Map<String, String> constants) {
    return handlersOf(HandlersOnCluster.permissions(contract, constants));
  }

  HandlersOnCluster handlersOf(List<Permission.Rbac> permissions) {
    return handlersOf(permissions, PodWorks.NONE);
  }

  HandlersOnCluster handlersOf(List<Permission.Rbac> permissions, PodWorks works) {
    return at(HandlersOnCluster.of(identity(permissions), works));
  }

  HandlersOnCluster handlersOf(List<Permission.Rbac> permissions, List<Guarded> mayChange) {
    return at(HandlersOnCluster.of(identity(permissions), mayChange));
  }

  /** Two identities: what of this is for reading the one may, the other all else. */
  HandlersOnCluster hirePair(ActionContract<?, ?>... contracts) {
    return hirePair(HandlersOnCluster.permissions(contracts));
  }

  HandlersOnCluster hirePair(List<Permission.Rbac> permissions) {
    String name = newName();
    names.add(name + "-changes");
    return at(HandlersOnCluster.of(shop.plane().logins(name, permissions)));
  }

  HandlersOnCluster adminHandlers() {
    names.add("admin");
    return at(HandlersOnCluster.of(shop.plane().admin()));
  }

  private ApiAccess identity(List<Permission.Rbac> permissions) {
    return shop.plane().identity(newName(), permissions);
  }

  private String newName() {
    String name = shop.namespace() + "-" + hired.size();
    names.add(name);
    return name;
  }

  private HandlersOnCluster at(HandlersOnCluster handlers) {
    hired.add(handlers);
    return handlers;
  }

  /** What they have sent to change anything, accepted or not; no dry run and no question. */
  List<AuditEvent> sent() {
    return shop.plane().changes().stream()
        .filter(change -> change.userAgent().equals("tasuki"))
        .filter(change -> names.contains(change.user().replaceAll(".*:", "")))
        .filter(change -> !change.uri().contains("dryRun") && change.body().at("/dryRun").isEmpty())
        .filter(change -> !change.resource().equals("selfsubjectaccessreviews"))
        .toList();
  }

  List<AuditEvent> accepted() {
    return sent().stream().filter(change -> change.code() < 300).toList();
  }

  long accepted(String verb, String resource) {
    return accepted().stream()
        .filter(change -> change.verb().equals(verb) && change.resource().equals(resource))
        .count();
  }

  /** The API server writes its log after it has answered. */
  void assertAccepted(long times, String verb, String resource) {
    shop.await(() -> accepted(verb, resource) >= times);
    assertThat(accepted(verb, resource)).isEqualTo(times);
  }

  /** How often each pod's eviction was accepted, by the UID in its precondition. */
  Map<String, Long> evicted() {
    return accepted().stream()
        .filter(change -> change.namespace().equals(shop.namespace()))
        .filter(change -> change.resource().equals("pods/eviction"))
        .collect(
            Collectors.groupingBy(
                change -> change.body().at("/deleteOptions/preconditions/uid").asText(),
                Collectors.counting()));
  }

  void leave() {
    hired.forEach(HandlersOnCluster::close);
    hired.clear();
  }
}
