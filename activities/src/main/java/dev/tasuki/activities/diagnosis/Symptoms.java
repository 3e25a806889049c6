package dev.tasuki.activities.diagnosis;

import dev.tasuki.catalogue.kubernetes.diagnosis.FindSymptoms.Kind;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindSymptoms.Output;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindSymptoms.Symptom;
import dev.tasuki.catalogue.kubernetes.object.FlatClaim;
import dev.tasuki.catalogue.kubernetes.object.FlatNode;
import dev.tasuki.catalogue.kubernetes.object.FlatPod;
import dev.tasuki.catalogue.kubernetes.object.KubernetesObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says which symptoms a list of objects shows. */
final class Symptoms {
  private static final Set<String> PULL_FAILURES = Set.of("ImagePullBackOff", "ErrImagePull");
  private static final Duration RECENT = Duration.ofDays(1);
  private static final String JOB = "Job/";

  private Symptoms() {}

  static Output ofNodes(List<FlatNode> nodes) {
    return oneOrNone(
        nodes,
        node -> !node.ready(),
        down ->
            symptom(
                Kind.NODE_NOT_READY,
                down,
                "Node NotReady %d/%d (%s)"
                    .formatted(down.size(), nodes.size(), down.getFirst().name())));
  }

  static Output ofPods(List<FlatPod> pods) {
    List<Symptom> found =
        Stream.of(
                oneOrNone(pods, Symptoms::loops, Symptoms::crashing),
                oneOrNone(pods, pod -> PULL_FAILURES.contains(pod.waiting()), Symptoms::notPulled),
                oneOrNone(
                    pods,
                    pod -> pod.phase().equals("Pending") && pod.nodeName().isEmpty(),
                    waiting -> symptom(Kind.UNSCHEDULED, waiting, "Pod Pending " + waiting.size())))
            .flatMap(one -> one.symptoms().stream())
            .toList();
    return new Output(pods.size(), found);
  }

  static Output ofNetwork(List<FlatPod> pods) {
    return oneOrNone(pods, pod -> !pod.ready(), Symptoms::networkDown);
  }

  static Output ofClaims(List<FlatClaim> claims) {
    return oneOrNone(
        claims,
        claim -> !claim.ready(),
        unbound -> symptom(Kind.CLAIM_UNBOUND, unbound, "PVC Pending " + unbound.size()));
  }

  static Output ofJobs(List<FlatPod> failed, Instant now) {
    Instant since = now.minus(RECENT);
    return oneOrNone(
        failed,
        pod -> pod.head().owner().startsWith(JOB) && pod.head().created().isAfter(since),
        Symptoms::jobFailed);
  }

  /** Between its back-offs, a container runs or has just ended. */
  private static boolean loops(FlatPod pod) {
    return pod.waiting().equals("CrashLoopBackOff")
        || (pod.phase().equals("Running")
            && !pod.ready()
            && pod.waiting().isEmpty()
            && pod.restarts() > 1);
  }

  private static Symptom crashing(List<FlatPod> pods) {
    boolean killed = pods.getFirst().lastTermination().equals("OOMKilled");
    return symptom(
        killed ? Kind.OUT_OF_MEMORY : Kind.CRASH_LOOP,
        pods,
        "Pod CrashLoopBackOff " + countAndFirst(pods));
  }

  private static Symptom notPulled(List<FlatPod> pods) {
    return symptom(Kind.IMAGE_PULL, pods, "Pod ImagePullBackOff " + countAndFirst(pods));
  }

  /** Reports one symptom for all the pods, preferring DNS, then the CNI plugin, then kube-proxy. */
  private static Symptom networkDown(List<FlatPod> pods) {
    FlatPod first =
        Stream.of("coredns", "aws-node")
            .flatMap(prefix -> pods.stream().filter(pod -> pod.name().startsWith(prefix)))
            .findFirst()
            .orElse(pods.getFirst());
    Kind kind =
        first.name().startsWith("coredns")
            ? Kind.DNS_DOWN
            : first.name().startsWith("aws-node") ? Kind.CNI_DOWN : Kind.KUBE_PROXY_DOWN;
    return new Symptom(
        kind, pods.size(), first.namespace(), first.name(), "DNS/CNI NotReady " + pods.size());
  }

  private static Symptom jobFailed(List<FlatPod> pods) {
    FlatPod first = pods.getFirst();
    String job = first.head().owner();
    return new Symptom(
        Kind.JOB_FAILED,
        pods.size(),
        first.namespace(),
        job.substring(JOB.length()),
        "Pod Failed %d (%s/%s)".formatted(pods.size(), first.namespace(), job));
  }

  private static String countAndFirst(List<FlatPod> pods) {
    return "%d (%s/%s)".formatted(pods.size(), pods.getFirst().namespace(), pods.getFirst().name());
  }

  private static Symptom symptom(
      Kind kind, List<? extends KubernetesObject> objects, String summary) {
    KubernetesObject first = objects.getFirst();
    return new Symptom(kind, objects.size(), first.namespace(), first.name(), summary);
  }

  private static <T> Output oneOrNone(
      List<T> all, Predicate<T> unhealthy, Function<List<T>, Symptom> describe) {
    List<T> found = all.stream().filter(unhealthy).toList();
    return new Output(all.size(), found.isEmpty() ? List.of() : List.of(describe.apply(found)));
  }
}
