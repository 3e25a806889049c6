package dev.tasuki.activities.dispatch;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.slack.SlackApi;
import dev.tasuki.activities.systems.mail.Mailbox;
import dev.tasuki.activities.systems.phone.FakeTwilio;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What may change in tasuki.yml between the approval of a message to users and the step. */
final class ChangedRecipients implements ChangedTarget.Scene {
  private final Mailbox box = new Mailbox(server -> server);
  private final FakeTwilio twilio = new FakeTwilio();
  private final AtomicLong posted = new AtomicLong();
  private final LoopbackServer slack = new LoopbackServer(this::serve);
  private final SlackApi api =
      new SlackApi(slack.url() + "/", () -> "xoxb-test", Duration.ofSeconds(30));
  private final String action;
  private final Map<String, ?> input;
  private final UnaryOperator<String> edit;
  private String yaml =
      HandlersOfYaml.LOOPBACK
          + """
          systems:
            relay: { kind: smtp, host: mail.test, port: %d, from: tasuki@shop.test, tls: none }
            voice: { %s }
          slack: { api: "%s/", channel: C0FIRST, team: T0TEAM, bot-token: env:SECRET, signing-secrets: [env:SECRET] }
          people: { members: { aiko: { mail: aiko@shop.test, phone: "+819011111111", slack-user: U0AIKO }, ben: {} } }
          """
              .formatted(box.port(), twilio.keys(), slack.url());

  private ChangedRecipients(String action, Map<String, ?> input, UnaryOperator<String> edit) {
    this.action = action;
    this.input = input;
    this.edit = edit;
  }

  static List<ChangedTarget> all() {
    List<String> aiko = List.of("aiko");
    return Stream.of(
            rows(
                "mail.send",
                Map.of("to", aiko, "subject", "a", "body", "b"),
                "recipients",
                "aiko@shop",
                "aiko@home",
                1),
            rows(
                "phone.call",
                Map.of("person", "aiko", "message", "a"),
                "number",
                "+8190",
                "+8180",
                1),
            rows(
                "people.notify",
                Map.of("to", aiko, "text", "a"),
                "channel",
                "C0FIRST",
                "C0OTHER",
                1),
            rows(
                "slack.open-channel",
                Map.of("name", "inc-1", "invite", aiko),
                "invited",
                "U0AIKO",
                "U0OTHER",
                2))
        .flatMap(List::stream)
        .toList();
  }

  private static List<ChangedTarget> rows(
      String action, Map<String, ?> input, String fact, String was, String is, int changes) {
    return List.of(
        new ChangedTarget(
            action,
            was + " becomes " + is,
            ChangedTarget.askedAgain(fact + ":"),
            () -> new ChangedRecipients(action, input, text -> text.replace(was, is))),
        new ChangedTarget(
            action,
            "somebody else leaves",
            ChangedTarget.runs(changes),
            () -> new ChangedRecipients(action, input, text -> text.replace(", ben: {}", ""))));
  }

  private void serve(HttpExchange exchange) throws IOException {
    String method = exchange.getRequestURI().getPath();
    if (method.matches(".*(create|invite|postMessage)")) {
      posted.incrementAndGet();
    }
    Object channel = method.endsWith("postMessage") ? "C0FIRST" : Map.of("id", "C0NEW");
    LoopbackServer.answer(
        exchange,
        200,
        "application/json",
        Json.write(
            Map.of(
                "ok",
                true,
                "ts",
                "1.1",
                "channel",
                channel,
                "channels",
                List.of(),
                "members",
                List.of())));
  }

  @Override
  public ActionHandler<?, ?> handler() {
    return HandlersOfYaml.of(yaml, Duration.ofSeconds(30), Optional.of(api))
        .handlers()
        .find(action)
        .orElseThrow();
  }

  @Override
  public SortedMap<String, Object> input() {
    return Json.tree(input);
  }

  @Override
  public void change() {
    yaml = edit.apply(yaml);
  }

  @Override
  public long changes() {
    return posted.get() + box.taken.size() + twilio.calls.size();
  }

  @Override
  public void close() {
    api.close();
    slack.close();
    twilio.close();
    box.close();
  }
}
