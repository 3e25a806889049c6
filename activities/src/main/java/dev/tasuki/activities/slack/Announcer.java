package dev.tasuki.activities.slack;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.slack.run.MessageContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one message per run up to date, and in its thread one for each approval request and for
 * whatever else users have to do. Where a channel takes no messages the next one gets them, and
 * where Slack takes none the responders who are needed are paged.
 *
 * <p>May be repeated after any failure. Slack keeps no lock, so that two announcements of one run
 * at the same time are the interpreter's to avoid.
 */
public final class Announcer implements EngineActivity<Announcement, Announced> {
  private static final Logger LOG = LoggerFactory.getLogger(Announcer.class);

  /** A slow Slack takes no more of a worker's slots than this. */
  private static final int MOST_AT_ONCE = 16;

  private static final Duration WHEN_BUSY = Duration.ofSeconds(5);
  private static final Duration AVOIDED = Duration.ofMinutes(1);

  private final SlackApi slack;
  private final Settings settings;
  private final MessageContext around;
  private final IncidentRouting incidents;
  private final SlackTurns turns;
  private final PagerFallback pager;
  private final Semaphore slots = new Semaphore(MOST_AT_ONCE);
  private final Map<String, Instant> avoided = new ConcurrentHashMap<>();

  /**
   * Where and how runs are announced.
   *
   * @param channels ids for a run, in the order in which they are tried; at least one
   * @param language of a channel
   * @param firstAttempt whether nothing can have been posted that the run has not heard of
   * @param store has the output of steps; absent where none is configured
   */
  public record Settings(
      Function<RunView, List<String>> channels,
      Function<String, Locale> language,
      Predicate<Announcement> firstAttempt,
      Optional<SharedStore> store,
      InstantSource clock) {}

  public Announcer(
      SlackApi slack, Settings settings, MessageContext around, IncidentRouting incidents) {
    this.incidents = incidents;
    this.slack = slack;
    this.settings = settings;
    this.around = around;
    this.turns = new SlackTurns(settings.clock());
    this.pager = new PagerFallback(around, settings.clock());
  }

  @Override
  public String name() {
    return ActivityNames.ANNOUNCE;
  }

  @Override
  public Class<Announcement> input() {
    return Announcement.class;
  }

  @Override
  public Announced run(Announcement announcement) {
    boolean complete =
        announcement.complete().orElse(false) && settings.firstAttempt().test(announcement);
    if (announcement.complete().isEmpty()) {
      return announce(announcement, complete);
    }
    if (!slots.tryAcquire()) {
      return new Announced(
          announcement.messages(), Optional.of(new Announced.Later(WHEN_BUSY, complete)));
    }
    try {
      return announce(announcement, complete);
    } finally {
      slots.release();
    }
  }

  private Announced announce(Announcement announcement, boolean complete) {
    Iterator<String> channels = channels(announcement).iterator();
    if (!channels.hasNext()) {
      return new Announced(announcement.messages());
    }
    MessageContext ofRun =
        new MessageContext(
            incidents
                .askedCommander(announcement)
                .map(around.mentions()::commandedBy)
                .orElse(around.mentions()),
            around.pages(),
            page -> around.pager().apply(PagerFallback.restricted(page, announcement)));
    while (true) {
      String channel = channels.next();
      Locale language = settings.language().apply(channel);
      try {
        return new RunThread(
                announcement,
                new PostedMessages(slack, turns, announcement, channel, complete, language),
                language,
                ofRun,
                settings.store())
            .send();
      } catch (SlackFailure e) {
        if (!e.channelUnusable() || !channels.hasNext()) {
          pager.call(announcement, language);
          throw e;
        }
        LOG.warn("channel {} takes no messages ({}); the next one gets them", channel, e.word());
        avoided.put(channel, settings.clock().instant().plus(AVOIDED));
      }
    }
  }

  /** A run stays in the channel of its message; one that has just refused is tried last. */
  private List<String> channels(Announcement announcement) {
    Instant now = settings.clock().instant();
    Optional<String> current =
        Posted.parse(announcement.messages().getOrDefault(RunThread.RUN, "")).map(Posted::channel);
    return Stream.concat(
            current.stream(),
            incidents
                .channels(
                    announcement.run(),
                    announcement.occasion(),
                    settings.channels().apply(announcement.view()))
                .stream())
        .distinct()
        .sorted(Comparator.comparing(channel -> avoided.getOrDefault(channel, now).isAfter(now)))
        .toList();
  }
}
