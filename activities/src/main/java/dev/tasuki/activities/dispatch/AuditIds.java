package dev.tasuki.activities.dispatch;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * The ids of one attempt's change requests, which the target writes into its own audit log: by them
 * the two can be laid beside each other.
 *
 * <p>A fence announces a request, and whatever sends it from the same thread takes an id for it.
 */
public final class AuditIds {
  /** More are sent, and not noted: an answer stays small. */
  public static final int MOST = 500;

  private static final ThreadLocal<@Nullable AuditIds> ANNOUNCED = new ThreadLocal<>();

  /**
   * The owner of each request id, kept until the attempt ends, because responses arrive on other
   * threads.
   */
  private static final ConcurrentMap<String, AuditIds> OWNERS = new ConcurrentHashMap<>();

  private final List<String> sent = new ArrayList<>();
  private final Set<String> refused = new HashSet<>();
  private int announced;

  /** The next change request of this thread is this attempt's. */
  public void announce() {
    ANNOUNCED.set(this);
    count();
  }

  private synchronized void count() {
    announced++;
  }

  /**
   * The target has answered a change request.
   *
   * @param no whether it says that it did not do it
   */
  public static void answered(String id, boolean no) {
    AuditIds owner = OWNERS.get(id);
    if (owner != null) {
      owner.note(id, no);
    }
  }

  /** The target refused the change that this thread sent without an id. */
  public static void refused() {
    AuditIds announcer = ANNOUNCED.get();
    if (announcer != null) {
      ANNOUNCED.remove();
      announcer.note(UUID.randomUUID().toString(), true);
    }
  }

  /**
   * The target answered the change that this thread sent.
   *
   * @param id that the target gave the request; empty if it gave none
   * @param no whether it says that it did not do it
   */
  public static void named(String id, boolean no) {
    AuditIds announcer = ANNOUNCED.get();
    if (announcer != null && !id.isEmpty()) {
      announcer.add(id);
    }
    if (no) {
      refused();
    }
    ANNOUNCED.remove();
  }

  private synchronized void add(String id) {
    if (sent.size() < MOST) {
      sent.add(id);
    }
  }

  private synchronized void note(String id, boolean no) {
    if (no) {
      refused.add(id);
    } else {
      refused.remove(id);
    }
  }

  /** Whether the target refused every change that was announced. */
  public synchronized boolean allRefused() {
    return refused.size() == announced;
  }

  /** An id for a change request that goes out now; empty where nothing announced it. */
  public static Optional<String> take() {
    AuditIds announced = ANNOUNCED.get();
    if (announced == null) {
      return Optional.empty();
    }
    ANNOUNCED.remove();
    return Optional.of(announced.next());
  }

  private synchronized String next() {
    String id = UUID.randomUUID().toString();
    if (sent.size() < MOST) {
      sent.add(id);
      OWNERS.put(id, this);
    }
    return id;
  }

  /** What this thread announced and did not send, it does not send any more. */
  public void close() {
    if (ANNOUNCED.get() == this) {
      ANNOUNCED.remove();
    }
    sent().forEach(OWNERS::remove);
  }

  /** In the order in which they were sent. */
  public synchronized List<String> sent() {
    return List.copyOf(sent);
  }
}
