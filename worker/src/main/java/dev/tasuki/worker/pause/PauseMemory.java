package dev.tasuki.worker.pause;

import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.pause.PauseEntry;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pauses that a worker enforces. Any pause is honoured, whoever wrote it, because stopping is
 * safe. A pause that this worker has seen ends only when enough users have signed a resume, because
 * anybody with access to the Temporal namespace could replace the board.
 */
public final class PauseMemory {
  private static final Logger LOG = LoggerFactory.getLogger(PauseMemory.class);

  private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

  private final Verifier verifier;
  private final SortedMap<String, Pause> open = new TreeMap<>();

  /** The pauses that stay in force although the board no longer lists them. Each is logged once. */
  private final SortedSet<String> doubted = new TreeSet<>();

  public PauseMemory(Verifier verifier) {
    this.verifier = verifier;
  }

  /** What is paused as far as this worker is concerned. */
  synchronized List<Pause> believe(Switchboard board) {
    SortedMap<String, Pause> now = new TreeMap<>();
    board.paused().forEach(pause -> now.put(key(pause), pause));
    List<Pause> before = new ArrayList<>(open.values());
    open.clear();
    for (Pause pause : before) {
      if (!now.containsKey(key(pause)) && !resumed(board, pause)) {
        if (doubted.add(key(pause))) {
          LOG.error(
              "{}: {}, and the board says otherwise without the signatures that it takes; it stays"
                  + " paused here (docs/operate/security.md)",
              RunbookError.SIGNATURE_REFUSED.id(),
              pause.inWords());
        }
        now.put(key(pause), pause);
      }
      // An older pause in the place of this one would let an older order to resume count.
      now.computeIfPresent(key(pause), (_, is) -> is.since().isBefore(pause.since()) ? pause : is);
    }
    doubted.retainAll(now.keySet());
    open.putAll(now);
    return List.copyOf(now.values());
  }

  private static String key(Pause pause) {
    // A later failover's pause takes the place of an earlier one.
    return pause.failover().isPresent() ? "failover" : pause.scope().word() + " " + pause.name();
  }

  private boolean resumed(Switchboard board, Pause pause) {
    String name =
        pause
            .failover()
            .flatMap(seen -> board.failover().filter(latest -> latest.version() > seen))
            .map(Failover::name)
            .orElse(pause.name());
    Optional<PauseEntry> line = board.line(pause.scope(), name);
    SortedSet<String> people = new TreeSet<>();
    line.stream()
        .flatMap(l -> l.resumes().stream())
        .filter(resume -> believed(resume, pause, name))
        .forEach(resume -> people.add(resume.body().person().name()));
    return people.size() >= pause.resumers();
  }

  private boolean believed(Signed<SwitchRecord> resume, Pause pause, String name) {
    try {
      SwitchRecord order = verifier.verify(resume);
      return !order.paused()
          && order.scope() == pause.scope()
          && order.name().equals(name)
          && order.at().isAfter(lost(pause) ? pause.since().minus(CLOCK_SKEW) : pause.since());
    } catch (RunbookException e) {
      LOG.debug("{}: {}", e.error().id(), e.getMessage());
      return false;
    }
  }

  /**
   * Whether this is the automatic pause after a lost board or a failover. Its time comes from
   * Temporal's clock and a resume's from the starter's, so the comparison allows for skew.
   */
  private static boolean lost(Pause pause) {
    return pause.scope() == SwitchScope.EVERYTHING && pause.by().equals(Switchboard.LOST_BY);
  }
}
