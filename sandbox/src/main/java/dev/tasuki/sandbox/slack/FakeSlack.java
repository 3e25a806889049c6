package dev.tasuki.sandbox.slack;

import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Barriers;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.values.json.Json;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** A Slack workspace on this machine. Thread-safe. */
public final class FakeSlack implements AutoCloseable {
  private final Options options;
  private final Workspace workspace;
  private final Barriers<String> barriers = new Barriers<>();
  private final SlackFaults faults;
  private final SlackDirectory directory;
  private final OpenedChannels channels;
  private final SocketModeServer socket = new SocketModeServer();
  private final Scopes scopes = new Scopes();
  private final AtomicReference<Optional<URI>> starter = new AtomicReference<>(Optional.empty());
  private final StarterCalls calls;

  private final LoopbackHttp server;

  /**
   * What the workspace is.
   *
   * @param port of the loopback interface; 0 for any free one
   * @param token that the Web API takes
   * @param team its id
   * @param channel id of the first channel
   * @param signingSecret with which requests to the starter are signed
   * @param users who can be clicked as on the page
   */
  public record Options(
      int port,
      String token,
      String team,
      String channel,
      String channelName,
      String signingSecret,
      List<SlackUser> users,
      Clock clock) {
    public Options {
      users = List.copyOf(users);
    }
  }

  /**
   * What the starter answered to Slack itself.
   *
   * @param status HTTP; 0 when no answer came within Slack's three seconds
   */
  public record Answer(int status, String body) {}

  private FakeSlack(Options options) {
    this.options = options;
    this.workspace = new Workspace(options.clock());
    this.calls = new StarterCalls(options.signingSecret(), options.clock());
    this.faults = new SlackFaults(options.clock());
    this.directory = new SlackDirectory(options);
    this.channels = new OpenedChannels(options);
    WebApi api = new WebApi(workspace, options.team(), options.channel(), directory, channels);
    this.server =
        LoopbackHttp.start(
            options.port(),
            new SlackServer(this, options, workspace, api, barriers, scopes)::answer);
  }

  /** Starts it; the page is at {@link #url}. */
  public static FakeSlack start(Options options) {
    return new FakeSlack(options);
  }

  /** The page. */
  public URI url() {
    return URI.create(server.url() + "/");
  }

  /** Base URL of the Web API, for {@code slack.api} of {@code tasuki.yml}. */
  public String api() {
    return url() + "api/";
  }

  /** Sets the starter URL that receives commands and clicks. Call it again if the URL changes. */
  public void connect(URI starterUrl) {
    starter.set(Optional.of(starterUrl));
  }

  /** Gives the app a minute in place of Slack's three seconds, for tests on a busy machine. */
  public void waitLonger() {
    workspace.patience = java.time.Duration.ofMinutes(1);
  }

  /** Takes a scope from the installed app, such as {@code chat:write}. */
  public void takeScope(String scope) {
    scopes.take(scope);
  }

  /** What a user can do. */
  public Gestures as(String user) {
    return new Gestures(
        this,
        workspace,
        new Gestures.Sender(
            user(user), options.team(), Gestures.APP, Signing.GENUINE, options.channel()));
  }

  public SlackFaults faults() {
    return faults;
  }

  public SlackDirectory directory() {
    return directory;
  }

  /** While an app is connected there, it gets everything that way. */
  public SocketModeServer socket() {
    return socket;
  }

  /** The app-level token for Socket Mode. */
  public String appToken() {
    return "xapp-" + options.token();
  }

  /** Makes a channel that the app is in; its id. */
  public String addChannel(String name) {
    return addChannel(name, false, "U0TASUKI");
  }

  /** The same by a user, who invites the app. */
  public String addChannel(String name, boolean isPrivate, String creator) {
    try {
      return JsonTrees.text(
          JsonTrees.map(
                  channels
                      .create(
                          new TreeMap<>(Map.of("name", name, "is_private", "" + isPrivate)),
                          creator)
                      .get("channel"))
              .get("id"));
    } catch (WebApi.Refusal e) {
      throw new IllegalArgumentException("no channel can be named " + name, e);
    }
  }

  /** The messages of the first channel, oldest first. */
  public List<ChannelMessage> messages() {
    return workspace.messages();
  }

  public List<ChannelMessage> messages(String channel) {
    return channels.messages(channel).orElse(workspace).messages();
  }

  /** The pinned messages of a channel, oldest first. */
  public List<ChannelMessage> pinned(String channel) {
    return channels.messages(channel).orElse(workspace).pinned();
  }

  /** Id → name of the channels that a user can open. */
  public Map<String, String> channels(String user) {
    return channels.namesFor(user);
  }

  /** The users in a channel that the app has opened. */
  public Set<String> members(String channel) {
    return channels.members(channel);
  }

