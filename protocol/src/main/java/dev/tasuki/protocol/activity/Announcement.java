package dev.tasuki.protocol.activity;

import dev.tasuki.attempt.RunReference;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.view.RunView;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks to bring the run's messages to users up to date.
 *
 * @param messages key of a message ({@code run}, {@code gate:PATH:REVISION}) → where it stands, as
 *     an earlier {@link Announced} said
 * @param at the run's own time, by which users are reminded; absent where the run began under a
 *     build that reminds nobody of what is held
 * @param paused since when the run has been seen to be paused; absent if it is not
 * @param complete whether {@code messages} has all that was ever posted, so that nothing has to be
 *     looked for; absent where the run does not know {@link Announced#later}
 * @param occasion what the run belongs to
 */
public record Announcement(
    RunView view,
    RunReference run,
    SortedMap<String, String> messages,
    Optional<Instant> at,
    Optional<Instant> paused,
    Optional<Boolean> complete,
    Optional<Occasion> occasion) {
  public Announcement {
    messages = Collections.unmodifiableSortedMap(new TreeMap<>(messages));
  }

  /** One that reminds of nothing. */
  public Announcement(RunView view, RunReference run, SortedMap<String, String> messages) {
    this(view, run, messages, Optional.empty(), Optional.empty());
  }

  /** One that is sent at once, and looks for what may have been posted before. */
  public Announcement(
      RunView view,
      RunReference run,
      SortedMap<String, String> messages,
      Optional<Instant> at,
      Optional<Instant> paused) {
    this(view, run, messages, at, paused, Optional.empty(), Optional.empty());
  }

  /** The same update, from a run that knows this of its messages. */
  public Announcement knowing(SortedMap<String, String> posted, boolean all) {
    return new Announcement(view, run, posted, at, paused, Optional.of(all), occasion);
  }

  /** The same update, from a run that belongs to this. */
  public Announcement on(Optional<Occasion> what) {
    return new Announcement(view, run, messages, at, paused, complete, what);
  }
}
