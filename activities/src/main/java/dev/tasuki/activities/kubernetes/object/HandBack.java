package dev.tasuki.activities.kubernetes.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns ownership of changed fields to Helm, with a second request that changes no value.
 *
 * <p>The change erases Helm's ownership, so this is recorded before the first request and passed to
 * retries in heartbeats. So is the advice for releases that Helm merges regardless of ownership.
 */
final class HandBack {
  private static final Logger LOG = LoggerFactory.getLogger(HandBack.class);
  private static final String NOTE = "helmOwned";

  /** A heartbeat stays small. Fields beyond these are released instead of given back. */
  private static final int MOST_NOTED = 2_000;

  private static final Set<Integer> REFUSALS = Set.of(400, 403, 404, 409, 422);

  private final KubernetesClients clients;
  private final Attempt attempt;
  private final Supplier<ChangedFields> changes;
  private final Function<GenericKubernetesResource, List<Text>> advising;
  private final Set<String> helmOwned;
  private List<Text> advice;
  private boolean noted;

  HandBack(
      KubernetesClients clients,
      Attempt attempt,
      Supplier<ChangedFields> changes,
      Function<GenericKubernetesResource, List<Text>> advising) {
    this.clients = clients;
    this.attempt = attempt;
    this.changes = changes;
    this.advising = advising;
    this.advice = attempt.advice();
    this.helmOwned = new TreeSet<>(Tree.texts(attempt.lastProgress(), NOTE));
  }

  /**
   * Acts, and hands back what has changed, also if the action then fails.
   *
   * @param atVersion gives the outcome the resource version that the second request has left
   */
  <T> T around(Function<Attempt, T> action, BiFunction<T, String, T> atVersion) {
    T outcome;
    try {
      outcome = action.apply(new Noting());
    } catch (RuntimeException failure) {
      afterFailure(failure);
      throw failure;
    }
    // An object that was seen before the change and is not Helm's needs no second read.
    if (noted && helmOwned.isEmpty()) {
      return outcome;
    }
    return handBack()
        .map(after -> atVersion.apply(outcome, after.getMetadata().getResourceVersion()))
        .orElse(outcome);
  }

  private void afterFailure(RuntimeException failure) {
    if (helmOwned.isEmpty()) {
      return;
    }
    try {
      var _ = handBack();
    } catch (RuntimeException second) {
      failure.addSuppressed(second);
    }
  }

  /** A refusal does not fail the step, whose change has been made. Any other failure repeats it. */
  private Optional<GenericKubernetesResource> handBack() {
    ChangedFields changed = changes.get();
    if (changed.pointers().isEmpty()) {
      return Optional.empty();
    }
    OneObject object = new OneObject(clients, attempt, changed.place());
    try {
      return Conflicts.readAgain(
          attempt, () -> object.find().flatMap(found -> send(object, found, changed.rollback())));
    } catch (KubernetesClientException e) {
      if (!REFUSALS.contains(e.getCode())) {
        throw e;
      }
      Text line = Text.of("helm.not-handed-back", changed.place().shown(), e.getCode());
      LOG.warn("{}: {}", attempt.call().run().workflowId(), line);
      Map<String, Object> progress = new TreeMap<>(attempt.lastProgress());
      attempt.progress(progress, line);
      return Optional.empty();
    }
  }

  private Optional<GenericKubernetesResource> send(
      OneObject object, GenericKubernetesResource found, boolean rollback) {
    Optional<HelmFields> helm = HelmFields.of(found);
    Optional<List<JsonNode>> entries =
        helm.flatMap(fields -> fields.handedBack(helmOwned, rollback));
    if (entries.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Object> metadata = new TreeMap<>(Map.of("managedFields", entries.get()));
    Set<String> applied = helm.orElseThrow().appliedByTasuki(helmOwned);
    if (!applied.isEmpty()) {
      String mark = new HandedBackMark(found, helm.orElseThrow(), attempt).with(applied);
      metadata.put("annotations", Map.of(HandedBackMark.ANNOTATION, mark));
    }
    return Optional.of(object.merge(found, Map.of("metadata", metadata), ""));
  }

  /** The attempt as the handler sees it, which adds the note to whatever the handler notes. */
  private final class Noting implements Attempt {
    @Override
    public void fence() {
      if (!noted) {
        note();
      }
      attempt.fence();
    }

    private void note() {
      new OneObject(clients, attempt, changes.get().place()).find().ifPresent(this::note);
      noted = true;
      if (!helmOwned.isEmpty() || !advice.isEmpty()) {
        progress(attempt.lastProgress());
      }
    }

    private void note(GenericKubernetesResource found) {
      HelmFields.of(found).ifPresent(fields -> helmOwned.addAll(fields.digests()));
      List<Text> due = advising.apply(found);
      // If a lost attempt has made the change, only that one could see the difference.
      if (!due.isEmpty()) {
        advice = due;
      }
    }

    @Override
    public void progress(Map<String, Object> progress) {
      Map<String, Object> all = new TreeMap<>(progress);
      if (!helmOwned.isEmpty()) {
        all.put(NOTE, helmOwned.stream().limit(MOST_NOTED).toList());
      }
      if (!advice.isEmpty()) {
        all.put(ADVICE, advice);
      }
      attempt.progress(all);
    }

    @Override
    public Map<String, Object> lastProgress() {
      return attempt.lastProgress();
    }

    @Override
    public ActionCall call() {
      return attempt.call();
    }

    @Override
    public Duration timeLeft() {
      return attempt.timeLeft();
    }

    @Override
    public int readAttempt() {
      return attempt.readAttempt();
    }

    @Override
    public Proven proven() {
      return attempt.proven();
    }

    @Override
    public void pause(Duration duration) {
      attempt.pause(duration);
    }
  }
}
