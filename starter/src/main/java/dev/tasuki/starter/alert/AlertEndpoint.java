package dev.tasuki.starter.alert;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.starter.alert.heartbeat.AlertHeartbeats;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.sender.Integrations;
import dev.tasuki.starter.alert.source.AlertBatch;
import dev.tasuki.starter.alert.source.AlertSource;
import dev.tasuki.starter.alert.source.AlertSources;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.text.BodyLimit;
import dev.tasuki.values.error.ErrorCategory;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Where posts of alerts come in: authenticated, bounded, and answered before the sender gives up.
 */
public final class AlertEndpoint {
  /** The maximum total size of the requests in progress. */
  private static final int ROOM_BYTES = 24 * 1024 * 1024;

  /** The overhead counted for each request, in addition to its body. */
  private static final int POST_BYTES = 8 * 1024;

  private final AlertSources sources;
  private final PostsAtWork atWork = new PostsAtWork(ROOM_BYTES);

  /** Signed posts that were taken. At another starter a replay joins the run of the original. */
  private final Cache<String, Boolean> taken =
      CacheBuilder.newBuilder().maximumSize(20_000).expireAfterWrite(Duration.ofHours(50)).build();

  private final Integrations integrations;
  private final Alerts alerts;
  private final AlertHeartbeats heartbeats;
  private final Function<String, AlertOutcomes> outcomesOf;
  private final Audit audit;

  AlertEndpoint(
      AlertSources sources,
      Integrations integrations,
      Alerts alerts,
      AlertHeartbeats heartbeats,
      Function<String, AlertOutcomes> outcomesOf,
      Audit audit) {
    this.sources = sources;
    this.integrations = integrations;
    this.alerts = alerts;
    this.heartbeats = heartbeats;
    this.outcomesOf = outcomesOf;
    this.audit = audit;
  }

  /** As {@link Integrations#admit}. */
  public Integration admit(String name, Map<String, String> headers, String peer) {
    try {
      return integrations.admit(name, headers);
    } catch (RunbookException e) {
      throw recorded(name, peer, e);
    }
  }

  /**
   * Takes a post of an integration that was admitted.
   *
   * @throws RunbookException {@code UNAUTHENTICATED}, {@code BODY_TOO_LARGE}, {@code USAGE_WRONG};
   *     or one of the category {@code UNREACHABLE} when the sender has to repeat it: what was
   *     started already is joined then
   */
  public AlertAnswer take(AlertDelivery post, String peer) {
    AlertSource source = sources.named(post.integration().source());
    try {
      if (!source.takesLargePosts()) {
        BodyLimit.checkSize(post.body().size());
      }
      Optional<String> signed = integrations.checkHmac(post);
      return atWork.within(
          source.answerWithin(), POST_BYTES + post.body().size(), () -> work(source, post, signed));
    } catch (RunbookException e) {
      throw recorded(post.integration().name(), peer, e);
    }
  }

  private AlertAnswer work(AlertSource source, AlertDelivery post, Optional<String> signed) {
    String name = post.integration().name();
    AlertOutcomes outcomes = outcomesOf.apply(name);
    Optional<String> key = source.authenticate(post).or(() -> signed).map(id -> name + " " + id);
    if (key.map(taken::getIfPresent).isPresent()) {
      outcomes.unnamed("replayed", 1, Text.EMPTY);
      return outcomes.answer();
    }
    AlertBatch batch = source.read(post);
    source.acknowledge(post);
    batch.unreadable().forEach(why -> outcomes.unread(AlertCounts.UNREADABLE, 1, why));
    if (batch.leftOut() > 0) {
      outcomes.unread("left-out", batch.leftOut(), Text.of("alerts.left-out", batch.leftOut()));
    }
    alerts.take(
        post.integration(),
        batch.alerts().stream().filter(alert -> !heartbeats.isHeartbeat(name, alert)).toList(),
        outcomes);
    heartbeats.take(name, batch.alerts());
    key.ifPresent(id -> taken.put(id, true));
    return outcomes.answer();
  }

  private RunbookException recorded(String integration, String peer, RunbookException e) {
    String outcome =
        e.error() == RunbookError.UNAUTHENTICATED
            ? AlertCounts.UNAUTHENTICATED
            : AlertCounts.UNREADABLE;
    if (e.error().category() == ErrorCategory.UNREACHABLE
        || e.error().category() == ErrorCategory.INTERNAL) {
      outcome = AlertCounts.DEFERRED;
    } else {
      audit.refused(
          e.error() == RunbookError.UNAUTHENTICATED ? "access" : "alert",
          "peer:" + peer,
          "/alerts/" + integration,
          e);
    }
    outcomesOf.apply(integration).unnamed(outcome, 1, CauseText.message(e));
    return e;
  }
}
