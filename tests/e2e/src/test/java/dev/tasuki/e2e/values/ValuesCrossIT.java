package dev.tasuki.e2e.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.StoredFiles;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.signed.WorkflowIds;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.error.RunbookError;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What reaches a target equals what was given, or the run refuses before it asks. Seeded values
 * cross from every {@link Entrance} to every exit. {@code -Dtasuki.seed=N} gives other values.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ValuesCrossIT {
  private static final Pattern CSV_FIELD =
      Pattern.compile("(?:\"((?:[^\"]++|\"\")*+)\"|([^,\r]*))(,|\r\n)");

  /** The runs go on side by side, and the test of each entrance waits for its own. */
  private static final Map<Entrance, Future<Crossing>> CROSSINGS = new EnumMap<>(Entrance.class);

  @TempDir private static Path folder;

  @AutoClose("shutdownNow")
  private static ExecutorService users;

  @AutoClose("shutdownNow")
  private static WorkflowServiceStubs service;

  @AutoClose private static ValuesSandbox here;
  private static EntranceStarts starts;
  private static Recovery runs;

  /** A run that has ended, with its approval request. */
  private record Crossing(String run, JsonNode request) {}

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(SshHosts.isPossible(), "test hosts need root on Debian");
    here = new ValuesSandbox(folder);
    here.start(folder);
    service =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .setTarget(here.sandbox.temporalAddress())
                .build());
    starts = new EntranceStarts(here, WorkflowClient.newInstance(service));
    runs = Recovery.watching(here.sandbox);
    users = Executors.newVirtualThreadPerTaskExecutor();
    Future<Crossing> answers =
        users.submit(() ->
            attend(
                starts.byApi(
                    ValuesRunbooks.OF_ANSWERS, GivenValues.read("{\"tag\": \"kubernetes\"}")),
                true));
    for (Entrance entrance : Entrance.values()) {
      CROSSINGS.put(
          entrance,
          Entrance.ANSWERS.contains(entrance)
              ? answers
              : users.submit(() -> attend(starts.start(entrance), false)));
    }
  }

  private static Crossing attend(String run, boolean retries) {
    String undone = WorkflowIds.ofChild(run, "back");
    for (String held : retries ? List.of(run, undone) : List.<String>of()) {
      assertThat(awaitUser(held).open().held())
          .extracting(HeldStep::path)
          .as("%s", awaitUser(held).open())
          .containsExactly("fromRetry");
      String said =
          new Cli(here.sandbox, DemoPerson.TARO)
              .say("retry", held, "--input", "value=" + ValuesSandbox.answerOf(Entrance.RETRY));
      runs.await(
          held,
          "goes on after: " + said,
          view -> view.open().held().stream().noneMatch(it -> it.path().equals("fromRetry")));
    }
    awaitRequest(undone);
    approve(undone);
    awaitRequest(run);
    // A run shows its request while it still drains for the next execution.
    assertThat(Await.until(Duration.ofMinutes(3), () -> hasContinued(run)))
        .as("%s goes on in a new execution", run)
        .isTrue();
    awaitRequest(run);
    JsonNode request = GivenValues.read(get("runs/" + run)).findParent("ask");
    approve(run);
    RunView end =
        runs.await(run, "ends", view -> view.state().ended() || !view.open().held().isEmpty());
    assertThat(end.state()).as("%s", end.open().held()).isEqualTo(RunState.DONE);
    return new Crossing(run, request);
  }

  private static boolean hasContinued(String run) {
    WorkflowExecutionDescription latest = starts.temporal().newUntypedWorkflowStub(run).describe();
    return !latest.getExecution().getRunId().equals(latest.getFirstRunId());
  }

  private static RunView awaitUser(String run) {
    var _ =
        Await.until(
            Duration.ofMinutes(3),
            () ->
                here.sandbox
                        .api()
                        .get("/api/v1/runs/" + run, here.sandbox.person(DemoPerson.HANAKO))
                        .status()
                    == 200);
    return runs.await(
        run,
        "needs a user",
        view ->
            view.state().ended()
                || !view.open().held().isEmpty()
                || !view.open().approvals().isEmpty());
  }

  private static void awaitRequest(String run) {
    RunView view = awaitUser(run);
    assertThat(view.open().approvals()).as("%s %s", view.progress(), view.open().held()).hasSize(1);
  }

  /** A decision that got no answer in time may have counted, so the run says whether it did. */
  private static void approve(String run) {
    DemoPerson hanako = here.sandbox.person(DemoPerson.HANAKO);
    runs.await(
        run,
        "is approved",
        view ->
            view.open().approvals().stream()
                .map(request -> DecisionRequest.on(request, Verdict.APPROVE, ""))
                .allMatch(
                    decision -> here.sandbox.api().decide(run, hanako, decision).status() == 200));
  }

  /** The worker is busy with all runs at once, and may not answer a query in time. */
  private static String get(String path) {
    StarterApi api = here.sandbox.api();
    return api.insist(
            Duration.ofMinutes(2),
            () -> api.get("/api/v1/" + path, here.sandbox.person(DemoPerson.HANAKO)))
        .body();
  }

  /** As {@code uuid(run.id)}. */
  private static String key(String run) {
    return UUID.nameUUIDFromBytes(run.getBytes(UTF_8)).toString();
  }

  /** It comes first, because its runs leave a slow worker no time for the queries of the others. */
  @ParameterizedTest
  @EnumSource
  @Order(1)
  void everyExitGetsWhatAnEntranceWasGiven(Entrance entrance)
      throws IOException, InterruptedException, ExecutionException {
    Crossing crossing = Objects.requireNonNull(CROSSINGS.get(entrance)).get();
    boolean isAnswer = Entrance.ANSWERS.contains(entrance);
    ObjectNode given =
        isAnswer ? ValuesSandbox.answerOf(entrance) : new GivenValues(entrance).parameters();
    String source = isAnswer ? entrance.tag() : ValuesRunbooks.PARAMETERS;
    String key = key(crossing.run());
    SoftAssertions softly = new SoftAssertions();

    exits(crossing)
        .forEach((exit, all) ->
            softly
                .assertThat(GivenValues.lines(all.path(source)))
                .as("%s, with the seed %d", exit, GivenValues.SEED)
                .containsExactlyInAnyOrderElementsOf(
                    GivenValues.lines(
                        exit.equals("Kubernetes") ? GivenValues.withoutNulls(given) : given)));
    for (String field : ValuesRunbooks.SCALARS) {
      softly
          .assertThat(here.web.read("/srv/" + key + "/" + ValuesRunbooks.variable(source, field)))
          .as("the variable of %s", field)
          .isEqualTo(GivenValues.typed(field, given.get(field)) + "\n");
    }
    List<List<String>> table = csv(get("runs/" + crossing.run() + "/tables/rows"));
    List<String> row = table.get(1 + Math.max(0, Entrance.ANSWERS.indexOf(entrance)));
    given.forEachEntry((field, value) -> {
      String cell = row.get(table.getFirst().indexOf(field));
      if (value.isTextual() || value.isNull()) {
        // An apostrophe keeps a spreadsheet from taking a text for a formula.
        softly
            .assertThat(cell)
            .as("%s in CSV", field)
            .isIn(value.asText(""), "'" + value.asText(""));
      } else {
        softly
            .assertThat(GivenValues.lines(GivenValues.read(cell)))
            .as("%s in CSV", field)
            .isEqualTo(GivenValues.lines(value));
      }
    });
    softly.assertAll();
  }

  /** What each exit that takes JSON has got of {@code vars.all}. */
  private static Map<String, JsonNode> exits(Crossing crossing) throws IOException {
    String key = key(crossing.run());
    JsonNode undo =
        GivenValues.read(
            here.bodies.getOrDefault(key(WorkflowIds.ofChild(crossing.run(), "back")), "{}"));
    Map<String, JsonNode> exits = new TreeMap<>();
    exits.put("HTTP", GivenValues.read(here.bodies.getOrDefault(key, "{}")));
    exits.put("a script", GivenValues.read(here.web.read("/srv/" + key + "/ALL")));
    exits.put(
        "Kubernetes",
        JsonNodeFactory.instance.arrayNode().addAll(here.cluster().objects()).findPath(key));
    exits.put(
        "AWS",
        here.sandbox.aws().requests().stream()
            .map(request -> request.parameters().at("/Entries/0"))
            .filter(entry -> entry.path("Source").asText().equals(key))
            .map(entry -> GivenValues.read(entry.path("Detail").asText()))
            .findFirst()
            .orElseThrow());
    exits.put("a plug-in", GivenValues.read(Files.readString(here.pluginFiles.resolve(key))));
    exits.put("an undo", undo.path("saved"));
    exits.put("the input that an undo reads", undo.path("input"));
    exits.put("the approval request", crossing.request().findPath("body"));
    exits.put("the journal", journalled(key));
    return exits;
  }

  /** The body of the HTTP request with this key, as the journal's files have it. */
  private static JsonNode journalled(String key) throws IOException {
    try (Stream<Path> files = StoredFiles.in(here.sandbox.folder().resolve("journal"))) {
      for (Path file : files.toList()) {
        for (String line : Files.readAllLines(file)) {
          for (JsonNode input :
              line.contains(key)
                  ? GivenValues.read(line).findParents("body")
                  : List.<JsonNode>of()) {
            if (input.at("/params/name").asText().equals(key)) {
              return input.get("body");
            }
          }
        }
      }
    }
    throw new AssertionError("the journal has no request to " + key);
  }

  private static List<List<String>> csv(String text) {
    List<List<String>> rows = new ArrayList<>();
    List<String> row = new ArrayList<>();
    for (MatchResult field : CSV_FIELD.matcher(text.substring(1)).results().toList()) {
      row.add(field.group(1) == null ? field.group(2) : field.group(1).replace("\"\"", "\""));
      if (!field.group(3).equals(",")) {
        rows.add(row);
        row = new ArrayList<>();
      }
    }
    return rows;
  }

  private static void assertRefusedUnasked(String run, String why) {
    RunView view = awaitUser(run);
    assertThat(view.open().approvals()).isEmpty();
    assertThat(view.open().held())
        .singleElement()
        .satisfies(held -> {
          assertThat(held.code()).isEqualTo(RunbookError.VALUE_ALTERED.id());
          assertThat(held.why()).contains(why);
        });
  }

  @Test
  void aMaskedOrShortenedFieldOfAnAlertReachesNoChange() {
    String masked =
        here.alert("evict", GivenValues.read("{\"key\": \"token:4711\"}")).runs().getFirst();
    String shortened =
        here.alert("evict " + "long ".repeat(50), GivenValues.read("{}")).runs().getFirst();
    String real =
        here.alert("evict", GivenValues.read("{\"key\": \"a:1\", \"other\": \"token:4711\"}"))
            .runs()
            .getFirst();

    assertRefusedUnasked(masked, "detail.key of the alert");
    assertRefusedUnasked(shortened, "title of the alert");
    awaitRequest(real);
    runs.order(masked, DemoPerson.HANAKO, awaitUser(masked).open().held().getFirst(), WayOn.ABORT);
    runs.awaitEnd(masked);
    assertThat(new Cli(here.sandbox, DemoPerson.TARO).say("rerun", masked, "--yes"))
        .contains("key")
        .doesNotContain("Started");
  }

  @ParameterizedTest
  @CsvSource({"queue, Orders_EU", "queue, ''", "count, many", "tier, bronze"})
  void anInvalidValueOfAnAlertNeverBecomesTheDefault(String field, String value) {
    JsonNode answer =
        GivenValues.read(
            here.alert("evict", JsonNodeFactory.instance.objectNode().put(field, value)).body());

    assertThat(answer.path("runs")).isEmpty();
    assertThat(answer.at("/notStarted/0/message").asText()).contains(field);
  }

  @ParameterizedTest
  @CsvSource({
    "real0, 12345678901234567.89",
    "real0, 9007199254740993",
    "real0, 1e400",
    "whole0, 12345678901234567890",
    "items, '[\"a\", null]'",
    "blank, null"
  })
  void aValueThatItsParameterCannotHoldStartsNothing(String name, String json) {
    ObjectNode given = ValuesRunbooks.given(Entrance.API).set(name, GivenValues.read(json));

    for (String answer :
        List.of(
            starts.postToApi("pass-on", "execute", given).body(), starts.proposeAsAgent(given))) {
      assertThat(answer).contains(RunbookError.PARAMETER_INVALID.id(), name);
    }
  }

  @ParameterizedTest
  @CsvSource({"list, null items", "number, rounds it"})
  void aValueThatAnExpressionCouldNotKeepIsRefused(String what, String why) {
    assertRefusedUnasked(
        starts.byApi("compute", JsonNodeFactory.instance.objectNode().put("what", what)), why);
  }
}
