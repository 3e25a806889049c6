package dev.tasuki.activities.slack;

import com.google.gson.JsonParseException;
import com.slack.api.SlackConfig;
import com.slack.api.methods.MethodsClient;
import com.slack.api.methods.SlackApiException;
import com.slack.api.methods.SlackApiTextResponse;
import com.slack.api.methods.impl.MethodsClientImpl;
import com.slack.api.methods.request.chat.ChatPostMessageRequest;
import com.slack.api.methods.request.chat.ChatUpdateRequest;
import com.slack.api.methods.request.conversations.ConversationsHistoryRequest;
import com.slack.api.methods.request.conversations.ConversationsRepliesRequest;
import com.slack.api.methods.response.auth.AuthTestResponse;
import com.slack.api.methods.response.conversations.ConversationsHistoryResponse;
import com.slack.api.methods.response.conversations.ConversationsRepliesResponse;
import com.slack.api.model.Message;
import com.slack.api.model.ResponseMetadata;
import com.slack.api.util.http.SlackHttpClient;
import dev.tasuki.activities.outbound.OutboundHttp;
import dev.tasuki.configuration.outbound.Authorities;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import okhttp3.OkHttpClient;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * The calls to Slack's Web API that the worker makes. Nothing is repeated here: the engine decides
 * that, by the error. Thread-safe.
 */
public final class SlackApi implements AutoCloseable {
  /** The header in which Slack lists a token's scopes. */
  private static final String SCOPES = "x-oauth-scopes";

  private static final int PAGE = 200;
  private static final int UNAVAILABLE = 503;
  private static final int MOST_PAGES = 25;

  private final SlackHttpClient http;
  private final Supplier<String> token;

  /** One that no proxy is named for. */
  public SlackApi(String base, Supplier<String> token, Duration timeout) {
    this(base, token, timeout, Outbound.UNSET);
  }

  /**
   * The API at one place.
   *
   * @param base URL of the methods, ending in a slash, such as {@code https://slack.com/api/}
   * @param token the bot's, asked for at each call, so that it can be rotated
   * @param timeout of one call, all in all
   */
  public SlackApi(String base, Supplier<String> token, Duration timeout, Outbound outbound) {
    SlackConfig config = new SlackConfig();
    config.setMethodsEndpointUrlPrefix(base);
    int millis = Math.toIntExact(timeout.toMillis());
    config.setHttpClientCallTimeoutMillis(millis);
    config.setHttpClientReadTimeoutMillis(millis);
    config.setHttpClientWriteTimeoutMillis(millis);
    config.setStatsEnabled(false);
    this.http = new SlackHttpClient(once(routed(config, outbound)));
    this.http.setConfig(config);
    this.token = token;
  }

  private static OkHttpClient.Builder routed(SlackConfig config, Outbound outbound) {
    if (outbound.choosesProxy()) {
      config.setProxyUrl(null);
    }
    OkHttpClient.Builder builder =
        SlackHttpClient.buildOkHttpClient(config)
            .newBuilder()
            .sslSocketFactory(Authorities.sockets(outbound.trust()), outbound.trust());
    return outbound.choosesProxy()
        ? builder
            .proxySelector(outbound.selector())
            .proxyAuthenticator(OutboundHttp.loginAtProxy(outbound))
            .authenticator(OutboundHttp.refusalOfProxy(outbound))
        : builder;
  }

  /** Not by the class {@code Slack}, which cannot be loaded with some values of HTTPS_PROXY. */
  private MethodsClient methods() {
    MethodsClient methods = new MethodsClientImpl(http, token.get());
    methods.setEndpointUrlPrefix(http.getConfig().getMethodsEndpointUrlPrefix());
    return methods;
  }

  /** OkHttp sends a request again where a connection broke, or where a 503 asks for it at once. */
  private static OkHttpClient once(OkHttpClient.Builder builder) {
    return builder
        .retryOnConnectionFailure(false)
        .addNetworkInterceptor(chain -> {
          Response answer = chain.proceed(chain.request());
          return answer.code() == UNAVAILABLE
              ? answer.newBuilder().removeHeader("Retry-After").build()
              : answer;
        })
        .build();
  }

  /** The destination channel and thread of a message. */
  record Place(String channel, Optional<String> thread, boolean broadcast) {}

  /** Posts and answers the timestamp, which is the message's id in its channel. */
  String post(Place place, SlackMessage message, MessageMetadata mark) {
    ChatPostMessageRequest.ChatPostMessageRequestBuilder request =
        ChatPostMessageRequest.builder()
            .channel(place.channel())
            .text(message.text())
            .parse("none")
            .linkNames(false)
            .unfurlLinks(false)
            .unfurlMedia(false)
            .metadata(mark.metadata());
    if (message.blocks().isEmpty()) {
      request.mrkdwn(false);
    } else {
      request.blocksAsString(message.blocks());
    }
    place.thread().ifPresent(ts -> request.threadTs(ts).replyBroadcast(place.broadcast()));
    return call("chat.postMessage", m -> m.chatPostMessage(request.build())).getTs();
  }

