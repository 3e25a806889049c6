package dev.tasuki.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates the user's input against the Slack API. A rejection ends the command with advice. */
final class SlackChecks implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final String api;
  private final TasukiConfiguration configuration;
  private final TerminalCommand command;
  private final HttpClient http;

  private record Reply(JsonNode body, Optional<String> scopes) {
    String error() {
      return TerminalText.line(body.path("error").asText());
    }
  }

  SlackChecks(String api, TasukiConfiguration configuration, TerminalCommand command) {
    this.api = api.replaceFirst("/*$", "/");
    this.configuration = configuration;
    this.command = command;
    this.http =
        Outbound.of(configuration.outbound(), Secrets.of(command.terminal().environment()))
            .http(PATIENCE);
  }

  String workspaceOf(String bot) throws InterruptedException {
    Reply reply = accepted(call("auth.test", bot, Map.of()), "cli.slack.refused.bot");
    if (reply.scopes().isPresent()) {
      SortedSet<String> lacking = SlackApp.scopes(SlackApp.usesGroups(configuration.people()));
      lacking.removeAll(List.of(reply.scopes().get().split("\\s*,\\s*", -1)));
      if (!lacking.isEmpty()) {
        throw new CliException(
            ExitCode.NO, command.text("cli.slack.scopes", String.join(", ", lacking)));
      }
    }
    return reply.body().path("team_id").asText();
  }

  void requireSocketMode(String app) throws InterruptedException {
    var _ = accepted(call("apps.connections.open", app, Map.of()), "cli.slack.refused.app");
  }

  void requireUser(String bot, String id) throws InterruptedException {
    JsonNode user =
        accepted(call("users.info", bot, Map.of("user", id)), "cli.slack.refused.user")
            .body()
            .path("user");
    if (Stream.of("deleted", "is_bot", "is_restricted", "is_stranger")
        .anyMatch(mark -> user.path(mark).asBoolean())) {
      throw new CliException(ExitCode.NO, command.text("cli.slack.guest", id));
    }
  }

  /** Inviting the app is easily forgotten, so a user at a terminal can do it now. */
  void greet(String bot, String channel, String user) throws InterruptedException {
    String text = Text.of("cli.slack.greeting", "<@" + user + ">").in(configuration.language());
    Map<String, String> message = Map.of("channel", channel, "text", text);
    Reply reply = call("chat.postMessage", bot, message);
    if (List.of("not_in_channel", "channel_not_found").contains(reply.error())
        && command.terminal().interactive()
        && command.terminal().ask().apply(command.text("cli.slack.ask.invite") + " ").isPresent()) {
      reply = call("chat.postMessage", bot, message);
    }
    var _ = accepted(reply, "cli.slack.refused.post");
  }

  private Reply accepted(Reply reply, String complaint) {
    if (!reply.body().path("ok").asBoolean()) {
      throw new CliException(ExitCode.NO, command.text(complaint, reply.error()));
    }
    return reply;
  }

  private Reply call(String method, String token, Map<String, String> fields)
      throws InterruptedException {
    String form =
        fields.entrySet().stream()
            .map(one ->
                one.getKey() + "=" + URLEncoder.encode(one.getValue(), StandardCharsets.UTF_8))
            .collect(Collectors.joining("&"));
    try {
      HttpResponse<String> answer =
          http.send(
              HttpRequest.newBuilder(URI.create(api + method))
                  .timeout(PATIENCE)
                  .header("Authorization", "Bearer " + token)
                  .header("Content-Type", "application/x-www-form-urlencoded")
                  .POST(HttpRequest.BodyPublishers.ofString(form))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() != HttpURLConnection.HTTP_OK) {
        throw new CliException(
            ExitCode.CANNOT_REACH,
            command.text("cli.slack.unreachable", api, "HTTP " + answer.statusCode()));
      }
      return new Reply(
          Json.mapper().readTree(answer.body()), answer.headers().firstValue("x-oauth-scopes"));
    } catch (IOException e) {
      throw new CliException(
          ExitCode.CANNOT_REACH,
          command.text(
              "cli.slack.unreachable", api, CauseText.of(e).in(command.terminal().language())),
          e);
    }
  }

  @Override
  public void close() {
    http.close();
  }
}
