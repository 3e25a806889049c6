package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.Recordings.json;

import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Adds to a recording what healthy systems have too. */
final class Noise {
  private static final Pattern TIME = Pattern.compile("\"(20\\d\\d-\\d\\d-\\d\\dT[0-9:.]+Z)\"");

  private static final List<String> OF_A_START =
      List.of(
          "WARN dial tcp: lookup peer-0.peers on 10.96.0.10:53: no such host",
          "ERROR connect to SERVICE:5432 failed: connection refused",
          "ERROR Get https://flags.example.com/v1: i/o timeout",
          "java.net.UnknownHostException: config-server");

  private static final List<String> OF_AN_OUTAGE =
      List.of(
          "ERROR:  cannot execute INSERT in a read-only transaction",
          "FATAL: password authentication failed for user \"app\"",
          "ERROR write /data/wal: no space left on device",
          "ERROR x509: certificate has expired or is not yet valid",
          "KeyError: 'coupon'",
          "ERROR connect to SERVICE:80 failed: connection refused",
          "ERROR the layout engine lost its grid");

  private final Random random;
  private final Snapshot quiet;
  private final Instant installed;
  private final Duration pause;

  /**
   * Most recordings are minutes old, and have no room for an old error.
   *
   * @param aged moves the installation back, which leaves a pause for such errors
   */
  Noise(Snapshot recorded, long seed, boolean aged) {
    random = new Random(seed);
    pause = Duration.ofSeconds(aged ? 240 + random.nextInt(random.nextBoolean() ? 60 : 3_000) : 0);
    Instant firstStart =
        pods(recorded)
            .map(pod -> pod.worst().started())
            .filter(Instant.EPOCH::isBefore)
            .min(Comparator.naturalOrder())
            .orElse(Instant.EPOCH);
    installed = Collections.min(List.of(firstStart.plusSeconds(20), recorded.at().minusSeconds(1)));
    quiet =
        Json.read(
            TIME.matcher(Json.write(recorded))
                .replaceAll(time -> "\"" + movedBack(Instant.parse(time.group(1))) + "\""),
            Snapshot.class);
  }

  private Instant movedBack(Instant time) {
    return time.isAfter(installed) ? time : time.minus(pause);
  }

  /** The recording with its pause, and without noise. */
  Snapshot quiet() {
    return quiet;
  }

  Snapshot noisy() {
    Map<String, List<LogEvent>> logs = new HashMap<>(quiet.logs());
    for (Pod pod : pods(quiet).toList()) {
      for (Container container : pod.containers()) {
        logs.computeIfPresent(
            pod.log(container, false).key(), (_, log) -> withErrors(log, pod, container));
      }
    }
    List<ApiObject> objects = new ArrayList<>(quiet.objects());
    addRollout(objects, logs);
    return new Snapshot(
        quiet.at(),
        quiet.asked(),
        objects,
        logs,
        quiet.answered(),
        quiet.unread(),
        quiet.series(),
        quiet.unchecked());
  }

  /** Adds errors only where the container is known to have worked after them. */
  private List<LogEvent> withErrors(List<LogEvent> log, Pod pod, Container container) {
    List<LogEvent> added = new ArrayList<>();
    Instant started = container.started();
    Instant changed =
        ApiFields.latest(
            pod.resource().list("/status/conditions").stream()
                .filter(one -> one.path("type").asText().equals("Ready"))
                .map(one -> ApiFields.time(one.path("lastTransitionTime"))));
    boolean workedInThePause =
        pause.isPositive()
            && container.running()
            && container.restarts() == 0
            && started.isBefore(installed)
            && (pod.ready() || changed.isAfter(installed));
    if (workedInThePause) {
      Instant from = installed.minus(pause).plusSeconds(random.nextInt(30));
      added.add(error(OF_AN_OUTAGE, from, 1 + random.nextInt(30)));
    }
    if (workedInThePause || (container.ready() && changed.isAfter(started.plusSeconds(1)))) {
      added.add(error(OF_A_START, started, 1));
    }
    return Stream.concat(log.stream(), added.stream())
        .sorted(Comparator.comparing(LogEvent::at))
        .toList();
  }

