package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.ProtectedObjects;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpecBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ScalableResource;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The one Job of a step: named by it, made once, found again by whoever repeats it. */
final class StepJob {
  /** Whose Job it is. */
  static final String TOKEN = "tasuki.dev/token";

  private static final String AS_NOBODY = "-nobody";

  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);

  /** Extra time for Kubernetes to terminate the Job. */
  private static final Duration BEYOND = Duration.ofMinutes(3);

  private static final Duration POD_ENDS_FIRST = Duration.ofSeconds(45);

  /** Longer than any step waits to be repeated. */
  private static final int KEPT_SECONDS = 7 * 24 * 3600;

  private final KubernetesClients clients;
  private final Attempt attempt;
  private final InstantSource clock;
  private final Duration within;
  private final Job job;

  /** The kubelet's last word on why the container does not start; its status loses that later. */
  private String notStarted = "";

  /**
   * A Job.
   *
   * @param within after which Kubernetes ends it
   */
  StepJob(
      KubernetesClients clients,
      Attempt attempt,
      InstantSource clock,
      String namespace,
      Duration within,
      PodSpec pod) {
    this.clients = clients;
    this.attempt = attempt;
    this.clock = clock;
    this.within = within;
    String token = attempt.call().token();
    this.job =
        Jobs.of(
            attempt.call(),
            namespace,
            Containers.nameFor(attempt.call()),
            new JobSpecBuilder()
                .withBackoffLimit(0)
                .withTtlSecondsAfterFinished(KEPT_SECONDS)
                .withActiveDeadlineSeconds(within.toSeconds())
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(Jobs.LABELS)
                .endMetadata()
                .withSpec(pod)
                .endTemplate()
                .build());
    job.getMetadata().getAnnotations().put(TOKEN, token);
    // At its own deadline a pod stays, with its log; at the Job's it is deleted.
    job.getSpec().getTemplate().getSpec().setActiveDeadlineSeconds(within.toSeconds());
    job.getSpec().setActiveDeadlineSeconds(within.plus(POD_ENDS_FIRST).toSeconds());
  }

  /** Creates a replacement for a Job that never started because its image would run as root. */
  private StepJob(StepJob refused) {
    this.clients = refused.clients;
    this.attempt = refused.attempt;
    this.clock = refused.clock;
    this.within = refused.within;
    this.job = new JobBuilder(refused.job).build();
    job.getMetadata().setName(refused.job.getMetadata().getName() + AS_NOBODY);
    PodSecurityContext security = job.getSpec().getTemplate().getSpec().getSecurityContext();
    security.setRunAsUser(Containers.UNPRIVILEGED);
    security.setRunAsGroup(Containers.UNPRIVILEGED);
  }

  String shown() {
    return "Job \"%s/%s\"".formatted(job.getMetadata().getNamespace(), job.getMetadata().getName());
  }

  /** Prepares to make it, unless a lost attempt has, and to wait for its end. */
  <O> Prepared<O> prepare(
      String action, Map<String, Object> facts, List<Text> effects, Function<Ended, O> output) {
    ObjectPlace place = new ObjectPlace("batch/v1", "Job", job.getMetadata().getNamespace(), "");
    ProtectedObjects.check(clients, attempt.call(), action, place, Optional.empty());
    StepJob asNobody = new StepJob(this);
    Optional<Job> second = asNobody.find();
    if (second.isPresent()) {
      return Prepared.change(
          facts, effects, () -> output.apply(replacedBy(asNobody, new Begun(second.get(), false))));
    }
    Optional<Job> there = find();
    if (there.isPresent()) {
      return Prepared.change(
          facts, effects, () -> output.apply(end(new Begun(there.get(), false))));
    }
    return Prepared.change(facts, effects, () -> output.apply(end(begin())))
        .rehearsedBy(() -> at().dryRun(true).create());
  }

  /** Notes that the step's Job goes on without a worker, so that no undo begins beside it. */
  static void noteRunning(Attempt attempt, String namespace) {
    String name = Containers.nameFor(attempt.call());
    attempt.progress(
        new LeftOpen(LeftOpen.Kind.AWAITED, name, Text.of("left-open.running-job", namespace, name))
            .addTo(attempt.lastProgress()));
  }

  /** Throws a transient error while the step's Job is running. */
  static void confirmEnded(KubernetesClients clients, Attempt attempt, String namespace) {
    String first = Containers.nameFor(attempt.call());
    for (String name : List.of(first, first + AS_NOBODY)) {
      Job found =
          clients
              .reading(attempt.call())
              .batch()
              .v1()
              .jobs()
              .inNamespace(namespace)
              .withName(name)
              .get();
      if (found != null && condition(found).isEmpty()) {
        throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("left-open.job-goes-on"));
      }
    }
  }

  private record Begun(Job job, boolean now) {}

  private Begun begin() {
    attempt.progress(attempt.lastProgress(), Text.of("apply.makes", shown()));
    attempt.fence();
    try {
      return new Begun(at().create(), true);
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        return new Begun(find().orElseThrow(() -> e), false);
      }
      throw e;
    }
  }

  /**
   * The step's own Job, if it is there.
   *
   * @throws RunbookException {@code TARGET_CONFLICT} when it is another
   */
  private Optional<Job> find() {
    Optional<Job> found = read();
    found.ifPresent(this::refuseOther);
    return found;
  }

  private void refuseOther(Job found) {
    Text other = different(found);
    if (!other.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_CONFLICT, Text.of("job.name-taken", shown(), other));
    }
  }

  private Text different(Job found) {
    Map<String, String> theirs = found.getMetadata().getAnnotations();
    if (theirs == null || !attempt.call().made(theirs.getOrDefault(TOKEN, ""))) {
      return Text.of("job.of-another-step");
    }
    return Jobs.sameSpec(job, found) ? Text.EMPTY : Text.of("job.other-spec");
  }

  private Optional<Job> read() {
    return Optional.ofNullable(
        clients
            .reading(attempt.call())
            .batch()
            .v1()
            .jobs()
            .inNamespace(job.getMetadata().getNamespace())
            .withName(job.getMetadata().getName())
            .get());
  }

  private ScalableResource<Job> at() {
    return clients
        .changing(attempt.call())
        .batch()
        .v1()
        .jobs()
        .inNamespace(job.getMetadata().getNamespace())
        .resource(job);
  }

  /** How it ended; {@code reason} is empty if it succeeded. */
  record Ended(Job job, boolean madeNow, boolean succeeded, String reason, Optional<Pod> pod) {}

  /**
   * Waits for its end.
   *
   * @throws RunbookException {@code OUTCOME_UNKNOWN} when that cannot be seen
   */
  private Ended end(Begun begun) {
    Instant until = clock.instant().plus(within).plus(BEYOND);
    while (true) {
      Job now =
          read()
              .filter(
                  found -> found.getMetadata().getUid().equals(begun.job().getMetadata().getUid()))
              .orElseThrow(() -> unknown(Text.of("job.deleted", shown())));
      Optional<JobCondition> ended = condition(now);
      List<Pod> pods = Jobs.pods(clients.reading(attempt.call()), now);
      pods.stream()
          .map(pod -> Containers.whyNotStarted(pod, firstContainer()))
          .filter(why -> !why.isEmpty())
          .findFirst()
          .ifPresent(why -> notStarted = why);
      if (wouldRunAsRoot(now)) {
        StepJob asNobody = new StepJob(this);
        return replacedBy(asNobody, asNobody.begin());
      }
      if (ended.isPresent()) {
        boolean succeeded = ended.get().getType().equals("Complete");
        return new Ended(
            now,
            begun.now(),
            succeeded,
            succeeded ? "" : reason(ended.get(), pods),
            pods.stream().findFirst());
      }
      attempt.progress(
          attempt.lastProgress(),
          AnswerLimits.text(
              Text.join(
                  ": ",
                  shown(),
                  pods.isEmpty()
                      ? Text.of("job.without-pod")
                      : Containers.state(pods.getFirst()))));
      if (clock.instant().isAfter(until)) {
        throw unknown(Text.of("job.overdue", shown()));
      }
      waitABit();
    }
  }

  private String firstContainer() {
    return job.getSpec().getTemplate().getSpec().getContainers().getFirst().getName();
  }

  /** Only the kubelet knows the user of an image; one that has its own must keep it. */
  private boolean wouldRunAsRoot(Job found) {
    return Containers.refusedAsRoot(notStarted)
        && found.getSpec().getTemplate().getSpec().getSecurityContext().getRunAsUser() == null;
  }

  /** Removes this Job, which can never start, and waits for the other one. */
  private Ended replacedBy(StepJob other, Begun begun) {
    Optional<Job> refused = find();
    if (refused.isPresent()) {
      ObjectMeta named = refused.get().getMetadata();
      ObjectPlace place = new ObjectPlace("batch/v1", "Job", named.getNamespace(), named.getName());
      try {
        var _ =
            new OneObject(clients, attempt, place)
                .deleteAnyVersion(named.getUid(), "Background", Optional.empty());
      } catch (KubernetesClientException e) {
        // Under roles that do not allow it, the Job ends at its deadline.
        if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
          throw e;
        }
      }
    }
    return other.end(begun);
  }

  /**
   * If the wait is interrupted, the error says that the Job keeps running: only its deadline stops
   * it.
   */
  private void waitABit() {
    try {
      attempt.pause(BETWEEN_LOOKS);
    } catch (RunbookException e) {
      throw new RunbookException(e.error(), Text.of("job.goes-on", shown(), e.text()), e);
    }
  }

  private RunbookException unknown(Text what) {
    return new RunbookException(RunbookError.OUTCOME_UNKNOWN, what);
  }

  private static Optional<JobCondition> condition(Job job) {
    return job.getStatus() == null
        ? Optional.empty()
        : job.getStatus().getConditions().stream()
            .filter(one -> Set.of("Complete", "Failed").contains(one.getType()))
            .filter(one -> "True".equals(one.getStatus()))
            .findFirst();
  }

  /** The Job's own condition says only that its pod failed. */
  private String reason(JobCondition ended, List<Pod> pods) {
    boolean ran =
        pods.stream()
            .flatMap(pod -> Containers.ended(pod, firstContainer()).stream())
            .anyMatch(end -> end.getStartedAt() != null);
    String why =
        pods.stream()
            .map(pod -> Containers.whyEnded(pod, firstContainer()))
            .filter(said -> !said.isEmpty())
            .findFirst()
            .orElseGet(() -> reason(ended));
    return FlatFields.text(
        ran || notStarted.isEmpty() ? why : why + "; " + notStarted, FlatFields.TEXT);
  }

  private static String reason(JobCondition ended) {
    return FlatFields.text(
        FlatFields.text(ended.getReason(), 100) + ": " + FlatFields.message(ended.getMessage()),
        FlatFields.TEXT);
  }
}
