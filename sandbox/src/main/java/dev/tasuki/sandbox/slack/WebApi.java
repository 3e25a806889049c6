package dev.tasuki.sandbox.slack;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The methods of the Web API, with Slack's own words for what is wrong. */
final class WebApi {
  private static final int LONGEST_TEXT = 40_000;
  private static final int UPDATE_BYTES = 4_000;
  private static final int PAGE = 100;

  private final Workspace workspace;
  private final String team;
  private final String channel;
  private final SlackDirectory users;
  private final OpenedChannels opened;

  WebApi(
      Workspace workspace,
      String team,
      String channel,
      SlackDirectory users,
      OpenedChannels opened) {
    this.opened = opened;
    this.workspace = workspace;
    this.team = team;
    this.channel = channel;
    this.users = users;
  }

  /** A refusal, in Slack's word. */
  static final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient List<String> details;

    Refusal(String word) {
      this(word, List.of());
    }

    Refusal(String word, List<String> details) {
      super(word);
      this.details = new ArrayList<>(details);
    }

    String word() {
      return String.valueOf(getMessage());
    }

    List<String> details() {
      return details;
    }
  }

  Map<String, Object> call(String method, SortedMap<String, String> in) throws Refusal {
    String named = in.getOrDefault("channel", "");
    return opened
        .messages(named)
        .filter(_ -> !method.equals("chat.postEphemeral"))
        .map(there -> new WebApi(there, team, named, users, opened))
        .orElse(this)
        .answer(method, in);
  }

  private Map<String, Object> answer(String method, SortedMap<String, String> in) throws Refusal {
    return switch (method) {
      case "auth.test" -> ok("team_id", team, "user_id", "U0TASUKI", "bot_id", "B0TASUKI");
      case "chat.postMessage" -> post(in);
      case "chat.update" -> update(in);
      case "chat.postEphemeral" -> ephemeral(in);
      case "conversations.history" -> history(in);
      case "conversations.replies" -> replies(in);
      case "pins.add" -> pin(in);
      case "views.open" -> open(in);
      case "views.update" -> updateView(in);
      case "users.info" ->
          ok(
              "user",
              users
                  .user(in.getOrDefault("user", ""), flag(in, "include_locale"))
                  .orElseThrow(() -> new Refusal("user_not_found")));
      case "usergroups.list" -> ok("usergroups", users.groups(flag(in, "include_users")));
      case "bots.info" -> ok("bot", Map.of("id", "B0TASUKI", "app_id", Gestures.APP));
      default -> opened.call(method, in);
    };
  }

  private Map<String, Object> post(SortedMap<String, String> in) throws Refusal {
    checkChannel(in);
    Optional<String> thread = Optional.ofNullable(in.get("thread_ts"));
    if (thread.isPresent() && workspace.message(thread.get()).isEmpty()) {
      throw new Refusal("thread_not_found");
    }
    ChannelMessage message =
        workspace.post(thread, flag(in, "reply_broadcast"), text(in), blocks(in), metadata(in));
    return ok("channel", channel, "ts", message.ts(), "message", json(message, true));
  }

  private Map<String, Object> update(SortedMap<String, String> in) throws Refusal {
    checkChannel(in);
    ChannelMessage message =
        workspace
            .message(in.getOrDefault("ts", ""))
            .orElseThrow(() -> new Refusal("message_not_found"));
    if (text(in).getBytes(StandardCharsets.UTF_8).length > UPDATE_BYTES) {
      throw new Refusal("msg_too_long");
    }
    ChannelMessage edited = message.edited(text(in), blocks(in), metadata(in));
    workspace.put(edited);
    return ok("channel", channel, "ts", edited.ts(), "text", edited.text());
  }

  private Map<String, Object> pin(SortedMap<String, String> in) throws Refusal {
    checkChannel(in);
    String ts = in.getOrDefault("timestamp", "");
    if (workspace.message(ts).isEmpty()) {
      throw new Refusal(ts.isEmpty() ? "no_item_specified" : "message_not_found");
    }
    if (!workspace.pin(ts)) {
      throw new Refusal("already_pinned");
    }
    return ok();
  }

  private Map<String, Object> ephemeral(SortedMap<String, String> in) throws Refusal {
    if (!opened.names().containsKey(in.get("channel"))) {
      throw new Refusal("channel_not_found");
    }
    String user = in.getOrDefault("user", "");
    if (users.user(user, false).isEmpty()
        || !opened.namesFor(user).containsKey(in.get("channel"))) {
      throw new Refusal("user_not_in_channel");
    }
    EphemeralMessage told = workspace.tell(user, text(in), blocks(in));
    return ok("message_ts", told.ts());
  }

  private Map<String, Object> history(SortedMap<String, String> in) throws Refusal {
    checkChannel(in);
    List<ChannelMessage> found =
        new ArrayList<>(workspace.messages().stream().filter(ChannelMessage::inChannel).toList());
    Collections.reverse(found);
    return page(in, found);
  }

  private Map<String, Object> replies(SortedMap<String, String> in) throws Refusal {
    checkChannel(in);
    String parent = in.getOrDefault("ts", "");
    if (workspace.message(parent).isEmpty()) {
      throw new Refusal("thread_not_found");
    }
    List<ChannelMessage> found =
        workspace.messages().stream()
            .filter(m -> m.ts().equals(parent) || m.thread().filter(parent::equals).isPresent())
            .toList();
    return page(in, found);
  }

  private Map<String, Object> page(SortedMap<String, String> in, List<ChannelMessage> found)
      throws Refusal {
    boolean inclusive = flag(in, "inclusive");
    String oldest = in.getOrDefault("oldest", "0");
    String latest = in.getOrDefault("latest", "9999999999.999999");
    List<ChannelMessage> within =
        found.stream()
            .filter(m ->
                inclusive
                    ? order(m.ts(), oldest) >= 0 && order(m.ts(), latest) <= 0
                    : order(m.ts(), oldest) > 0 && order(m.ts(), latest) < 0)
            .toList();
    int from = number(in, "cursor", 0);
    int size = Math.min(number(in, "limit", PAGE), 999);
    int to = Math.min(within.size(), from + size);
    if (from > to) {
      throw new Refusal("invalid_cursor");
    }
    boolean metadata = flag(in, "include_all_metadata");
    Map<String, Object> answer =
        ok(
            "messages",
            within.subList(from, to).stream().map(m -> json(m, metadata)).toList(),
            "has_more",
            to < within.size());
    if (to < within.size()) {
      answer.put("response_metadata", Map.of("next_cursor", Integer.toString(to)));
    }
    return answer;
  }

  private Map<String, Object> open(SortedMap<String, String> in) throws Refusal {
    String trigger = in.getOrDefault("trigger_id", "");
    Optional<String> wrong = workspace.useTrigger(trigger);
    if (wrong.isPresent()) {
      throw new Refusal(wrong.get());
    }
    return ok("view", workspace.open(trigger, view(in)).sent(false));
  }

  private Map<String, Object> updateView(SortedMap<String, String> in) throws Refusal {
    Map<String, Object> view = view(in);
    int seen = number(in, "hash", -1);
    OpenView after =
        workspace
            .changeView(
                in.getOrDefault("view_id", ""),
                open -> seen < 0 || seen == open.revision() ? open.updated(view) : open)
            .orElseThrow(() -> new Refusal("not_found"));
    if (!after.view().equals(view)) {
      throw new Refusal("hash_conflict");
    }
    return ok("view", after.sent(false));
  }

  private static Map<String, Object> view(SortedMap<String, String> in) throws Refusal {
    Map<String, Object> view =
        JsonTrees.parseMap(in.getOrDefault("view", ""))
            .orElseThrow(() -> new Refusal("invalid_arguments"));
    List<String> complaints = BlockRules.ofView(view);
    if (!complaints.isEmpty()) {
      throw new Refusal("invalid_arguments", complaints);
    }
    return view;
  }

  private void checkChannel(SortedMap<String, String> in) throws Refusal {
    if (!channel.equals(in.get("channel"))) {
      throw new Refusal("channel_not_found");
    }
  }

  private static String text(SortedMap<String, String> in) throws Refusal {
    String text = in.getOrDefault("text", "");
    if (text.isEmpty() && in.getOrDefault("blocks", "").isEmpty()) {
      throw new Refusal("no_text");
    }
    if (text.length() > LONGEST_TEXT) {
      throw new Refusal("msg_too_long");
    }
    return text;
  }

  private static List<Map<String, Object>> blocks(SortedMap<String, String> in) throws Refusal {
    String json = in.getOrDefault("blocks", "");
    if (json.isEmpty()) {
      return List.of();
    }
    List<Map<String, Object>> blocks =
        JsonTrees.parseList(json).orElseThrow(() -> new Refusal("invalid_blocks_format"));
    List<String> complaints = BlockRules.ofMessage(blocks);
    if (!complaints.isEmpty()) {
      throw new Refusal("invalid_blocks", complaints);
    }
    if (BlockRules.tooLong(blocks)) {
      throw new Refusal("msg_blocks_too_long");
    }
    return blocks;
  }

  private static Optional<Map<String, Object>> metadata(SortedMap<String, String> in)
      throws Refusal {
    String json = in.getOrDefault("metadata", "");
    if (json.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Object> metadata =
        JsonTrees.parseMap(json).orElseThrow(() -> new Refusal("invalid_metadata_format"));
    if (JsonTrees.text(metadata.get("event_type")).isEmpty()
        || !(metadata.get("event_payload") instanceof Map)) {
      throw new Refusal("invalid_metadata_schema");
    }
    return Optional.of(metadata);
  }

  static Map<String, Object> json(ChannelMessage message, boolean metadata) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("type", "message");
    json.put("user", "U0TASUKI");
    json.put("bot_id", "B0TASUKI");
    json.put("ts", message.ts());
    json.put("text", message.text());
    json.put("blocks", message.blocks());
    message.thread().ifPresent(ts -> json.put("thread_ts", ts));
    if (metadata) {
      message.metadata().ifPresent(m -> json.put("metadata", m));
    }
    return json;
  }

  static Map<String, Object> ok(Object... pairs) {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("ok", true);
    for (int i = 0; i < pairs.length; i += 2) {
      answer.put(pairs[i].toString(), pairs[i + 1]);
    }
    return answer;
  }

  static boolean flag(SortedMap<String, String> in, String name) {
    String value = in.getOrDefault(name, "");
    return value.equals("1") || value.equals("true");
  }

  static int number(SortedMap<String, String> in, String name, int otherwise) throws Refusal {
    String value = in.getOrDefault(name, "");
    if (value.isEmpty()) {
      return otherwise;
    }
    if (!value.matches("[0-9]{1,6}")) {
      throw new Refusal("invalid_" + name);
    }
    return Integer.parseInt(value);
  }

  private static int order(String ts, String other) {
    return new java.math.BigDecimal(ts).compareTo(new java.math.BigDecimal(other));
  }
}
