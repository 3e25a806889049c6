package dev.tasuki.starter.alert;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.ArgoCdSettings;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.runbook.trigger.AlertPlace;
import dev.tasuki.starter.alert.source.Alert;
import java.util.List;

/**
 * Moves an alert about an Application from the management cluster, whose label it has, to the
 * cluster that the Application deploys to.
 */
record AlertDestinations(TasukiConfiguration configuration) {
  /** Argo CD's metrics have the address, also of a destination that is given by name. */
  private static final String SERVER = "dest_server";

  Alert moved(Alert alert) {
    String server = alert.labels().getOrDefault(SERVER, "");
    if (server.isEmpty() || ArgoCdSettings.isInCluster(server)) {
      return alert;
    }
    AlertPlace place = alert.place();
    List<String> sources = new AlertTargets(configuration).clusters(alert);
    List<ClusterSettings> managed =
        configuration.clusters().values().stream()
            .filter(one ->
                one.argoCd()
                    .management()
                    .filter(name -> sources.contains(name) || isNowhere(place))
                    .isPresent())
            .toList();
    List<ClusterSettings> meant =
        managed.stream().filter(one -> one.argoCd().lists(server)).toList();
    if (meant.isEmpty() && !isNowhere(place)) {
      // Only a worker reads a kubeconfig. It refuses the Application if that deploys elsewhere.
      meant = managed.stream().filter(one -> !hasAddress(one)).toList();
    }
    return meant.size() == 1
        ? alert.at(new AlertPlace("", "", meant.getFirst().name(), place.resources()))
        : alert;
  }

  private static boolean isNowhere(AlertPlace place) {
    return place.cluster().isEmpty() && place.account().isEmpty();
  }

  private static boolean hasAddress(ClusterSettings cluster) {
    return cluster.argoCd().destinations().stream().anyMatch(one -> one.contains("://"));
  }
}
