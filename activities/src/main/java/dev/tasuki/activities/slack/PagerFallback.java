package dev.tasuki.activities.slack;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.slack.run.DrillMark;
import dev.tasuki.slack.run.MessageContext;
import dev.tasuki.slack.run.Wait;
import dev.tasuki.slack.run.WaitKey;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pages those whom a run has needed for a while and could not call in Slack. Thread-safe. */
final class PagerFallback {
  private static final Logger LOG = LoggerFactory.getLogger(PagerFallback.class);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final MessageContext around;
  private final InstantSource clock;
  private final Cache<List<String>, Boolean> settled =
      CacheBuilder.newBuilder().maximumSize(10_000).build();

  PagerFallback(MessageContext around, InstantSource clock) {
    this.around = around;
    this.clock = clock;
  }

  private record Need(String key, Instant since, List<String> groups) {}

  void call(Announcement announcement, Locale language) {
    RunView view = announcement.view();
    for (Need need : unposted(announcement)) {
      String key = announcement.run().firstRunId() + ":untold:" + need.key();
      if (need.since().plus(PATIENCE).isBefore(clock.instant())) {
        String summary =
            DrillMark.on(
                Text.of("chat.wait.untold", view.title(), view.target().name(), view.id())
                    .in(language),
                announcement.occasion(),
                language);
        page(
            restricted(
                new PageRequest(announcement.run(), key, need.groups(), Text.literal(summary)),
                announcement));
      }
    }
  }

  /** A group whose pager has failed is paged again with the next announcement. */
  private void page(PageRequest page) {
    List<String> left =
        page.groups().stream()
            .filter(group -> settled.getIfPresent(List.of(page.key(), group)) == null)
            .toList();
    if (left.isEmpty()) {
      return;
    }
    try {
      Paged paged =
          around.pager().apply(new PageRequest(page.run(), page.key(), left, page.summaryText()));
      Stream.concat(paged.groups().stream(), paged.without().stream())
          .forEach(group -> settled.put(List.of(page.key(), group), true));
      paged.failed().forEach(failed -> warn(page, failed.sentence().english()));
    } catch (RunbookException e) {
      warn(page, String.valueOf(e.getMessage()));
    }
  }

  private static void warn(PageRequest page, String why) {
    LOG.warn(
        "not every group could be paged for {} either; it is tried again: {}",
        page.run().workflowId(),
        why);
  }

  /** A page names its run, so that of a restricted one goes to its own group instead. */
  static PageRequest restricted(PageRequest page, Announcement announcement) {
    return announcement
        .occasion()
        .flatMap(Occasion::restrictedTo)
        .map(group -> new PageRequest(page.run(), page.key(), List.of(group), page.summaryText()))
        .orElse(page);
  }

  private static List<Need> unposted(Announcement announcement) {
    RunView view = announcement.view();
    List<Need> needs = new ArrayList<>();
    for (OpenApproval request : view.open().approvals()) {
      String key = ApprovalRequestKey.of(request).text();
      if (!announcement.messages().containsKey(key)) {
        needs.add(new Need(key, request.asked(), request.awaited()));
      }
    }
    // A paused run needs no page: the user who paused it already knows.
    for (Wait wait : Wait.of(view, Optional.empty())) {
      List<String> groups =
          wait instanceof Wait.Answer(var form) ? form.who() : List.of(view.target().owner());
      if (WaitKey.last(wait.key(), announcement.messages()).isEmpty()) {
        wait.since().ifPresent(since -> needs.add(new Need(wait.key(), since, groups)));
      }
    }
    return needs;
  }
}
