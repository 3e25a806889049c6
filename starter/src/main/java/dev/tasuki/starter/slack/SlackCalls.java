package dev.tasuki.starter.slack;

import com.google.gson.JsonParseException;
import com.slack.api.SlackConfig;
import com.slack.api.methods.MethodsClient;
import com.slack.api.methods.SlackApiException;
import com.slack.api.methods.SlackApiTextResponse;
import com.slack.api.methods.impl.MethodsClientImpl;
import com.slack.api.util.http.SlackHttpClient;
import dev.tasuki.configuration.outbound.Authorities;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.starter.slack.dialog.SlackReply;
import dev.tasuki.starter.slack.dialog.SlackRequest;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.ProxyRefusal;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The starter's calls to Slack. */
public final class SlackCalls implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SlackCalls.class);
  private static final Duration CALL = Duration.ofSeconds(5);
  private static final String LOGIN = "Proxy-Authorization";
  private static final String SLACKS_OWN = "hooks.slack.com";

  private final SlackHttpClient http;
  private final Supplier<String> token;
  private final URI api;

  /** A call that Slack refused or did not answer; the message is Slack's word for it. */
  static final class Failed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Failed(String word) {
      super(word);
    }

    String word() {
      return String.valueOf(getMessage());
    }
  }

  @FunctionalInterface
  interface Call<R> {
    R on(MethodsClient methods) throws IOException, SlackApiException;
  }

  SlackCalls(String api, Supplier<String> token, Outbound outbound) {
    this(api, token, outbound, CALL);
  }

  /** With the time that one call may take. */
  public SlackCalls(String api, Supplier<String> token, Outbound outbound, Duration call) {
    SlackConfig config = new SlackConfig();
    config.setMethodsEndpointUrlPrefix(api);
    config.setHttpClientCallTimeoutMillis(Math.toIntExact(call.toMillis()));
    config.setStatsEnabled(false);
    if (outbound.choosesProxy()) {
      config.setProxyUrl(null);
    }
    OkHttpClient.Builder client =
        SlackHttpClient.buildOkHttpClient(config)
            .newBuilder()
            .followRedirects(false)
            .sslSocketFactory(Authorities.sockets(outbound.trust()), outbound.trust());
    if (outbound.choosesProxy()) {
      client
          .proxySelector(outbound.selector())
          .proxyAuthenticator((_, asked) -> login(outbound, asked))
          .authenticator((_, answer) -> {
            outbound.requireServersAnswer(answer.request().url().uri(), answer.code());
            return null;
          });
    }
    this.http = new SlackHttpClient(client.build());
    this.http.setConfig(config);
    this.token = token;
    this.api = URI.create(api);
  }

  /** Answers the proxy's challenge once; OkHttp also asks before it opens a tunnel. */
  private static Request login(Outbound outbound, Response challenge) throws ProxyRefusal {
    Optional<String> login = outbound.proxyAuthorization();
    if (login.isPresent() && challenge.request().header(LOGIN) == null) {
      return challenge.request().newBuilder().header(LOGIN, login.get()).build();
    }
    if ("OkHttp-Preemptive".equals(challenge.header("Proxy-Authenticate"))) {
      return challenge.request();
    }
    throw new ProxyRefusal(challenge.code());
  }

  /** Not by the class {@code Slack}, which cannot be loaded with some values of HTTPS_PROXY. */
  public MethodsClient methods() {
    MethodsClient methods = new MethodsClientImpl(http, token.get());
    methods.setEndpointUrlPrefix(api.toString());
    return methods;
  }

  <R extends SlackApiTextResponse> R call(Call<R> call) {
    try {
      R answer = call.on(methods());
      if (!answer.isOk()) {
        throw new Failed(String.valueOf(answer.getError()));
      }
      return answer;
    } catch (SlackApiException e) {
      throw new Failed("HTTP " + e.getResponse().code());
    } catch (IOException | JsonParseException e) {
      throw new Failed(CauseText.of(e).english());
    }
  }

  /** Opens a window, which Slack allows once and within three seconds; its id. */
  String open(SlackRequest request, SlackReply.Modal modal) {
    return call(m ->
            m.viewsOpen(r -> r.triggerId(request.trigger()).viewAsString(Json.write(modal.view()))))
        .getView()
        .getId();
  }

  /** After a click, only if the window is still the one that was clicked in. */
  void replace(SlackRequest request, String window, SlackReply.Modal modal) {
    String hash =
        request.kind() == SlackRequest.Kind.BUTTON
            ? request.json().at("/view/hash").textValue()
            : null;
    call(m ->
        m.viewsUpdate(r -> r.viewId(window).hash(hash).viewAsString(Json.write(modal.view()))));
  }

  /** Tells one person, by the response URL, which needs no token, or else in the channel. */
  boolean tell(SlackRequest request, SlackReply.Said said) {
    if (allowed(request.responseUrl(), api) && responded(request.responseUrl(), said)) {
      return true;
    }
    try {
      call(m ->
          m.chatPostEphemeral(r ->
              r.channel(request.channel())
                  .user(request.user())
                  .text(said.text())
                  .blocksAsString(Json.write(blocks(said)))
                  .parse("none")
                  .linkNames(false)));
      return true;
    } catch (Failed e) {
      LOG.warn("Slack took no answer to {}: {}", request.user(), e.word());
      return false;
    }
  }

  static String json(SlackReply.Said said) {
    return Json.write(
        Map.of(
            "response_type",
            "ephemeral",
            "replace_original",
            false,
            "text",
            said.text(),
            "blocks",
            blocks(said)));
  }

  /**
   * Drops the blocks if they are too long. Slack allows more characters in plain text than in
   * blocks.
   */
  private static List<Block> blocks(SlackReply.Said said) {
    return SlackMessage.length(said.blocks()) > SlackMessage.LONGEST_BLOCKS
        ? List.of()
        : said.blocks();
  }

  /** Only addresses of Slack, or of the configured API, are ever called. */
  static boolean allowed(String url, URI api) {
    return url.startsWith("https://" + SLACKS_OWN + "/")
        || url.startsWith(api.resolve("/").toString());
  }

  private boolean responded(String url, SlackReply.Said said) {
    try (Response answer = http.postJsonBody(url, json(said))) {
      return answer.isSuccessful();
    } catch (IOException e) {
      LOG.warn("an answer by response_url could not be delivered: {}", CauseText.of(e));
      return false;
    }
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
}
