package dev.tasuki.testrunner.result;

import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What happened in one case, as its handlers and users saw it; safe for many threads. */
public final class CaseLog {
  private final List<Done> done = new ArrayList<>();
  private final List<String> asked = new ArrayList<>();
  private final List<Text> failures = new ArrayList<>();

  /** A call that succeeded; of what a person did, the inputs and the time are not known. */
  public record Done(
      String path, boolean change, SortedMap<String, Object> input, Optional<Instant> at) {
    public Done {
      input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
    }
  }

  public synchronized void did(
      String path, boolean change, SortedMap<String, Object> input, Optional<Instant> at) {
    done.add(new Done(path, change, input, at));
  }

  public synchronized void asked(String path) {
    asked.add(path);
  }

  /** Something that fails the case, whatever it expects. */
  public synchronized void failure(Text what) {
    if (!failures.contains(what)) {
      failures.add(what);
    }
  }

  public synchronized List<Done> done() {
    return List.copyOf(done);
  }

  public synchronized List<String> asked() {
    return List.copyOf(asked);
  }

  public synchronized List<Text> failures() {
    return List.copyOf(failures);
  }
}
