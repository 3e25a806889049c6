package dev.tasuki.activities.diagnosis;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.activities.kubernetes.view.FlatObjects;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindSymptoms.Input;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindSymptoms.Output;
import dev.tasuki.catalogue.kubernetes.object.FlatClaim;
import dev.tasuki.catalogue.kubernetes.object.FlatNode;
import dev.tasuki.catalogue.kubernetes.object.FlatPod;
import dev.tasuki.catalogue.kubernetes.object.KubernetesObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;

/** Lists the objects of one area, for {@link Symptoms} to judge. */
public record FindSymptomsHandler(KubernetesClients clients, InstantSource clock)
    implements ReadingHandler<Input, Output> {
  private static final int MOST = 5_000;
  private static final String NETWORK_PODS = "k8s-app in (kube-dns,aws-node,kube-proxy)";
  private static final String JOB_PODS = "batch.kubernetes.io/job-name";

  @Override
  public Output read(Input input, Attempt attempt) {
    Lists lists = new Lists(clients.reading(attempt.call()));
    String namespace = input.namespace();
    return switch (input.of()) {
      case NODES -> Symptoms.ofNodes(lists.nodes());
      case PODS -> Symptoms.ofPods(lists.pods(namespace, "status.phase!=Succeeded", ""));
      case NETWORK -> Symptoms.ofNetwork(lists.pods("kube-system", "", NETWORK_PODS));
      case CLAIMS -> Symptoms.ofClaims(lists.claims(namespace));
      case JOBS ->
          Symptoms.ofJobs(lists.pods(namespace, "status.phase=Failed", JOB_PODS), clock.instant());
    };
  }

  /** Each is sorted by namespace and name. */
  private record Lists(KubernetesClient client) {
    List<FlatNode> nodes() {
      return list(Kind.NODE, FlatNode.class, new ObjectReads.Wanted("", "", "", MOST));
    }

    List<FlatPod> pods(String namespace, String fields, String labels) {
      return list(Kind.POD, FlatPod.class, new ObjectReads.Wanted(namespace, fields, labels, MOST));
    }

    List<FlatClaim> claims(String namespace) {
      return list(
          Kind.PERSISTENT_VOLUME_CLAIM,
          FlatClaim.class,
          new ObjectReads.Wanted(namespace, "", "", MOST));
    }

    private <T> List<T> list(Kind kind, Class<T> type, ObjectReads.Wanted wanted) {
      return new ObjectReads(client)
              .list(
                  ApiPaths.definition(kind),
                  wanted,
                  one -> FlatObjects.of(client, kind, one, _ -> false))
              .stream()
              .sorted(
                  Comparator.comparing(KubernetesObject::namespace)
                      .thenComparing(KubernetesObject::name))
              .map(type::cast)
              .toList();
    }
  }
}
