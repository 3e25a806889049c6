package dev.tasuki.activities.kubernetes.usage;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.traffic.TestConnection;
import dev.tasuki.catalogue.kubernetes.traffic.TracePodPath.Input;
import dev.tasuki.catalogue.kubernetes.traffic.TracePodPath.Output;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.rule.network.PodPath;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads both ends of a connection, and judges it by the rules of a diagnosis. */
public record TracePodPathHandler(KubernetesClients clients, PodWork allowed)
    implements ReadingHandler<Input, Output> {
  private static final String POLICY = "NetworkPolicy";
  private static final Pattern SERVICE =
      Pattern.compile("([a-z][-a-z0-9]*)(?:\\.([-a-z0-9]+)(?:\\.svc(?:\\..+)?)?)?:\\d+");

  @Override
  public Output read(Input input, Attempt attempt) {
    ClusterInventory inventory = new ClusterInventory(clients.reading(attempt.call()));
    Optional<Pod> caller =
        inventory.pods(input.namespace()).stream()
            .filter(pod -> List.of(pod.workload(), pod.resource().id()).contains(input.from()))
            .filter(pod -> pod.resource().text("/status/phase").equals("Running"))
            .max(Comparator.comparing(Pod::ready));
    List<String> addresses = input.to().isEmpty() ? apiAndDns(inventory) : List.of(input.to());
    Optional<ApiObject> service = service(inventory, input);
    Optional<PodPath.Obstacle> obstacle = Optional.empty();
    Text cause =
        caller.isEmpty()
            ? Text.of("pod-path.no-caller", input.from(), input.namespace())
            : Text.of("pod-path.no-service", String.join(", ", addresses));
    if (caller.isPresent() && service.isPresent()) {
      int port = Integer.parseInt(input.to().substring(input.to().indexOf(':') + 1));
      obstacle =
          new PodPath(
                  bothEnds(inventory, input.namespace(), service.get().namespace()),
                  caller.get(),
                  service.get(),
                  port)
              .obstacle();
      cause =
          obstacle
              .map(PodPath.Obstacle::why)
              .orElse(Text.of("pod-path.allowed", input.from(), input.to()));
    }
    Optional<ApiObject> policy =
        obstacle.map(PodPath.Obstacle::object).filter(object -> object.is(POLICY));
    return new Output(
        caller.map(Pod::name).orElse(""),
        addresses,
        caller.isPresent() && !addresses.isEmpty() && mayTestIn(input.namespace()),
        policy.map(ApiObject::name).orElse(""),
        policy.map(ApiObject::namespace).orElse(""),
        cause,
        policy.map(TracePodPathHandler::lastWrite).orElse(Text.EMPTY));
  }

  private boolean mayTestIn(String namespace) {
    PodWork.Image image = allowed.images().get(TestConnection.IMAGE);
    return image != null && image.debug() && image.in(namespace);
  }

  /** By address, so that a failed lookup cannot pass for a blocked connection. */
  private static List<String> apiAndDns(ClusterInventory inventory) {
    return Stream.concat(
            inventory
                .find("Service", "default", "kubernetes")
                .map(api -> api.text("/spec/clusterIP") + ":443")
                .stream(),
            inventory
                .find("Service", "kube-system", "kube-dns")
                .map(dns -> dns.text("/spec/clusterIP") + ":53")
                .stream())
        .filter(address -> address.matches(TestConnection.ADDRESS))
        .toList();
  }

  private static Optional<ApiObject> service(ClusterInventory inventory, Input input) {
    Matcher name = SERVICE.matcher(input.to());
    if (!name.matches()) {
      return Optional.empty();
    }
    return inventory
        .find(
            "Service", Objects.requireNonNullElse(name.group(2), input.namespace()), name.group(1))
        .filter(service -> !service.at("/spec/selector").isEmpty());
  }

  private static Cluster bothEnds(ClusterInventory inventory, String from, String to) {
    List<ApiObject> objects = new ArrayList<>();
    List<String> answered = new ArrayList<>();
    inventory.pods(to).forEach(pod -> objects.add(pod.resource()));
    inventory.find("Namespace", "", "kube-system").ifPresent(objects::add);
    for (String namespace : new TreeSet<>(List.of(from, to))) {
      inventory.find("Namespace", "", namespace).ifPresent(objects::add);
      objects.addAll(inventory.all(POLICY, namespace));
      answered.add(new Read.All(POLICY, namespace).key());
    }
    return new Cluster(
        new Snapshot(
            Instant.EPOCH,
            new Diagnose.Input(from, "", Duration.ZERO),
            objects,
            Map.of(),
            answered,
            List.of()));
  }

  private static Text lastWrite(ApiObject policy) {
    Change last = Writes.edits(policy).stream().findFirst().orElse(Writes.creation(policy));
    return Text.of(
        last.by().isEmpty() ? "pod-path.written" : "pod-path.written-by",
        policy,
        last.at(),
        last.by());
  }
}
