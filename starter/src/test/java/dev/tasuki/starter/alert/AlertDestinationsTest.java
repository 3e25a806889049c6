package dev.tasuki.starter.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.trigger.AlertPlace;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.starter.alert.source.Alert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertDestinationsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "hub, https://ABC.eks.example.com:443/, tokyo",
    "'', https://abc.eks.example.com, tokyo",
    "hub, arn:aws:eks:ap-northeast-3:123456789012:cluster/shop, osaka",
    "hub, https://kubernetes.default.svc, hub",
    "hub, https://unknown.example.com, hub",
    "hub, '', hub",
    "other-hub, https://abc.eks.example.com, lab",
    "tokyo, https://osaka.example.com, tokyo"
  })
  void anAlertGoesToTheClusterThatItsApplicationDeploysTo(
      String label, String server, String target) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            """
            accounts:
              prod: { id: "123456789012", regions: [ap-northeast-3] }
            clusters:
              hub: {}
              other-hub: {}
              lab: { argocd: { cluster: other-hub } }
              tokyo: { argocd: { cluster: hub, destinations: ["https://abc.eks.example.com"] } }
              osaka: { account: prod, eks-name: shop, argocd: { cluster: hub, destinations: ["https://osaka.example.com"] } }
            """);
    TasukiConfiguration configuration =
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
    Alert alert =
        new Alert(
            "alertmanager",
            Alert.Status.FIRING,
            AlertSeverity.HIGH,
            "one",
            List.of(),
            Instant.EPOCH,
            new AlertPlace("", "", label, List.of()),
            new TreeMap<>(
                Map.of("alertname", "ArgoCdAppSyncFailed", "name", "shop", "dest_server", server)),
            new TreeMap<>(),
            "",
            Map.of(),
            List.of(),
            Set.of());

    assertThat(new AlertDestinations(configuration).moved(alert).place().cluster())
        .isEqualTo(target);
  }
}
