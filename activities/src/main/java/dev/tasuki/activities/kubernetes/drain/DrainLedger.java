package dev.tasuki.activities.kubernetes.drain;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.catalogue.kubernetes.node.DrainNode.Evicted;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records evictions in each heartbeat, so that a retry can report which pods a lost attempt
 * evicted. It is never used to decide what remains to be evicted.
 */
final class DrainLedger {
  private static final String NAMED = "evicted";
  private static final int NAMED_MOST = 300;

  private final Attempt attempt;
  private final List<Evicted> evicted = new ArrayList<>();

  /** The {@code namespace/pod/uid} of each pod that a lost attempt recorded. */
  private final Set<String> before = new TreeSet<>();

  /**
   * The {@code namespace/pod/uid} of each pod that this attempt tried to evict. The last request
   * may have failed.
   */
  private final Set<String> asked = new TreeSet<>();

  private int meant;

  DrainLedger(Attempt attempt) {
    this.attempt = attempt;
    Object named = attempt.call().hint().map(hint -> hint.get(NAMED)).orElse(null);
    if (named instanceof Collection<?> keys) {
      keys.stream().limit(NAMED_MOST).forEach(key -> before.add(String.valueOf(key)));
    }
  }

  /**
   * Counts what a lost attempt evicted, and is gone or no longer waited for by now.
   *
   * @param there everything on the node
   * @param toEvict those of them that are meant
   */
  void begin(List<Pod> there, List<Pod> toEvict) {
    Set<String> present =
        Stream.concat(there.stream().filter(pod -> !PodFields.terminating(pod)), toEvict.stream())
            .map(DrainLedger::key)
            .collect(Collectors.toSet());
    for (String key : before) {
      String[] parts = key.split("/", -1);
      if (!present.contains(key) && parts.length == 3) {
        evicted.add(new Evicted(parts[0], parts[1], parts[2], true));
      }
    }
    meant = toEvict.size() + evicted.size();
  }

  /** Whether a lost attempt named it. */
  boolean namedBefore(Pod pod) {
    // Named and still not terminating: its eviction did not happen.
    return before.contains(key(pod)) && PodFields.terminating(pod);
  }

  /** Notes, before it is sent, which eviction comes next. */
  void trying(DrainedPod drained, Collection<DrainedPod> open) {
    asked.add(key(drained.pod()));
    note(open);
  }

  /** Strikes out what was asked for in vain. */
  void tried(DrainedPod drained) {
    if (!drained.ours()) {
      asked.remove(key(drained.pod()));
    }
  }

  /** The pod is gone or no longer waited for. Only what this step evicted is reported. */
  void gone(DrainedPod drained) {
    if (drained.ours()) {
      Pod pod = drained.pod();
      evicted.add(
          new Evicted(
              pod.getMetadata().getNamespace(),
              pod.getMetadata().getName(),
              pod.getMetadata().getUid(),
              drained.earlier()));
    }
  }

  /** Tells users how far it is, and the next attempt what this one did. */
  void note(Collection<DrainedPod> open) {
    Map<String, Object> progress = new TreeMap<>();
    Set<String> named = new TreeSet<>(before);
    named.addAll(asked);
    progress.put(NAMED, named.stream().limit(NAMED_MOST).toList());
    attempt.progress(progress, line(open));
  }

  List<Evicted> evicted() {
    return evicted.stream()
        .sorted(
            Comparator.comparing(Evicted::namespace)
                .thenComparing(Evicted::pod)
                .thenComparing(Evicted::uid))
        .toList();
  }

  private Text line(Collection<DrainedPod> open) {
    Text count = Text.of("drain.progress", meant - open.size(), meant);
    List<Text> waiting =
        open.stream()
            .filter(drained -> !drained.budget().isEmpty())
            .map(drained ->
                Text.of(
                    "drain.waits-for-budget",
                    PodFields.nameOf(drained.pod()),
                    drained.budget(),
                    AnswerLimits.text(drained.reason())))
            .toList();
    return waiting.isEmpty() ? count : count.then(Text.sentences(ShortList.ofTexts(waiting, 3)));
  }

  private static String key(Pod pod) {
    return PodFields.nameOf(pod) + "/" + pod.getMetadata().getUid();
  }
}
