package dev.tasuki.activities.slack;

import com.slack.api.model.Conversation;
import com.slack.api.model.ConversationType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The calls about channels. */
record SlackChannels(SlackApi api) {
  private static final int PAGE = 999;
  private static final int MOST_PAGES = 20;
  private static final Set<String> ABOUT_A_USER =
      Set.of(
          "already_in_channel",
          "cant_invite",
          "cant_invite_self",
          "user_not_found",
          "user_is_restricted",
          "ura_max_channels");

  /** The new channel; empty if the name is taken. */
  Optional<Conversation> create(String name, boolean restricted) {
    try {
      return Optional.of(
          api.call(
                  "conversations.create",
                  m -> m.conversationsCreate(request -> request.name(name).isPrivate(restricted)))
              .getChannel());
    } catch (SlackFailure e) {
      if (e.word().equals("name_taken")) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Among the open channels that the app is in, which are far fewer than those of a workspace. */
  Optional<Conversation> find(String name) {
    return pages(
            cursor -> {
              var page =
                  api.call(
                      "users.conversations",
                      m ->
                          m.usersConversations(request ->
                              request
                                  .types(
                                      List.of(
                                          ConversationType.PUBLIC_CHANNEL,
                                          ConversationType.PRIVATE_CHANNEL))
                                  .excludeArchived(true)
                                  .limit(PAGE)
                                  .cursor(cursor)));
              return Map.entry(page.getChannels(), SlackApi.nextOf(page.getResponseMetadata()));
            })
        .stream()
        .filter(channel -> name.equals(channel.getName()))
        .findFirst();
  }

  List<String> members(String channel) {
    return pages(cursor -> {
      var page =
          api.call(
              "conversations.members",
              m ->
                  m.conversationsMembers(
                      request -> request.channel(channel).limit(PAGE).cursor(cursor)));
      return Map.entry(page.getMembers(), SlackApi.nextOf(page.getResponseMetadata()));
    });
  }

  /** Invites those who can be invited; {@link #members} tells who they were. */
  void invite(String channel, List<String> users) {
    try {
      api.call(
          "conversations.invite",
          m -> m.conversationsInvite(request -> request.channel(channel).users(users).force(true)));
    } catch (SlackFailure e) {
      if (!ABOUT_A_USER.contains(e.word())) {
        throw e;
      }
    }
  }

  /** One that is pinned already stays so. */
  void pin(String channel, String ts) {
    try {
      api.call("pins.add", m -> m.pinsAdd(request -> request.channel(channel).timestamp(ts)));
    } catch (SlackFailure e) {
      if (!e.word().equals("already_pinned")) {
        throw e;
      }
    }
  }

  void setTopic(String channel, String topic) {
    api.call(
        "conversations.setTopic",
        m -> m.conversationsSetTopic(request -> request.channel(channel).topic(topic)));
  }

  /** Reads pages, each of which is its items and the next cursor. */
  private static <T> List<T> pages(Function<String, Map.Entry<List<T>, String>> read) {
    List<T> all = new ArrayList<>();
    String cursor = "";
    int pages = 0;
    do {
      Map.Entry<List<T>, String> page = read.apply(cursor);
      all.addAll(page.getKey());
      cursor = page.getValue();
    } while (!cursor.isEmpty() && ++pages < MOST_PAGES);
    return all;
  }
}
