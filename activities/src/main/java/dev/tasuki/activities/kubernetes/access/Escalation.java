package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.activities.kubernetes.access.NeededRights.Right;
import dev.tasuki.values.error.RunbookError;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns about an identity that can escalate its own privileges. This is never a failure, since the
 * cluster decides what the identity may do.
 */
final class Escalation {
  private static final Logger LOG = LoggerFactory.getLogger(Escalation.class);
  private static final String RBAC = "rbac.authorization.k8s.io";

  private static final List<Right> RIGHTS =
      List.of(
          new Right("escalate", RBAC, "clusterroles"),
          new Right("escalate", RBAC, "roles"),
          new Right("bind", RBAC, "clusterroles"),
          new Right("bind", RBAC, "roles"),
          new Right("impersonate", "", "users"),
          new Right("impersonate", "", "groups"),
          new Right("impersonate", "", "serviceaccounts"));

  private Escalation() {}

  /** Asks the API server, and logs what it says where that is too much. */
  static void warn(String cluster, Identity identity, KubernetesClient client) {
    String who = identity == Identity.READ ? "reads" : "changes";
    try {
      List<String> held = held(client);
      if (!held.isEmpty()) {
        LOG.warn(
            "{}: who {} cluster \"{}\" may {}, and needs none of it; for production, use an identity without these rights"
                + " (docs/reference/actions.md lists what each action needs)",
            RunbookError.IDENTITY_TOO_STRONG.id(),
            who,
            cluster,
            String.join(", ", held));
      }
    } catch (RuntimeException e) {
      LOG.info(
          "the API server of cluster \"{}\" did not say whether who {} there may do too much ({})",
          cluster,
          who,
          e.getClass().getSimpleName());
    }
  }

  /** What of all that it may, such as {@code bind clusterroles}. */
  static List<String> held(KubernetesClient client) {
    return new SelfReview(client)
        .held(RIGHTS).stream().map(right -> right.verb() + " " + right.resource()).toList();
  }
}
