package dev.tasuki.sandbox;

import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.slack.SlackUser;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The Slack fake as the sandbox sets it up: its workspace, its users and its secrets. */
public final class SandboxSlack implements AutoCloseable {
  private static final String CHANNEL = "C0TASUKI01";
  private static final String TEAM = "T0TASUKI01";

  private final FakeSlack fake;
  private final SlackSettings settings;

  private SandboxSlack(FakeSlack fake, SlackSettings settings) {
    this.fake = fake;
    this.settings = settings;
  }

  static SandboxSlack start(int port, String starter, List<DemoPerson> people) {
    String token = "xoxb-" + DemoPerson.secret();
    String signingSecret = DemoPerson.secret();
    List<SlackUser> users =
        people.stream().map(person -> new SlackUser(person.slackUser(), person.name())).toList();
    FakeSlack fake =
        FakeSlack.start(
            new FakeSlack.Options(
                port, token, TEAM, CHANNEL, "incidents", signingSecret, users, Clock.systemUTC()));
    fake.connect(URI.create(starter));
    return new SandboxSlack(
        fake, new SlackSettings(fake.api(), CHANNEL, TEAM, token, signingSecret));
  }

  /** The page that shows the channel. */
  public String url() {
    return fake.url().toString();
  }

  public FakeSlack fake() {
    return fake;
  }

  /**
   * Clicks the newest approve button as this person, through the signed route.
   *
   * @return false when the channel shows no such button yet, or the starter did not take the click
   */
  public boolean approve(DemoPerson person) {
    for (ChannelMessage message : fake.messages().reversed()) {
      Optional<String> action = approveButton(message.blocks());
      if (action.isPresent()) {
        try {
          return fake.clickAs(person.slackUser(), message.ts(), action.get()).status() == 200;
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new IllegalStateException("interrupted while clicking", e);
        }
      }
    }
    return false;
  }

  SlackSettings settings() {
    return settings;
  }

  @Override
  public void close() {
    fake.close();
  }

  private static Optional<String> approveButton(List<Map<String, Object>> blocks) {
    return blocks.stream()
        .filter(block -> block.get("elements") instanceof List<?>)
        .flatMap(block -> ((List<?>) block.getOrDefault("elements", List.of())).stream())
        .filter(Map.class::isInstance)
        .map(element -> String.valueOf(((Map<?, ?>) element).get("action_id")))
        .filter(ApprovalReference.APPROVE::equals)
        .findFirst();
  }
}
