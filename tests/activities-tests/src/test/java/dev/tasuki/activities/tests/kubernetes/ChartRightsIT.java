package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.catalogue.kubernetes.node.DrainNode;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.sandbox.controlplane.ApiServer;
import dev.tasuki.sandbox.controlplane.ControlPlaneObjects;
import dev.tasuki.sandbox.controlplane.Logins;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What the accounts that the chart makes may do in the cluster that it is installed in. */
class ChartRightsIT {
  private static final ClusterRoles NEEDED = ChartRolesTest.DEFAULT;

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  @TempDir private Path folder;

  private Logins logins;

  @BeforeEach
  void install() throws Exception {
    new InstalledChart(shop, folder).install("small", "");
    logins = new Logins(account("tasuki-worker-default"), changes());
    shop.await(() -> rights(logins.reads()).size() >= lines(NEEDED.read()).size());
    shop.await(() -> rights(logins.changes()).size() >= lines(NEEDED.change()).size());
  }

  @Test
  void whoReadsAndWhoChangesMayDoWhatNodeReplaceNeedsAndNothingElse() {
    assertThat(rights(logins.reads())).isEqualTo(lines(NEEDED.read()));
    assertThat(rights(logins.changes())).isEqualTo(lines(NEEDED.change()));
  }

  /** Where Tasuki's own pods run: its budgets let them go. */
  @Test
  void theyEmptyTheNodeThatTheWorkerRunsOn() {
    shop.awaitRunning(2);
    shop.awaitBudget("tasuki-worker-default", 1);
    shop.awaitBudget("tasuki-starter", 1);
    try (HandlersOnCluster handlers = HandlersOnCluster.of(logins)) {
      handlers.act(CordonNode.CONTRACT, new CordonNode.Input(shop.node(1)));
      DrainNode.Output drained =
          handlers.output(
              DrainNode.CONTRACT,
              new DrainNode.Input(
                  shop.node(1),
                  Optional.empty(),
                  true,
                  false,
                  Duration.ofMinutes(1),
                  Optional.empty()));

      assertThat(drained.blocked()).isEmpty();
      assertThat(drained.evictedCount()).isEqualTo(2);
    }
  }

  /** A token as a kubelet asks for it, for a pod of that account. */
  private ApiAccess account(String name) {
    String path =
        "/api/v1/namespaces/%s/serviceaccounts/%s/token".formatted(shop.namespace(), name);
    return by(
        new ApiServer(shop.plane().admin())
            .create(path, ControlPlaneObjects.tokenRequest(3600))
            .at("/status/token")
            .asText());
  }

  /** The token that the worker finds in a file. */
  private ApiAccess changes() {
    var secret = shop.client().secrets().inNamespace(shop.namespace()).withName("tasuki-changes");
    shop.await(() -> secret.get().getData() != null && secret.get().getData().containsKey("token"));
    byte[] token = Base64.getDecoder().decode(secret.get().getData().get("token"));
    return by(new String(token, StandardCharsets.US_ASCII));
  }

  private ApiAccess by(String token) {
    ApiAccess admin = shop.plane().admin();
    return new ApiAccess(admin.url(), admin.certificateAuthority(), token);
  }

  /** What it may beyond every other account, such as {@code list nodes}. */
  private Set<String> rights(ApiAccess identity) {
    Set<String> rights = may(identity);
    rights.removeAll(may(account("default")));
    return rights;
  }

  private static Set<String> may(ApiAccess identity) {
    JsonNode rules =
        new ApiServer(identity)
            .create(
                "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
                Map.of("spec", Map.of("namespace", "default")))
            .at("/status/resourceRules");
    Set<String> all = new TreeSet<>();
    for (JsonNode rule : rules) {
      for (JsonNode group : rule.path("apiGroups")) {
        for (JsonNode resource : rule.path("resources")) {
          for (JsonNode verb : rule.path("verbs")) {
            all.add(line(verb.asText(), group.asText(), resource.asText()));
          }
        }
      }
    }
    return all;
  }

  private static Set<String> lines(List<Permission.Rbac> rules) {
    return rules.stream()
        .flatMap(
            rule -> rule.verbs().stream().map(verb -> line(verb, rule.group(), rule.resource())))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String line(String verb, String group, String resource) {
    return verb + " " + resource + (group.isEmpty() ? "" : "." + group);
  }
}
