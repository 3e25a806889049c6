package dev.tasuki.sandbox.controlplane;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.processes.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Makes service accounts with rights of their own. */
final class ServiceAccounts {
  private static final String NAMESPACE = "identities";
  private static final String ACCOUNTS = "/api/v1/namespaces/" + NAMESPACE + "/serviceaccounts";
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
  private static final Duration VALID = Duration.ofHours(12);
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private final ApiServer api;
  private final ApiAccess admin;

  ServiceAccounts(ApiServer api, ApiAccess admin) {
    this.api = api;
    this.admin = admin;
  }

  /** The path of the account that pods have by default. */
  static String defaultOf(String namespace) {
    return "/api/v1/namespaces/%s/serviceaccounts/default".formatted(namespace);
  }

  /** Makes a namespace, and waits for that account, without which it takes no pods. */
  void namespace(String name) {
    api.create("/api/v1/namespaces", ControlPlaneObjects.namespace(name));
    if (!Await.until(PATIENCE, () -> api.ok(defaultOf(name)))) {
      throw new IllegalStateException("the namespace " + name + " gets no default account");
    }
  }

  /** Makes two: NAME has what of this is for reading, NAME-changes all else. */
  Logins logins(String name, List<Permission.Rbac> permissions) {
    ClusterRoles roles = ClusterRoles.split(permissions);
    return new Logins(make(name, roles.read()), make(name + "-changes", roles.change()));
  }

  /** Makes one, and waits until the API server knows of its rights. */
  ApiAccess make(String name, List<Permission.Rbac> permissions) {
    api.ensure("/api/v1/namespaces", ControlPlaneObjects.namespace(NAMESPACE));
    api.create(ACCOUNTS, ControlPlaneObjects.serviceAccount(name));
    api.create(RBAC + "clusterroles", ClusterRoles.manifest(name, permissions));
    api.create(
        RBAC + "clusterrolebindings", ControlPlaneObjects.clusterRoleBinding(name, NAMESPACE));
    String token =
        api.create(
                ACCOUNTS + "/" + name + "/token",
                ControlPlaneObjects.tokenRequest(VALID.toSeconds()))
            .at("/status/token")
            .asText();
    String user = "system:serviceaccount:%s:%s".formatted(NAMESPACE, name);
    if (!Await.until(PATIENCE, () -> permissions.stream().allMatch(one -> may(user, one)))) {
      throw new IllegalStateException("the API server does not take over the rights of " + user);
    }
    return new ApiAccess(admin.url(), admin.certificateAuthority(), token);
  }

  /**
   * Gives one that is there exactly these rights, and waits until the API server knows.
   *
   * @param had rights that it had before; those that it loses are denied when this returns
   */
  void replace(String name, List<Permission.Rbac> permissions, List<Permission.Rbac> had) {
    api.merge(
        RBAC + "clusterroles/" + name,
        Map.of("rules", ClusterRoles.manifest(name, permissions).getOrDefault("rules", List.of())));
    String user = "system:serviceaccount:%s:%s".formatted(NAMESPACE, name);
    List<Permission.Rbac> lost = new ArrayList<>(verbs(had));
    lost.removeAll(verbs(permissions));
    if (!Await.until(
        PATIENCE,
        () ->
            permissions.stream().allMatch(one -> may(user, one))
                && lost.stream().noneMatch(one -> may(user, one)))) {
      throw new IllegalStateException("the API server does not take over the rights of " + user);
    }
  }

  /** A rule for each verb. */
  private static List<Permission.Rbac> verbs(List<Permission.Rbac> rules) {
    return rules.stream()
        .flatMap(rule ->
            rule.verbs().stream()
                .map(verb -> new Permission.Rbac(rule.group(), rule.resource(), List.of(verb))))
        .toList();
  }

  private boolean may(String user, Permission.Rbac permission) {
    return permission.verbs().stream()
        .allMatch(verb ->
            api.create(
                    "/apis/authorization.k8s.io/v1/subjectaccessreviews",
                    ControlPlaneObjects.accessReview(user, permission, verb))
                .at("/status/allowed")
                .asBoolean());
  }
}