  public boolean isPrivate(String channel) {
    return channels.isPrivate(channel);
  }

  /** What one user alone was told, oldest first. */
  public List<EphemeralMessage> ephemeral(String user) {
    return workspace.ephemerals(user);
  }

  /** Every call of the Web API so far. */
  public List<SlackCall> calls() {
    return workspace.calls();
  }

  /** How often a method was called, whatever the answer. */
  public long count(String method) {
    return workspace.calls().stream().filter(c -> c.method().equals(method)).count();
  }

  /** The modal that a user sees. */
  public Optional<OpenView> modal(String user) {
    return workspace.view(user);
  }

  /** A person deletes a message. */
  public void delete(String messageTs) {
    if (!channels.messages(channelOf(messageTs)).orElse(workspace).remove(messageTs)) {
      throw new IllegalArgumentException("there is no message " + messageTs);
    }
  }

  /** Holds the calls of a method back until they are released. */
  public Barrier hold(String method, Moment moment) {
    return barriers.hold(method::equals, moment);
  }

  /** Answers the next calls of a method with 429. */
  public void throttle(String method, int times, int retryAfterSeconds) {
    faults.throttle(method, times, retryAfterSeconds);
  }

  /** Waits until something is newer than the version that was seen, which begins with 0. */
  public long awaitNewer(long seen, java.time.Duration most) throws InterruptedException {
    return workspace.awaitNewer(seen, most);
  }

  /** Types a command, such as {@code start node-replace node=n1}. */
  public Answer command(String user, String text) throws InterruptedException {
    return as(user).command(text);
  }

  public Answer clickAs(String user, String messageTs, String actionId)
      throws InterruptedException {
    return clickAs(user, messageTs, actionId, Signing.GENUINE);
  }

  public Answer clickAs(String user, String messageTs, String actionId, Signing signing)
      throws InterruptedException {
    return as(user).signing(signing).click(message(user, messageTs), actionId);
  }

  /** Clicks as a user from another workspace in a shared channel. */
  public Answer clickFrom(String team, String user, String messageTs, String actionId)
      throws InterruptedException {
    return as(user).ofTeam(team).click(message(user, messageTs), actionId);
  }

  /** Clicks a button of a message as it was shown before, on a screen that is out of date. */
  public Answer clickStale(String user, ChannelMessage shown, String actionId)
      throws InterruptedException {
    return as(user).click(shown, actionId);
  }

  /**
   * Denies, with the reason in the modal.
   *
   * @throws IllegalStateException when no modal opened
   */
  public Answer submitDeny(String user, String messageTs, String actionId, String reason)
      throws InterruptedException {
    clickAs(user, messageTs, actionId);
    return submit(user, reason);
  }

  /** Waits for a modal, types into its first field and sends it. */
  public Answer submit(String user, String text) throws InterruptedException {
    OpenView open = as(user).awaitWindow("plain_text_input");
    return as(user).fill(open.inputs().getFirst().path("block_id").asText(), text).submit();
  }

  /** Closes the modal that a user sees, if any. */
  public void cancel(String user) {
    workspace.closeView(user);
  }

  Options options() {
    return options;
  }

  String channelOf(String ts) {
    return channels.names().keySet().stream()
        .filter(id -> channels.messages(id).flatMap(there -> there.message(ts)).isPresent())
        .findFirst()
        .orElse(options.channel());
  }

  /** A message that the user sees, in any channel or alone. */
  ChannelMessage message(String user, String ts) {
    return Stream.concat(
            messages(channelOf(ts)).stream().filter(_ -> channels(user).containsKey(channelOf(ts))),
            ephemeral(user).stream().map(EphemeralMessage::asMessage))
        .filter(message -> message.ts().equals(ts))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no message " + ts));
  }

  Answer deliver(Map<String, Object> payload, Signing signing) throws InterruptedException {
    boolean command = payload.containsKey("command");
    if (socket.connected() && signing == Signing.GENUINE) {
      return socket.send(command ? "slash_commands" : "interactive", payload, workspace.patience);
    }
    SortedMap<String, String> form = new TreeMap<>();
    if (command) {
      payload.forEach((key, value) -> form.put(key, value.toString()));
    } else {
      form.put("payload", Json.write(payload));
    }
    return calls.post(
        starter().resolve(command ? SlackApp.COMMANDS : SlackApp.INTERACTIVITY),
        form,
        signing,
        workspace.patience);
  }

  private SlackUser user(String id) {
    return options.users().stream()
        .filter(u -> u.id().equals(id))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no user " + id));
  }

  private URI starter() {
    return starter
        .get()
        .orElseThrow(() -> new IllegalStateException("no starter is connected; call connect"));
  }

  @Override
  public void close() {
    barriers.releaseAll();
    server.close();
    socket.stop();
    calls.close();
  }
}
