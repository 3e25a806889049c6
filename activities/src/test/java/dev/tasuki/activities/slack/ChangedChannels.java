package dev.tasuki.activities.slack;

import static dev.tasuki.activities.dispatch.ChangedTarget.askedAgain;
import static dev.tasuki.activities.dispatch.ChangedTarget.runs;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.dispatch.ChangedTarget;
import dev.tasuki.activities.dispatch.ChangedTarget.Scene;
import dev.tasuki.activities.dispatch.ChangedTarget.Then;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.activities.handler.ActionHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** What may happen between the approval of a message and the step. */
public final class ChangedChannels {
  private static final String ANNOUNCED = "C012AB3CD";
  private static final String ELSEWHERE = "C0ELSEWHERE";

  private ChangedChannels() {}

  public static List<ChangedTarget> all() {
    List<ChangedTarget> rows = new ArrayList<>();
    add(
        rows,
        "tasuki.yml announces elsewhere",
        "",
        askedAgain("channel: was \"%s\", is \"%s\"".formatted(ANNOUNCED, ELSEWHERE)),
        scene -> scene.channel = ELSEWHERE);
    add(
        rows,
        "tasuki.yml announces elsewhere, and the step names its channel",
        ANNOUNCED,
        runs(1),
        scene -> scene.channel = ELSEWHERE);
    add(rows, "others posted", "", runs(1), scene -> scene.posted = true);
    return rows;
  }

  private static void add(
      List<ChangedTarget> rows, String how, String named, Then then, Consumer<SlackScene> change) {
    rows.add(new ChangedTarget("slack.post", how, then, () -> new SlackScene(named, change)));
  }

  /** A Slack that takes messages and counts them. */
  private static final class SlackScene implements Scene {
    private final LoopbackServer server;
    private final SlackApi api;
    private final String named;
    private final Consumer<SlackScene> changing;
    private String channel = ANNOUNCED;
    private volatile boolean posted;
    private final AtomicLong changes = new AtomicLong();

    SlackScene(String named, Consumer<SlackScene> changing) {
      this.named = named;
      this.changing = changing;
      server = new LoopbackServer(this::serve);
      api = new SlackApi(server.url() + "/api/", () -> "xoxb-test", Duration.ofSeconds(5));
    }

    private void serve(HttpExchange exchange) throws IOException {
      exchange.getRequestBody().readAllBytes();
      String answer = "{\"ok\": true, \"ts\": \"1732262400.000100\"}";
      if (exchange.getRequestURI().getPath().endsWith("conversations.history")) {
        String messages = posted ? "{\"ts\": \"1732262399.000100\", \"text\": \"hello\"}" : "";
        answer = "{\"ok\": true, \"messages\": [" + messages + "]}";
      } else {
        changes.incrementAndGet();
      }
      LoopbackServer.answer(exchange, 200, "application/json", answer);
    }

    @Override
    public ActionHandler<?, ?> handler() {
      return new PostMessageHandler(api, channel, IncidentRouting.NONE);
    }

    @Override
    public SortedMap<String, Object> input() {
      SortedMap<String, Object> input = new TreeMap<>();
      input.put("channel", named);
      input.put("text", "The nodes are Ready again.");
      return input;
    }

    @Override
    public void change() {
      changing.accept(this);
    }

    @Override
    public long changes() {
      return changes.get();
    }

    @Override
    public void close() {
      api.close();
      server.close();
    }
  }
}
