package dev.tasuki.sandbox.slack;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** What the installed app may do, by Slack's scopes. */
final class Scopes {
  private static final Map<String, String> NEEDED =
      Map.ofEntries(
          Map.entry("chat.postMessage", "chat:write"),
          Map.entry("chat.update", "chat:write"),
          Map.entry("chat.postEphemeral", "chat:write"),
          Map.entry("conversations.history", "channels:history"),
          Map.entry("conversations.replies", "channels:history"),
          Map.entry("users.info", "users:read"),
          Map.entry("bots.info", "users:read"),
          Map.entry("usergroups.list", "usergroups:read"),
          Map.entry("conversations.create", "channels:manage"),
          Map.entry("conversations.invite", "channels:manage"),
          Map.entry("conversations.setTopic", "channels:manage"),
          Map.entry("conversations.members", "channels:read"),
          Map.entry("pins.add", "pins:write"),
          Map.entry("users.conversations", "channels:read"));

  private static final Map<String, String> IN_PRIVATE =
      Map.of(
          "channels:history", "groups:history",
          "channels:manage", "groups:write",
          "channels:read", "groups:read");

  private final Set<String> given =
      new ConcurrentSkipListSet<>(
          Set.of(
              "chat:write",
              "channels:history",
              "groups:history",
              "commands",
              "usergroups:read",
              "users:read",
              "channels:manage",
              "channels:read",
              "groups:read",
              "groups:write",
              "pins:write"));

  void take(String scope) {
    given.remove(scope);
  }

  /** The scope that a method needs and the app lacks. */
  Optional<String> lacking(String method, boolean inPrivateChannel) {
    return Optional.ofNullable(NEEDED.get(method))
        .map(scope -> inPrivateChannel ? IN_PRIVATE.getOrDefault(scope, scope) : scope)
        .filter(scope -> !given.contains(scope));
  }

  /** As Slack writes them. */
  String text() {
    return String.join(",", given);
  }
}
