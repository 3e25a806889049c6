package dev.tasuki.e2e;

import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.slack.Gestures;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** The Slack of a sandbox, as its users see it. */
record SeenInSlack(Sandbox sandbox) {
  FakeSlack slack() {
    return sandbox.slack().fake();
  }

  Gestures as(String person) {
    return slack().as(sandbox.person(person).slackUser());
  }

  /** Waits for the newest message of a run that has a text or a button. */
  ChannelMessage message(String run, String text) {
    Supplier<Optional<ChannelMessage>> look =
        () ->
            slack().messages().reversed().stream()
                .filter(message ->
                    message.metadata().toString().contains(run)
                        && message.toString().contains(text))
                .findFirst();
    var _ = Await.until(Duration.ofMinutes(2), () -> look.get().isPresent());
    return look.get()
        .orElseThrow(
            () -> new AssertionError("no message has " + text + ": " + slack().messages()));
  }

  void click(Gestures who, String run, String button) throws InterruptedException {
    who.click(message(run, button), button);
  }

  Recovery watch() {
    return Recovery.watching(sandbox);
  }

  /** How many messages of the channel have this in their blocks. */
  long count(String text) {
    return slack().messages().stream()
        .filter(message -> Json.write(message.blocks()).contains(text))
        .count();
  }
}
