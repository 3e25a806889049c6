package dev.tasuki.cli.install;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.protocol.policy.AllowAdvice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What allowed runbooks have to change in the cluster in which their target's Argo CD runs.
 *
 * @param byRole without the runbooks that change nothing there
 */
record ManagementRights(ClusterSettings cluster, Map<String, List<Permission.Rbac>> byRole) {
  /** Absent if the target has no management cluster, or the runbooks change nothing there. */
  static Optional<ManagementRights> of(
      TasukiConfiguration configuration,
      ClusterSettings target,
      Map<String, ClusterRoles> byRunbook) {
    Map<String, List<Permission.Rbac>> byRole = new TreeMap<>();
    // The suffix keeps the role apart from that of the same runbook with this cluster as its
    // target.
    byRunbook.forEach(
        (runbook, roles) -> byRole.put(runbook + ".argocd", roles.ofManagement().change()));
    byRole.values().removeIf(List::isEmpty);
    return target
        .argoCd()
        .management()
        .filter(_ -> !byRole.isEmpty())
        .map(management -> configuration.clusters().get(management))
        .map(cluster -> new ManagementRights(cluster, byRole));
  }

  Path token(Path settings) {
    return settings.resolveSibling(AllowAdvice.tokenFile(cluster));
  }

  /** The login that can apply them; absent if the operator manages the cluster's identities. */
  Optional<ClusterAccess.Login.Kubeconfig> administrator(Path settings) {
    boolean ownIdentity =
        cluster
            .change()
            .filter(change -> !change.tokenFile().equals(Optional.of(token(settings))))
            .isPresent();
    return !ownIdentity && cluster.access().login() instanceof ClusterAccess.Login.Kubeconfig login
        ? Optional.of(login)
        : Optional.empty();
  }

  EditedYaml declaredIn(EditedYaml yaml, Path settings) {
    return administrator(settings).isEmpty()
        ? yaml
        : yaml.putIfAbsent(
            List.of("clusters", cluster.name(), "change"),
            Map.of(
                "token-file", settings.resolveSibling("").relativize(token(settings)).toString()));
  }

  void apply(Path settings, TerminalCommand command) throws IOException, InterruptedException {
    Optional<ClusterAccess.Login.Kubeconfig> login = administrator(settings);
    if (login.isPresent()) {
      String secret = new ChangeIdentity(login.get(), command).apply(byRole, Map.of());
      SecretFile.folder(token(settings).resolveSibling(""));
      SecretFile.replace(token(settings), secret);
    }
  }
}