  private LogEvent error(List<String> lines, Instant from, int seconds) {
    List<String> services =
        Stream.concat(Stream.of("cache"), new Cluster(quiet).all("Service").map(ApiObject::name))
            .toList();
    String line = pick(lines).replace("SERVICE", pick(services));
    return new LogEvent(
        from.plusSeconds(seconds),
        line,
        "",
        LogLevel.ERROR,
        from,
        1 + random.nextInt(40),
        random.nextBoolean(),
        Optional.empty());
  }

  /** A workload that nothing calls is at some moment of a rollout that goes well. */
  private void addRollout(List<ApiObject> objects, Map<String, List<LogEvent>> logs) {
    int age = pick(List.of(2, 8, 25, 40, 70, 130));
    Instant released = quiet.at().minusSeconds(age);
    Instant longAgo = released.minus(Duration.ofDays(3));
    Instant started = released.plusSeconds(3);
    boolean ready = age > 30;
    objects.add(
        object(
            "Deployment/bystander",
            "",
            longAgo,
            "'spec':{'replicas':1,'template':%s},'status':{'availableReplicas':%d}"
                .formatted(template(2), ready || random.nextBoolean() ? 1 : 0)));
    for (int revision = 1; revision <= 2; revision++) {
      ApiObject set =
          object(
              "ReplicaSet/bystander-" + revision,
              "Deployment/bystander",
              revision == 1 ? longAgo : released,
              "'spec':{'template':%s}".formatted(template(revision)));
      set.json()
          .withObject("/metadata/annotations")
          .put("deployment.kubernetes.io/revision", String.valueOf(revision));
      objects.add(set);
    }
    String state =
        age < 3
            ? "'waiting':{'reason':'ContainerCreating'}"
            : "'running':{'startedAt':'%s'}".formatted(started);
    ApiObject pod =
        object(
            "Pod/bystander-2-x2x4z",
            "ReplicaSet/bystander-2",
            released,
            """
            'spec':%s,'status':{'conditions':[{'type':'Ready','status':'%s','lastTransitionTime':'%s'}],
            'containerStatuses':[{'name':'main','ready':%s,'state':{%s}}]}\
            """
                .formatted(
                    json(template(2).replace('\'', '"')).path("spec"),
                    ready ? "True" : "False",
                    ready ? released.plusSeconds(30) : released,
                    ready,
                    state));
    pod.json().withObject("/spec").put("nodeName", "bystanders-node");
    objects.add(pod);
    if (age > 3) {
      logs.put(
          new Pod(pod).log(new Pod(pod).worst(), false).key(),
          List.of(error(List.of(OF_A_START.getFirst(), OF_A_START.getLast()), started, 4)));
    }
  }

  private static String template(int revision) {
    return """
    {'spec':{'containers':[{'name':'main','image':'bystander:%d','ports':[{'containerPort':7001}],
    'readinessProbe':{'httpGet':{'port':7002},'initialDelaySeconds':15}}]}}\
    """
        .formatted(revision);
  }

  private ApiObject object(String id, String owner, Instant created, String fields) {
    String[] own = id.split("/", 2);
    String owners =
        owner.isEmpty()
            ? ""
            : "{'kind':'%s','name':'%s'}".formatted((Object[]) owner.split("/", 2));
    return new ApiObject(
        json(
            """
            {'kind':'%s','metadata':{'namespace':'%s','name':'%s','creationTimestamp':'%s',
            'resourceVersion':'999999999','ownerReferences':[%s]},%s}\
            """
                .formatted(own[0], quiet.asked().namespace(), own[1], created, owners, fields)
                .replace('\'', '"')));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static Stream<Pod> pods(Snapshot snapshot) {
    return new Cluster(snapshot).all("Pod", snapshot.asked().namespace()).map(Pod::new);
  }
}
