package dev.tasuki.sandbox.slack;

import dev.tasuki.sandbox.slack.WebApi.Refusal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The channels that the app has opened, with the methods about them. Every method is atomic. */
final class OpenedChannels {
  /** Slack may give fewer items than were asked for; here it does, so that paging is tried. */
  private static final int PAGE = 2;

  private static final String APP = "U0TASUKI";
  private static final int LONGEST_TOPIC = 250;

  private final FakeSlack.Options options;
  private final Map<String, Opened> channels = new LinkedHashMap<>();

  private record Opened(Map<String, Object> json, Set<String> members, Workspace messages) {
    boolean isPrivate() {
      return Boolean.TRUE.equals(json.get("is_private"));
    }
  }

  OpenedChannels(FakeSlack.Options options) {
    this.options = options;
  }

  synchronized Optional<Workspace> messages(String channel) {
    return Optional.ofNullable(channels.get(channel)).map(Opened::messages);
  }

  /** Id → name. */
  synchronized Map<String, String> names() {
    Map<String, String> names =
        new LinkedHashMap<>(Map.of(options.channel(), options.channelName()));
    channels.forEach((id, channel) -> names.put(id, JsonTrees.text(channel.json().get("name"))));
    return names;
  }

  /** The same of those that a user can open: a private channel is there for its members only. */
  synchronized Map<String, String> namesFor(String user) {
    Map<String, String> names = names();
    names.keySet().removeIf(id -> isPrivate(id) && !members(id).contains(user));
    return names;
  }

  synchronized boolean isPrivate(String channel) {
    return Optional.ofNullable(channels.get(channel)).filter(Opened::isPrivate).isPresent();
  }

  synchronized Set<String> members(String channel) {
    return Optional.ofNullable(channels.get(channel))
        .map(opened -> Set.copyOf(opened.members()))
        .orElse(Set.of());
  }

  synchronized Map<String, Object> call(String method, SortedMap<String, String> in)
      throws Refusal {
    return switch (method) {
      case "conversations.create" -> create(in, APP);
      case "conversations.invite" -> invite(in);
      case "conversations.setTopic" -> setTopic(in);
      case "conversations.members" -> page(in, "members", List.copyOf(channel(in).members()));
      case "users.conversations" ->
          page(
              in,
              "channels",
              channels.values().stream()
                  .map(channel -> Map.copyOf(channel.json()))
                  .filter(json ->
                      in.getOrDefault("types", "public_channel")
                          .contains(
                              Boolean.TRUE.equals(json.get("is_private"))
                                  ? "private_channel"
                                  : "public_channel"))
                  .toList());
      default -> throw new Refusal("unknown_method");
    };
  }

  synchronized Map<String, Object> create(SortedMap<String, String> in, String creator)
      throws Refusal {
    String name = in.getOrDefault("name", "");
    if (!name.matches("[-a-z0-9_]{1,80}")) {
      throw new Refusal("invalid_name");
    }
    if (name.equals(options.channelName())
        || channels.values().stream()
            .anyMatch(channel -> name.equals(channel.json().get("name")))) {
      throw new Refusal("name_taken");
    }
    String id = "C0OPENED" + (channels.size() + 1);
    Map<String, Object> json =
        Map.of(
            "id",
            id,
            "name",
            name,
            "creator",
            creator,
            "is_private",
            WebApi.flag(in, "is_private"),
            "topic",
            Map.of("value", ""));
    channels.put(
        id,
        new Opened(
            new TreeMap<>(json),
            new TreeSet<>(List.of(APP, creator)),
            new Workspace(options.clock())));
    return WebApi.ok("channel", json);
  }

  private Map<String, Object> invite(SortedMap<String, String> in) throws Refusal {
    List<String> asked = List.of(in.getOrDefault("users", "").split(",", -1));
    List<String> known =
        options.users().stream().map(SlackUser::id).filter(asked::contains).toList();
    if (known.isEmpty() || (known.size() < asked.size() && !WebApi.flag(in, "force"))) {
      throw new Refusal("user_not_found");
    }
    if (!channel(in).members().addAll(known)) {
      throw new Refusal("already_in_channel");
    }
    return WebApi.ok();
  }

  private Map<String, Object> setTopic(SortedMap<String, String> in) throws Refusal {
    String topic = in.getOrDefault("topic", "");
    if (topic.length() > LONGEST_TOPIC) {
      throw new Refusal("too_long");
    }
    channel(in).json().put("topic", Map.of("value", topic));
    return WebApi.ok();
  }

  private Opened channel(SortedMap<String, String> in) throws Refusal {
    return Optional.ofNullable(channels.get(in.get("channel")))
        .orElseThrow(() -> new Refusal("channel_not_found"));
  }

  private static Map<String, Object> page(SortedMap<String, String> in, String key, List<?> all)
      throws Refusal {
    int from = WebApi.number(in, "cursor", 0);
    String next = from + PAGE < all.size() ? Integer.toString(from + PAGE) : "";
    return WebApi.ok(
        key,
        all.stream().skip(from).limit(PAGE).toList(),
        "response_metadata",
        Map.of("next_cursor", next));
  }
}
