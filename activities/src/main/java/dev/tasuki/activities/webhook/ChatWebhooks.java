package dev.tasuki.activities.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.activities.outbound.OutboundHttp;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;

/**
 * Posts notices to the webhooks of {@code systems}. A webhook cannot be asked what it has, so a
 * notice whose answer was lost is posted twice rather than never. Thread-safe.
 */
public final class ChatWebhooks {
  private static final Duration ANSWER = Duration.ofSeconds(5);

  private final Systems systems;
  private final Supplier<OutboundHttp> http;

  /**
   * What this process has posted. A retry on another worker cannot know that, since a failed
   * activity reports no result.
   */
  private final Cache<List<String>, Boolean> posted =
      CacheBuilder.newBuilder().maximumSize(10_000).build();

  public ChatWebhooks(Systems systems) {
    this.systems = systems;
    this.http = Suppliers.memoize(() -> new OutboundHttp(systems.guard()));
  }

  /** The chats that are told of any of these targets. */
  public List<NamedSystem> of(List<Target> targets) {
    return Stream.concat(targets.stream(), Stream.of(Target.none()))
        .flatMap(target -> systems.configured().webhooks(target).stream())
        .distinct()
        .toList();
  }

  /**
   * The address, which is a secret and so is in no message.
   *
   * @throws RunbookException {@code SECRET_UNRESOLVED}
   */
  public static HttpUrl address(SystemClient client) {
    return Optional.ofNullable(HttpUrl.parse(client.secret("webhook").strip()))
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.SECRET_UNRESOLVED, Text.of("webhook.no-address", client.name())));
  }

  /**
   * Posts it, unless this process has done so.
   *
   * @throws RunbookException {@code TARGET_TRANSIENT} if another attempt may succeed
   */
  public void post(NamedSystem chat, WebhookNotice notice) {
    List<String> key = List.of(chat.name(), notice.key());
    if (posted.getIfPresent(key) != null) {
      return;
    }
    int status =
        send(chat, chat.kind() == SystemKind.TEAMS ? notice.forTeams() : notice.forGoogleChat());
    if (status == 408 || status == 429 || status >= 500) {
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT, Text.of("webhook.status", chat.name(), status));
    }
    if (status / 100 != 2) {
      throw new RunbookException(
          RunbookError.TARGET_DENIED, Text.of("webhook.rejected", chat.name(), status));
    }
    posted.put(key, true);
  }

  private int send(NamedSystem chat, Map<String, Object> payload) {
    Request request =
        new Request.Builder()
            .url(address(systems.client(chat)))
            .post(
                RequestBody.create(
                    Json.write(payload).getBytes(UTF_8),
                    MediaType.get("application/json; charset=utf-8")))
            .build();
    try {
      return http.get().send(request, ANSWER, 0).status();
    } catch (IOException e) {
      // A cause may quote the address, and causes reach the history.
      Text cause =
          CauseText.of(e)
              .rewritten(data -> data.replace(request.url().toString(), request.url().host()));
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT, Text.of("webhook.unanswered", chat.name(), cause));
    }
  }
}
