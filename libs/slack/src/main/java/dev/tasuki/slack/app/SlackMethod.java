package dev.tasuki.slack.app;

import java.util.List;

/** Every method of Slack's Web API that Tasuki calls, with the scopes that Slack demands for it. */
public enum SlackMethod {
  APPS_CONNECTIONS_OPEN("apps.connections.open"),
  AUTH_TEST("auth.test"),
  BOTS_INFO("bots.info"),
  CHAT_POST_MESSAGE("chat.postMessage"),
  CHAT_UPDATE("chat.update"),
  CHAT_POST_EPHEMERAL("chat.postEphemeral"),
  CONVERSATIONS_HISTORY("conversations.history"),
  CONVERSATIONS_REPLIES("conversations.replies"),
  CONVERSATIONS_CREATE("conversations.create"),
  CONVERSATIONS_INVITE("conversations.invite"),
  CONVERSATIONS_MEMBERS("conversations.members"),
  CONVERSATIONS_SET_TOPIC("conversations.setTopic"),
  PINS_ADD("pins.add"),
  USERS_CONVERSATIONS("users.conversations"),
  USERS_INFO("users.info"),
  USERGROUPS_LIST("usergroups.list"),
  VIEWS_OPEN("views.open"),
  VIEWS_UPDATE("views.update");

  private final String word;

  SlackMethod(String word) {
    this.word = word;
  }

  /** Its name, such as {@code chat.postMessage}. */
  public String word() {
    return word;
  }

  /** One for each kind of channel where there are two: public, then private ones. */
  public List<String> scopes() {
    return switch (this) {
      case CHAT_POST_MESSAGE, CHAT_UPDATE, CHAT_POST_EPHEMERAL -> List.of("chat:write");
      case CONVERSATIONS_HISTORY, CONVERSATIONS_REPLIES ->
          List.of("channels:history", "groups:history");
      case CONVERSATIONS_CREATE, CONVERSATIONS_INVITE, CONVERSATIONS_SET_TOPIC ->
          List.of("channels:manage", "groups:write");
      case CONVERSATIONS_MEMBERS, USERS_CONVERSATIONS -> List.of("channels:read", "groups:read");
      case PINS_ADD -> List.of("pins:write");
      case USERGROUPS_LIST -> List.of("usergroups:read");
      case USERS_INFO, BOTS_INFO -> List.of("users:read");
      case APPS_CONNECTIONS_OPEN, AUTH_TEST, VIEWS_OPEN, VIEWS_UPDATE -> List.of();
    };
  }
}
