package dev.tasuki.sandbox.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import dev.tasuki.activities.slack.Announcer;
import dev.tasuki.activities.slack.IncidentRouting;
import dev.tasuki.activities.slack.SlackApi;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Allowance;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.Policy;
import dev.tasuki.configuration.policy.SlackRouting;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.slack.run.Mentions;
import dev.tasuki.slack.run.MessageContext;
import dev.tasuki.starter.slack.SlackEndpoint;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The fake, a worker's announcer and a starter's endpoint, in one process. */
public final class SlackFixture implements AutoCloseable {
  static final String TOKEN = "xoxb-test";
  public static final String CHANNEL = "C0SANDBOX";
  public static final String ALICE = "U0ALICE";
  public static final String BOB = "U0BOB";
  static final String STRANGER = "U0STRANGER";
  private static final Map<String, Person> PEOPLE =
      Map.of(ALICE, new Person("alice", List.of("@sre-oncall")), BOB, new Person("bob", List.of()));
  private static final String SECRET = "signing-secret-of-tests";
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  public final MovedClock clock = new MovedClock();
  public final TasukiConfiguration configuration;
  public final FakeSlack slack;
  public final List<PageRequest> paged = new CopyOnWriteArrayList<>();
  final RecordingRunService service = new RecordingRunService();
  public final RecordingIncidents incidents = new RecordingIncidents();
  final RecordingStatus status = new RecordingStatus();
  final RecordingStanding standing = new RecordingStanding();
  final List<String> audited = new CopyOnWriteArrayList<>();
  public final SlackApi api;
  public final Announcer announcer;
  private final SlackEndpoint endpoint;
  private final LoopbackHttp starter;

  public SlackFixture() throws IOException {
    this(Duration.ofSeconds(5));
  }

  public SlackFixture(Duration timeout) throws IOException {
    this(timeout, "signing-secrets: [env:SIGNING]");
  }

  /** With these keys of the section {@code slack}. */
  public SlackFixture(Duration timeout, String keys) throws IOException {

    slack =
        FakeSlack.start(
            new FakeSlack.Options(
                0,
                TOKEN,
                "T0SANDBOX",
                CHANNEL,
                "ops",
                SECRET,
                List.of(
                    new SlackUser(ALICE, "alice"),
                    new SlackUser(BOB, "bob"),
                    new SlackUser(STRANGER, "stranger")),
                clock));
    slack.waitLonger();
    api = new SlackApi(slack.api(), () -> TOKEN, timeout);
    configuration = configuration(keys);
    announcer = announcer(Locale.ENGLISH);
    endpoint =
        new SlackEndpoint(
            new SlackEndpoint.Settings(
                configuration,
                Secrets.of(Map.of("BOT", TOKEN, "SIGNING", SECRET, "APP", slack.appToken())),
                user -> Optional.ofNullable(PEOPLE.get(user)),
                (user, _) -> audited.add(user),
                () -> false,
                clock),
            service,
            incidents,
            status,
            standing);
    starter = LoopbackHttp.start(0, request -> Optional.of(enter(request)));
    slack.connect(URI.create(starter.url()));
  }

  private TasukiConfiguration configuration(String keys) throws IOException {
    Path file = Files.createTempFile("tasuki", ".yml");
    Files.writeString(
        file,
        """
        clusters:
          prod-a: { kubeconfig: unused, owner: "@sre-oncall" }
          prod-b: { kubeconfig: unused }
        people:
          members: { alice: { slack-user: U0ALICE }, bob: { slack-user: U0BOB } }
          groups: { "@sre-oncall": { members: [alice], slack-group: S0ONCALL } }
        slack: { api: "%s", channel: C0SANDBOX, team: T0SANDBOX, bot-token: "env:BOT", %s }
        """
            .formatted(slack.api(), keys));
    Loaded loaded = ConfigurationReader.read(file, new TreeMap<>());
    Files.delete(file);
    return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text()));
  }

  public Announcer announcer(Locale language) {
    return announcer(language, Optional.empty());
  }

  public Announcer announcer(Locale language, Optional<SharedStore> store) {
    SlackRouting routing = configuration.slack().orElseThrow().routing();
    return new Announcer(
        api,
        new Announcer.Settings(
            view -> routing.of(view.runbook(), view.target(), CHANNEL),
            channel -> routing.language(channel).orElse(language),
            _ -> true,
            store,
            clock),
        around(),
        new IncidentRouting(Optional.of(incidents)));
  }

  /** Alice is on call, bob stands behind; a pager that notes whom it woke. */
  MessageContext around() {
    People people =
        new People(
            configuration.people().members(),
            new TreeMap<>(
                Map.of(
                    "@sre-oncall",
                    new Group(
                        "@sre-oncall",
                        List.of("alice"),
                        "@leads",
                        Optional.empty(),
                        Optional.empty()),
                    "@sre",
                    new Group(
                        "@sre", List.of("alice"), "@leads", Optional.empty(), Optional.empty()),
                    "@leads",
                    new Group("@leads", List.of("bob")))));
    return new MessageContext(
        new Mentions(
            people,
            new Policy(
                List.of(),
                List.of(new Allowance(List.of("execute"), List.of(), List.of(), List.of("@sre"))),
                Optional.empty()),
            InstantSource.system()),
        run -> "https://temporal.example.com/runs/" + run.id().replace(":", "%3A"),
        request -> {
          paged.add(request);
          return new Paged(request.groups(), List.of());
        });
  }

  /** The messages of the thread with this text, oldest first. */
  public List<String> replies(String text) {
    return slack.messages().stream()
        .filter(message -> message.thread().isPresent())
        .map(message -> message.text() + "\n" + Json.write(message.blocks()))
        .filter(message -> message.contains(text))
        .toList();
  }

  private LoopbackHttp.Response enter(LoopbackHttp.Request request) {
    try {
      SlackEndpoint.Answer answer =
          endpoint.enter(
              request.body().bytes(),
              Maps.transformValues(request.headers(), value -> List.of(value)));
      return new LoopbackHttp.Response(
          answer.status(), answer.contentType().orElse("text/plain"), Content.of(answer.body()));
    } catch (RunbookException e) {
      return LoopbackHttp.Response.text(401, String.valueOf(e.getMessage()));
    }
  }

  public SortedMap<String, String> announce(RunView view, SortedMap<String, String> known) {
    return announcer.run(new Announcement(view, Views.REFERENCE, known)).messages();
  }

  /** The message with buttons. */
  public ChannelMessage question() {
    return slack.messages().stream().filter(m -> m.thread().isPresent()).findFirst().orElseThrow();
  }

  /** Waits until a user was told that many things, and answers them all as one text. */
  String told(String user, int number) {
    var _ = Await.until(PATIENCE, () -> slack.ephemeral(user).size() >= number);
    assertThat(slack.ephemeral(user)).hasSizeGreaterThanOrEqualTo(number);
    return String.join("\n", slack.ephemeral(user).stream().map(EphemeralMessage::text).toList());
  }

  @Override
  public void close() {
    starter.close();
    endpoint.close();
    slack.close();
    api.close();
  }
}
