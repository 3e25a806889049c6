package dev.tasuki.activities.webhook;

import com.google.common.util.concurrent.Futures;
import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces a run by webhooks, and at the same time in Slack where there is one, so that neither
 * holds up the other. The run remembers what was posted among its messages.
 */
public record WebhookAnnouncer(
    ChatWebhooks webhooks,
    RunNotices notices,
    Optional<EngineActivity<Announcement, Announced>> slack) {
  private static final Logger LOG = LoggerFactory.getLogger(WebhookAnnouncer.class);
  private static final String KEY = "webhook:";
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final Duration AFTER_REFUSAL = Duration.ofMinutes(10);

  /** An ended run stops trying after this; an open one never does. */
  private static final Duration GIVEN_UP = Duration.ofHours(1);

  public Announced run(Announcement announcement) {
    List<Future<Announced>> posts = new ArrayList<>();
    List<Announced> answers = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      // Whoever is in a chat may be outside the group of a restricted run.
      if (announcement.occasion().flatMap(Occasion::restrictedTo).isEmpty()) {
        for (NamedSystem chat : webhooks.of(List.of(announcement.view().target()))) {
          posts.add(threads.submit(() -> post(chat, announcement)));
        }
      }
      slack.ifPresent(it -> answers.add(it.run(announcement)));
    }
    posts.forEach(post -> answers.add(Futures.getUnchecked(post)));
    SortedMap<String, String> messages = new TreeMap<>();
    answers.forEach(answer -> messages.putAll(answer.messages()));
    boolean complete = answers.stream().allMatch(Announced::complete);
    return new Announced(
        messages,
        answers.stream()
            .flatMap(answer -> answer.later().stream())
            .map(Announced.Later::after)
            .min(Comparator.naturalOrder())
            .map(after -> new Announced.Later(after, complete)));
  }

  /**
   * Notices that are no longer due are forgotten. The stored entry shows only that some were
   * posted.
   */
  private Announced post(NamedSystem chat, Announcement announcement) {
    String entry = KEY + chat.name();
    Optional<String> before = Optional.ofNullable(announcement.messages().get(entry));
    List<String> had = List.of(before.orElse("").split(" ", -1));
    List<String> has = new ArrayList<>();
    Optional<Announced.Later> later = Optional.empty();
    for (WebhookNotice notice : notices.of(announcement, before.isPresent())) {
      String mark = JournalEntry.shortDigest(notice.key());
      if (had.contains(mark)) {
        has.add(mark);
      } else if (later.isEmpty()) {
        later = failure(chat, notice).map(after -> new Announced.Later(after, true));
        if (later.isEmpty()) {
          has.add(mark);
        }
      }
    }
    SortedMap<String, String> messages = new TreeMap<>();
    if (before.isPresent() || !has.isEmpty()) {
      messages.put(entry, String.join(" ", has));
    }
    boolean givenUp =
        announcement
            .view()
            .progress()
            .ended()
            .filter(end -> end.plus(GIVEN_UP).isBefore(Instant.now()))
            .isPresent();
    return new Announced(
        messages, later.filter(_ -> !givenUp && announcement.complete().isPresent()));
  }

  /** When to try again; empty if it is posted. */
  private Optional<Duration> failure(NamedSystem chat, WebhookNotice notice) {
    try {
      webhooks.post(chat, notice);
      return Optional.empty();
    } catch (RunbookException e) {
      LOG.warn("a notice of a run is not posted yet: {}", e.getMessage());
      return Optional.of(e.error().category().passing() ? SOON : AFTER_REFUSAL);
    }
  }
}