  void update(String channel, String ts, SlackMessage message, MessageMetadata mark) {
    ChatUpdateRequest request =
        ChatUpdateRequest.builder()
            .channel(channel)
            .ts(ts)
            .text(message.textOfUpdate())
            .parse("none")
            .linkNames(false)
            .blocksAsString(message.blocks())
            .metadata(mark.metadata())
            .build();
    call("chat.update", m -> m.chatUpdate(request));
  }

  /**
   * A message of ours, looked for in the channel or thread since a time.
   *
   * @param ours by its {@link MessageMetadata}
   * @throws RunbookException with {@code OUTCOME_UNKNOWN} when there are too many to look through
   */
  Optional<Message> find(Place place, Predicate<Message> ours, Instant since) {
    String oldest = String.format(Locale.ROOT, "%d.000000", since.getEpochSecond());
    String cursor = "";
    for (int page = 0; page < MOST_PAGES; page++) {
      Page read = read(place, oldest, cursor);
      Optional<Message> found = read.messages().stream().filter(ours).findFirst();
      if (found.isPresent() || read.next().isEmpty()) {
        return found;
      }
      cursor = read.next();
    }
    throw new RunbookException(
        RunbookError.OUTCOME_UNKNOWN,
        Text.of("channel.too-long", place.channel(), PAGE * MOST_PAGES, since));
  }

  /** One reply of a thread, as Slack has it now. */
  Optional<Message> reply(String channel, String thread, String ts) {
    ConversationsRepliesRequest request =
        ConversationsRepliesRequest.builder()
            .channel(channel)
            .ts(thread)
            .oldest(ts)
            .latest(ts)
            .inclusive(true)
            .limit(PAGE)
            .build();
    return call("conversations.replies", m -> m.conversationsReplies(request))
        .getMessages()
        .stream()
        .filter(message -> ts.equals(message.getTs()))
        .findFirst();
  }

  /** The scopes of the bot's token; empty where Slack does not say them. */
  Set<String> scopes() {
    AuthTestResponse answer = call("auth.test", m -> m.authTest(request -> request));
    Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(answer.getHttpResponseHeaders());
    return headers.getOrDefault(SCOPES, List.of()).stream()
        .flatMap(line -> Arrays.stream(line.split(",")))
        .map(String::strip)
        .filter(scope -> !scope.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The id of the app's own user. */
  String self() {
    return call("auth.test", m -> m.authTest(request -> request)).getUserId();
  }

  /** Reads the newest message of a channel, as it is done to find one again. */
  void look(String channel) {
    var _ =
        call(
            "conversations.history",
            m -> m.conversationsHistory(request -> request.channel(channel).limit(1)));
  }

  @Override
  public void close() {
    try {
      http.close();
      http.getConfig().close();
    } catch (Exception e) {
      throw new IllegalStateException("Slack's client could not be closed", e);
    }
  }

  private record Page(List<Message> messages, String next) {}

  private Page read(Place place, String oldest, String cursor) {
    if (place.thread().isPresent()) {
      ConversationsRepliesRequest request =
          ConversationsRepliesRequest.builder()
              .channel(place.channel())
              .ts(place.thread().get())
              .oldest(oldest)
              .cursor(cursor)
              .limit(PAGE)
              .includeAllMetadata(true)
              .build();
      ConversationsRepliesResponse answer =
          call("conversations.replies", m -> m.conversationsReplies(request));
      return new Page(answer.getMessages(), nextOf(answer.getResponseMetadata()));
    }
    ConversationsHistoryRequest request =
        ConversationsHistoryRequest.builder()
            .channel(place.channel())
            .oldest(oldest)
            .cursor(cursor)
            .limit(PAGE)
            .includeAllMetadata(true)
            .build();
    ConversationsHistoryResponse answer =
        call("conversations.history", m -> m.conversationsHistory(request));
    return new Page(answer.getMessages(), nextOf(answer.getResponseMetadata()));
  }

  static String nextOf(@Nullable ResponseMetadata metadata) {
    return metadata == null || metadata.getNextCursor() == null ? "" : metadata.getNextCursor();
  }

  @FunctionalInterface
  interface Call<R> {
    R on(MethodsClient methods) throws IOException, SlackApiException;
  }

  <R extends SlackApiTextResponse> R call(String method, Call<R> call) {
    try {
      R answer = call.on(methods());
      if (!answer.isOk()) {
        throw SlackFailures.refused(method, answer);
      }
      return answer;
    } catch (SlackApiException e) {
      throw SlackFailures.answered(method, e);
    } catch (IOException e) {
      throw SlackFailures.unanswered(method, e);
    } catch (JsonParseException e) {
      throw SlackFailures.unanswered(method, new IOException(e));
    }
  }
}
