package dev.tasuki.activities.script.kubernetes;

import dev.tasuki.activities.kubernetes.container.Containers;
import dev.tasuki.activities.kubernetes.container.Jobs;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and deletes the Job of one reservation. No script has been sent while it starts. */
record IdleJob(ScriptNamespace namespace, String name) {
  private static final Logger LOG = LoggerFactory.getLogger(IdleJob.class);
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

  /** A pod whose image is on its node starts in this time, which no event has to explain. */
  private static final Duration USUAL_START = Duration.ofSeconds(3);

  private static final Duration BETWEEN_EARLY_LOOKS = Duration.ofMillis(200);

  /** Enough for a new node and a large image, and less than a reservation may take. */
  private static final Duration TO_START = Duration.ofMinutes(8);

  /** The kubelet and the Job controller try again at least once in this time. */
  private static final Duration TO_RECOVER = Duration.ofSeconds(30);

  /** Returns the Job, and refuses one of this name that is not a script's. */
  Optional<Job> find() {
    Job found =
        namespace.reading().batch().v1().jobs().inNamespace(namespace.name()).withName(name).get();
    if (found != null && !found.getMetadata().getLabels().containsKey(IdlePod.LABEL)) {
      throw new RunbookException(
          RunbookError.TARGET_CONFLICT,
          Text.of("job.name-taken", shown(), Text.of("job.of-another-step")));
    }
    return Optional.ofNullable(found);
  }

  void delete() {
    if (find().isPresent()) {
      namespace
          .changing()
          .batch()
          .v1()
          .jobs()
          .inNamespace(namespace.name())
          .withName(name)
          .withPropagationPolicy(DeletionPropagation.BACKGROUND)
          .delete();
    }
  }

  /**
   * Creates the Job unless an earlier attempt has, and waits until all its containers are ready.
   *
   * @param mayChooseUser whether to run as {@code nobody} if the image turns out to run as root
   */
  ContainerInstance start(Job wanted, boolean mayChooseUser, InstantSource clock) {
    Job job =
        find().filter(found -> Jobs.sameSpec(wanted, found)).orElseGet(() -> replaceWith(wanted));
    String main = mainContainer(wanted);
    Instant began = clock.instant();
    Instant faultless = began;
    while (true) {
      Optional<Pod> pod = Jobs.pods(namespace.reading(), job).stream().findFirst();
      if (pod.isPresent() && isReady(pod.get(), main)) {
        return ContainerInstance.of(pod.get(), main);
      }
      Instant now = clock.instant();
      boolean ended = pod.map(PodFields::finished).orElseGet(this::hasLostItsPod);
      String reported = pod.map(IdleJob::obstacle).orElse("");
      if (!ended && reported.isEmpty() && now.isBefore(began.plus(USUAL_START))) {
        namespace.attempt().pause(BETWEEN_EARLY_LOOKS);
        continue;
      }
      String obstacle = reported.isEmpty() ? warning(pod.isPresent() ? pod.get() : job) : reported;
      if (mayChooseUser
          && Containers.refusedAsRoot(obstacle)
          && job.getSpec().getTemplate().getSpec().getSecurityContext().getRunAsUser() == null) {
        Job asNobody = new JobBuilder(wanted).build();
        IdlePod.runAs(asNobody.getSpec().getTemplate().getSpec(), Containers.UNPRIVILEGED);
        job = replaceWith(asNobody);
        continue;
      }
      // A pod's warning stays after its cause has gone, so it explains a wait but does not end it.
      if (obstacle.isEmpty() || mayTakeLong(obstacle) || (pod.isPresent() && reported.isEmpty())) {
        faultless = now;
      }
      Text state =
          obstacle.isEmpty()
              ? pod.map(Containers::state).orElseGet(() -> Text.of("job.without-pod"))
              : Text.literal(obstacle);
      if (ended || now.isAfter(faultless.plus(TO_RECOVER)) || now.isAfter(began.plus(TO_START))) {
        throw new RunbookException(
            RunbookError.TARGET_INVALID,
            Text.of("script-job.not-started", namespace.name(), state));
      }
      namespace
          .attempt()
          .progress(Map.of(), Text.of("script-job.starting", state).cut(FlatFields.TEXT));
      namespace.attempt().pause(BETWEEN_LOOKS);
    }
  }

  static String mainContainer(Job job) {
    return job.getSpec().getTemplate().getSpec().getContainers().getFirst().getName();
  }

  private Job replaceWith(Job wanted) {
    namespace.attempt().fence();
    delete();
    try {
      return namespace
          .changing()
          .batch()
          .v1()
          .jobs()
          .inNamespace(namespace.name())
          .resource(wanted)
          .create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
      return find().filter(found -> Jobs.sameSpec(wanted, found)).orElseThrow(() -> e);
    }
  }

  /**
   * Deletes the Job after a failed reservation, which the run does not record. An attempt that was
   * given up leaves it to its successor.
   */
  void abandon(RuntimeException failure) {
    try {
      if (!(failure instanceof RunbookException known && known.error() == RunbookError.CANCELLED)) {
        namespace.attempt().fence();
      }
      delete();
    } catch (RuntimeException e) {
      LOG.warn(
          "{} may be left behind, although no script was sent to it: {}", shown(), e.getMessage());
    }
  }

  private boolean hasLostItsPod() {
    return find()
        .map(job -> job.getStatus() != null && FlatFields.number(job.getStatus().getFailed()) > 0)
        .orElse(true);
  }

  /** A script may need a sidecar, such as the proxy of a database or a mesh. */
  private static boolean isReady(Pod pod, String main) {
    return Containers.runs(pod, main)
        && Containers.statuses(pod).stream()
            .allMatch(status ->
                Boolean.TRUE.equals(status.getReady())
                    || Containers.exitCode(pod, status.getName()) == 0);
  }

  /** An autoscaler may add a node, and another pod may free the quota. */
  private static boolean mayTakeLong(String obstacle) {
    return obstacle.startsWith("Unschedulable")
        || obstacle.startsWith("SchedulingGated")
        || obstacle.contains("exceeded quota");
  }

  /** What Kubernetes reports against the pod; empty if it is only slow. */
  private static String obstacle(Pod pod) {
    return Stream.concat(
            pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
        .map(Container::getName)
        .flatMap(container ->
            Stream.of(
                Containers.whyNotStarted(pod, container),
                Containers.whyEnded(pod, container),
                Containers.exitCode(pod, container) > 0
                    ? container + ": ExitCode:" + Containers.exitCode(pod, container)
                    : ""))
        .filter(why -> !why.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** Only an event says why admission refuses a Job's pod, or why a volume is not mounted. */
  private String warning(HasMetadata object) {
    return Listing.all(
            namespace.reading().v1().events().inNamespace(namespace.name()),
            "type=Warning,involvedObject.uid=" + object.getMetadata().getUid(),
            "",
            ScriptNamespace.MOST_OBJECTS)
        .reversed()
        .stream()
        .map(event -> FlatFields.message(event.getMessage()))
        .findFirst()
        .orElse("");
  }

  private String shown() {
    return new ObjectPlace("batch/v1", "Job", namespace.name(), name).shown();
  }
}
