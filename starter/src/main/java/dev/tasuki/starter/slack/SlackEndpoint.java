package dev.tasuki.starter.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.policy.SlackConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.starter.incident.IncidentService;
import dev.tasuki.starter.slack.dialog.Declined;
import dev.tasuki.starter.slack.dialog.Dialogs;
import dev.tasuki.starter.slack.dialog.PersonRequest;
import dev.tasuki.starter.slack.dialog.RunService;
import dev.tasuki.starter.slack.dialog.SlackReply;
import dev.tasuki.starter.slack.dialog.SlackRequest;
import dev.tasuki.starter.standing.StandingService;
import dev.tasuki.starter.status.StatusService;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies, parses and answers requests from Slack, in that order. */
public final class SlackEndpoint implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SlackEndpoint.class);
  private static final String SSL_CHECK = "ssl_check=1";
  private static final int MOST_AT_ONCE = 256;

  private final Settings settings;
  private final Optional<SlackSignature> signature;
  private final SlackCalls calls;
  private final SlackMembers people;
  private final Dialogs dialogs;
  private final Optional<SlackSocket> socket;
  private final Semaphore places = new Semaphore(MOST_AT_ONCE);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * The endpoint's dependencies.
   *
   * @param configuration must have Slack configured
   * @param people maps a Slack user id to a member
   * @param audit called for each rejected Slack user
   * @param standsBy whether the other side of a failover is active
   */
  public record Settings(
      TasukiConfiguration configuration,
      Secrets secrets,
      Function<String, Optional<Person>> people,
      BiConsumer<String, RunbookException> audit,
      BooleanSupplier standsBy,
      Clock clock) {
    SlackConfiguration slack() {
      return configuration.slack().orElseThrow();
    }
  }

  /** The HTTP response to Slack. */
  public record Answer(int status, Optional<String> contentType, String body) {}

  public SlackEndpoint(
      Settings settings,
      RunService service,
      IncidentService incidents,
      StatusService status,
      StandingService standing) {
    SlackConfiguration slack = settings.slack();
    Secrets secrets = settings.secrets();
    this.settings = settings;
    this.signature =
        slack.appToken().isPresent() && slack.signingSecrets().isEmpty()
            ? Optional.empty()
            : Optional.of(
                new SlackSignature(
                    () -> slack.signingSecrets().stream().map(secrets::find).toList(),
                    settings.clock()));
    Outbound outbound = Outbound.of(settings.configuration().outbound(), secrets);
    this.calls = new SlackCalls(slack.api(), () -> secrets.find(slack.botToken()), outbound);
    this.people = new SlackMembers(settings, calls);
    this.dialogs =
        new Dialogs(
            service, incidents, status, standing, settings.configuration(), settings.clock());
    this.socket =
        slack
            .appToken()
            .map(token ->
                new SlackSocket(calls, outbound, () -> secrets.find(token), this::answer, threads));
    socket.ifPresent(it -> it.begin(settings.standsBy()));
  }

  /** Why Socket Mode is not connected; absent if it is, or is not used. */
  public Optional<Diagnosis> socketProblem() {
    return socket.flatMap(SlackSocket::problem);
  }

  /**
   * Answers one HTTP request.
   *
   * @param body as it came, not decoded
   * @throws RunbookException {@code UNAUTHENTICATED} when Slack did not sign it
   */
  public Answer enter(byte[] body, Map<String, List<String>> headers) {
    Map<String, List<String>> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    byName.putAll(headers);
    List<String> pairs = List.of(new String(body, StandardCharsets.UTF_8).split("&", 100));
    if (pairs.contains(SSL_CHECK)) {
      // Slack's probe of our certificate; it is answered and nothing else is done.
      return new Answer(200, Optional.empty(), "");
    }
    signature
        .orElseThrow(
            () -> new Declined(RunbookError.UNAUTHENTICATED, "dialog.socket-only").inEnglish())
        .verify(
            body, first(byName, SlackSignature.TIMESTAMP), first(byName, SlackSignature.SIGNATURE));
    JsonNode payload;
    try {
      payload = payload(pairs);
    } catch (IllegalArgumentException e) {
      return new Answer(400, Optional.empty(), "");
    }
    String answer = answer(payload);
    return new Answer(
        200, Optional.of("application/json; charset=utf-8").filter(_ -> !answer.isEmpty()), answer);
  }

  private static JsonNode payload(List<String> pairs) {
    ObjectNode form = Json.mapper().createObjectNode();
    pairs.stream()
        .map(pair -> pair.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> form.put(pair[0], URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
    return form.has("payload") ? Json.read(form.path("payload").asText(), JsonNode.class) : form;
  }

  private String answer(JsonNode payload) {
    SlackRequest request = new SlackRequest(payload);
    if (request.kind() == SlackRequest.Kind.OTHER) {
      return "";
    }
    AtomicReference<Locale> chosen = new AtomicReference<>(settings.configuration().language());
    Supplier<Locale> language = () -> Objects.requireNonNull(chosen.get());
    CompletableFuture<SlackReply> work;
    try {
      PersonRequest visit = admitted(request, () -> people.configured(request));
      chosen.set(visit.language());
      if (!places.tryAcquire()) {
        throw new Declined(RunbookError.TARGET_THROTTLED, "dialog.busy");
      }
      work =
          CompletableFuture.supplyAsync(
                  () ->
                      guarded(
                          () -> {
                            PersonRequest confirmed =
                                admitted(request, () -> people.confirmed(visit));
                            chosen.set(confirmed.language());
                            return carryOut(confirmed);
                          },
                          language),
                  threads)
              .whenComplete((_, _) -> places.release());
    } catch (Declined e) {
      work = CompletableFuture.completedFuture(new SlackReply.Refused(e.markup(language.get())));
    }
    return new ReplyDelivery(request, language, calls, threads).deliver(work);
  }

  private PersonRequest admitted(SlackRequest request, Supplier<PersonRequest> check) {
    try {
      return check.get();
    } catch (Declined e) {
      settings.audit().accept(request.user(), e.inEnglish());
      throw e;
    }
  }

  /** Handles a request. If Slack's user groups cannot be listed, they grant no permissions. */
  private SlackReply carryOut(PersonRequest visit) {
    try {
      return dialogs.answer(people.withUserGroups(visit));
    } catch (SlackCalls.Failed e) {
      LOG.warn("Slack did not list its user groups: {}", e.word());
      SlackReply reply = guarded(() -> dialogs.answer(visit), visit::language);
      return reply instanceof SlackReply.Refused(var why)
          ? new SlackReply.Refused(
              why
                  + "\n"
                  + Text.of("dialog.who.groups", SlackText.line(e.word(), 100))
                      .in(visit.language()))
          : reply;
    }
  }

  private static SlackReply guarded(Supplier<SlackReply> work, Supplier<Locale> language) {
    try {
      return work.get();
    } catch (Declined e) {
      return new SlackReply.Refused(e.markup(language.get()));
    } catch (RunbookException e) {
      return new SlackReply.Refused(Declined.markup(e, language.get()));
    } catch (RuntimeException e) {
      LOG.error("a request from Slack failed by a mistake of ours", e);
      return new SlackReply.Refused(Text.of("dialog.mistake").in(language.get()));
    }
  }

  private static Optional<String> first(Map<String, List<String>> headers, String name) {
    return headers.getOrDefault(name, List.of()).stream().findFirst();
  }

  @Override
  public void close() {
    socket.ifPresent(SlackSocket::close);
    threads.close();
    calls.close();
  }
}
