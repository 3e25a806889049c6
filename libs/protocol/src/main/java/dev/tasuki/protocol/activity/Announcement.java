package dev.tasuki.protocol.activity;

import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.RunView;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A request to update a run's chat messages.
 *
 * @param messages message key ({@code run}, {@code gate:PATH:REVISION}) → its location, from an
 *     earlier {@link Announced}
 * @param at the workflow time, used for reminders; absent if the run started on a build without
 *     reminders of held steps
 * @param paused when the run was first seen to be paused; absent if it is not paused
 * @param complete whether {@code messages} lists every posted message, so that none must be
 *     searched for; absent if the run does not support {@link Announced#later}
 * @param occasion the run's context, such as its incident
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

  /** The same update with another view of the run. */
  public Announcement showing(RunView other) {
    return new Announcement(other, run, messages, at, paused, complete, occasion);
  }
}
