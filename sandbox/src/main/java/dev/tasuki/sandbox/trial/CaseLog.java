package dev.tasuki.sandbox.trial;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What happened in one case, as its hands and people saw it; safe for many threads. */
final class CaseLog {
  private final List<Done> done = new ArrayList<>();
  private final List<String> asked = new ArrayList<>();
  private final List<String> troubles = new ArrayList<>();
  private boolean still;

  /** A call that succeeded; of what a person did, the inputs are not known. */
  record Done(String path, boolean change, SortedMap<String, Object> input) {
    Done {
      input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
    }
  }

  synchronized void did(String path, boolean change, SortedMap<String, Object> input) {
    done.add(new Done(path, change, input));
  }

  synchronized void asked(String path) {
    asked.add(path);
  }

  /** The server broke the run: nothing here says anything of the runbook. */
  synchronized void standsStill() {
    still = true;
  }

  synchronized boolean stoodStill() {
    return still;
  }

  /** Something that fails the case, whatever it expects. */
  synchronized void trouble(String what) {
    if (!troubles.contains(what)) {
      troubles.add(what);
    }
  }

  synchronized List<Done> done() {
    return List.copyOf(done);
  }

  synchronized List<String> asked() {
    return List.copyOf(asked);
  }

  synchronized List<String> troubles() {
    return List.copyOf(troubles);
  }
}
