package dev.tasuki.activities.kubernetes.pod;

import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.catalogue.kubernetes.object.LabelSelectors;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Policies by which pods in quarantine still reach others, or are reached: Kubernetes lets pass
 * what any one of the policies of a pod allows, and an empty selector means quarantined pods, too.
 */
final class OpenPolicies {
  private static final int MOST = 2_000;
  private static final int SHOWN = 5;

  private OpenPolicies() {}

  /**
   * What approvers have to know before they decide; empty where nothing is left open.
   *
   * @param own name of the quarantine's own policy
   * @param labels that a pod in quarantine has
   */
  static List<Text> warnings(
      KubernetesClient client, String namespace, String own, Map<String, String> labels) {
    List<NetworkPolicy> all;
    try {
      all = all(client, namespace);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return List.of(Text.of("quarantine.policies-unknown"));
    }
    List<String> open = names(all, labels).stream().filter(name -> !name.equals(own)).toList();
    if (open.isEmpty()) {
      return List.of();
    }
    return List.of(
        Text.of(
            "quarantine.policies-open",
            open.size(),
            open.stream()
                .limit(SHOWN)
                .map(AnswerLimits::text)
                .collect(Collectors.joining(", ", "", open.size() > SHOWN ? ", …" : ""))));
  }

  static List<NetworkPolicy> all(KubernetesClient client, String namespace) {
    return Listing.all(
        client.network().v1().networkPolicies().inNamespace(namespace), "", "", MOST);
  }

  /** Of those that allow some traffic of a pod with these labels, sorted. */
  static List<String> names(List<NetworkPolicy> policies, Map<String, String> labels) {
    return policies.stream()
        .filter(policy -> policy.getSpec() != null && allows(policy.getSpec()))
        .filter(policy ->
            LabelSelectors.fits(
                Json.mapper().valueToTree(policy.getSpec().getPodSelector()), labels))
        .map(policy -> policy.getMetadata().getName())
        .sorted()
        .toList();
  }

  private static boolean allows(NetworkPolicySpec spec) {
    return (spec.getIngress() != null && !spec.getIngress().isEmpty())
        || (spec.getEgress() != null && !spec.getEgress().isEmpty());
  }
}
