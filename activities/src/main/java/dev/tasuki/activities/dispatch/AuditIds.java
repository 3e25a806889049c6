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
 * Collects the ids of one attempt's change requests, so that they can be found in the target's
 * audit log. A fence announces each request, and the client on the same thread takes an id for it.
 */
public final class AuditIds {
  /** Further requests are sent but not recorded, to keep the result small. */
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

  /** Attributes this thread's next change request to this attempt. */
  public void announce() {
    ANNOUNCED.set(this);
    count();
  }

  private synchronized void count() {
    announced++;
  }

  /** Records the response to a change request; {@code no} means that the target refused it. */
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
   * Records the response to the change request that this thread sent.
   *
   * @param id the target's id for the request; empty if it gave none
   * @param no whether the target refused the request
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

  /** Returns an id for the change request being sent; empty if no fence announced it. */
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

  /** Drops this thread's unused announcement, and stops tracking responses. */
  public void close() {
    if (ANNOUNCED.get() == this) {
      ANNOUNCED.remove();
    }
    sent().forEach(OWNERS::remove);
  }

  /** Returns the ids in the order in which their requests were sent. */
  public synchronized List<String> sent() {
    return List.copyOf(sent);
  }
}
