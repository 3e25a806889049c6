package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.object.Conflicts;
import dev.tasuki.activities.kubernetes.object.Reverts;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.workload.Restart;
import dev.tasuki.diagnosis.change.Revision;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds a rollout back until one fresh pod has stayed Ready for a while.
 *
 * <p>The patch that changes the template also raises {@code minReadySeconds} and lowers {@code
 * maxUnavailable}, so Kubernetes itself keeps the serving pods, even if the worker dies. The
 * earlier settings are in an annotation until they are restored.
 */
final class RolloutTrial {
  /** How long a fresh pod may take to become Ready, where no input says it. */
  private static final Duration START = Duration.ofMinutes(10);

  /** So that the handler decides before the controller does. */
  private static final long MARGIN_SECONDS = 15;

  private static final Pattern EARLIER =
      Pattern.compile(
          "minReadySeconds=([0-9]{1,9})"
              + "(?: progressDeadlineSeconds=([0-9]{1,10}) maxUnavailable=([0-9]{1,9}%?))?");

  private RolloutTrial() {}

  /** Whether the workload still has canary test settings, from this step or an interrupted one. */
  static boolean pending(GenericKubernetesResource workload) {
    return EARLIER.matcher(Metadata.annotation(workload, Restart.BEFORE_TRIAL)).matches();
  }

  /** Whether a new template would replace serving pods, and gradually. */
  static boolean possible(WorkloadPods pods, Duration trial, Instant now) {
    int serving = pods.serving(now).size();
    // A StatefulSet with a failing pod starts no fresh one.
    boolean blocked =
        pods.workload().getKind().equals("StatefulSet") && serving < pods.live().size();
    return trial.isPositive()
        && serving > 0
        && !blocked
        && Workloads.strategy(pods.workload()).equals("RollingUpdate");
  }

  /**
   * Adds the rollout settings for a canary test to the patch.
   *
   * @param spare whether a Deployment that can surge must keep all its serving pods
   */
  static Map<String, Object> begin(
      Map<String, Object> patch, WorkloadPods pods, Duration trial, boolean spare, Instant now) {
    GenericKubernetesResource read = pods.workload();
    long minReady = Tree.number(read, "spec", "minReadySeconds");
    long held = Math.max(minReady, trial.toSeconds() + MARGIN_SECONDS);
    Map<String, Object> all = with(patch, held, "spec", "minReadySeconds");
    String earlier = "minReadySeconds=" + minReady;
    if (read.getKind().equals("Deployment")) {
      long deadline = Tree.number(read, "spec", "progressDeadlineSeconds");
      earlier +=
          " progressDeadlineSeconds=%d maxUnavailable=%s"
              .formatted(
                  deadline, Tree.text(read, "spec", "strategy", "rollingUpdate", "maxUnavailable"));
      // The API server wants the deadline to be the longer one.
      all = with(all, Math.max(deadline, 2 * held), "spec", "progressDeadlineSeconds");
      if (spare && Workloads.surges(read)) {
        long failing = Math.max(0, Workloads.wanted(read) - pods.serving(now).size());
        all = unavailable(all, Math.min(failing, Workloads.unavailable(read)));
      }
    }
    return pending(read)
        ? all
        : with(all, earlier, "metadata", "annotations", Restart.BEFORE_TRIAL);
  }

  /** Extends the patch to restore the original rollout settings if a canary test is pending. */
  static Map<String, Object> end(Map<String, Object> patch, GenericKubernetesResource read) {
    Matcher earlier = EARLIER.matcher(Metadata.annotation(read, Restart.BEFORE_TRIAL));
    if (!earlier.matches()) {
      return patch;
    }
    Map<String, Object> all = with(patch, null, "metadata", "annotations", Restart.BEFORE_TRIAL);
    long minReady = Long.parseLong(earlier.group(1));
    all = with(all, minReady == 0 ? null : minReady, "spec", "minReadySeconds");
    if (earlier.group(2) == null || !Workloads.strategy(read).equals("RollingUpdate")) {
      return all;
    }
    all = with(all, Long.parseLong(earlier.group(2)), "spec", "progressDeadlineSeconds");
    String most = earlier.group(3);
    return unavailable(all, most.endsWith("%") ? most : Long.valueOf(most));
  }

  /** Why no pod of the present template has stayed Ready; empty once one has. */
  static Optional<Text> failure(FreshPods fresh, Duration trial, Duration within) {
    try {
      return fresh.failure(
          new FreshPods.Awaited(
              pods -> pods.current().stream().filter(pod -> !PodFields.finished(pod)).toList(),
              trial,
              _ -> true,
              within));
    } catch (RunbookException e) {
      throw new RunbookException(
          e.error(), Text.of("trial.interrupted", e.text(), Restart.BEFORE_TRIAL), e);
    }
  }

  /** Applies the patch and ends any pending canary test. */
  static void finish(FreshPods fresh, Map<String, Object> patch) {
    var _ =
        Conflicts.readAgain(
            fresh.attempt(),
            () -> {
              GenericKubernetesResource read = fresh.workload().get();
              Map<String, Object> all = end(patch, read);
              return all.isEmpty() ? read : fresh.workload().merge(read, all, "");
            });
  }

  /**
   * Lets the rollout go on once a fresh pod has stayed Ready.
   *
   * @throws RunbookException {@code ROLLOUT_STOPPED} if none does; the rollout stays held back
   */
  static void judge(FreshPods fresh, Duration trial, String shown) {
    if (!trial.isPositive() || !pending(fresh.workload().get())) {
      return;
    }
    Optional<Text> failure = failure(fresh, trial, START);
    Optional<Text> reverted =
        Reverts.ofThisRun(fresh.workload().get(), fresh.attempt(), fresh.client());
    if (reverted.isPresent()) {
      finish(fresh, Map.of());
      throw new RunbookException(
          RunbookError.ROLLOUT_STOPPED, Text.join(": ", shown, reverted.get()));
    }
    if (failure.isPresent()) {
      Revision present = fresh.read().present();
      Text why = fresh.explained(failure.get(), pod -> !WorkloadPods.isOf(pod, present));
      throw new RunbookException(
          RunbookError.ROLLOUT_STOPPED, Text.of("trial.failed", shown, why, Restart.BEFORE_TRIAL));
    }
    finish(fresh, Map.of());
  }

  private static Map<String, Object> unavailable(Map<String, Object> patch, Object most) {
    return with(patch, most, "spec", "strategy", "rollingUpdate", "maxUnavailable");
  }

  /** A merge patch with one more field; null removes that field. */
  static Map<String, Object> with(Map<?, ?> patch, @Nullable Object value, String... path) {
    return with(patch, value, List.of(path));
  }

  @SuppressWarnings("NullAway") // A merge patch has null values, which its type does not tell.
  private static Map<String, Object> with(
      Map<?, ?> patch, @Nullable Object value, List<String> path) {
    SortedMap<String, Object> copy = new TreeMap<>();
    patch.forEach((key, kept) -> copy.put(String.valueOf(key), kept));
    Map<?, ?> inner = copy.get(path.getFirst()) instanceof Map<?, ?> there ? there : Map.of();
    copy.put(
        path.getFirst(),
        path.size() == 1 ? value : with(inner, value, path.subList(1, path.size())));
    return copy;
  }
}
