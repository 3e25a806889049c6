package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.configuration.targets.ArgoCdSettings;
import dev.tasuki.configuration.targets.Guarded;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Clients of the configured clusters. */
public interface KubernetesClients {
  /**
   * The client of a cluster; shared, not to be closed by callers.
   *
   * @param cluster name as configured
   * @throws RunbookException {@code TARGET_UNCONFIGURED}
   */
  KubernetesClient of(String cluster, Identity identity);

  /**
   * The same identity for another client. Only configured clusters have one.
   *
   * @param handedOut is told the credentials that the login reveals, so that they can be masked
   */
  default ClusterLogin login(String cluster, Identity identity, Consumer<List<String>> handedOut) {
    throw new RunbookException(
        RunbookError.TARGET_UNCONFIGURED, Text.of("cluster.unknown", cluster));
  }

  /**
   * What may be changed in a cluster though it is guarded; nothing, unless configured.
   *
   * @param cluster name as configured
   */
  default Collection<Guarded> mayChange(String cluster) {
    return List.of();
  }

  /**
   * The Argo CD that deploys to a cluster; its own, unless configured.
   *
   * @param cluster name as configured
   */
  default ArgoCdSettings argoCd(String cluster) {
    return ArgoCdSettings.OWN;
  }

  /** For all that changes nothing. */
  default KubernetesClient reading(ActionCall call) {
    return of(call.target().name(), Identity.READ);
  }

  /**
   * For changes and their dry runs.
   *
   * @throws RunbookException {@code INTERNAL_ERROR} for a call that only diagnoses
   */
  default KubernetesClient changing(ActionCall call) {
    return changing(call, call.target().name());
  }

  /** The same in the cluster that holds an object of the call's target, such as its Application. */
  default KubernetesClient changing(ActionCall call, String cluster) {
    if (call.mode() == Mode.DIAGNOSE) {
      throw new RunbookException(
          RunbookError.INTERNAL_ERROR, Text.of("cluster.diagnosing", call.step()));
    }
    return of(cluster, Identity.CHANGE);
  }
}
