package dev.tasuki.activities.notice;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.activities.incident.RecordedIncidents;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.activities.systems.mail.Mailbox;
import dev.tasuki.activities.systems.pager.PageGroups;
import dev.tasuki.activities.systems.phone.FakeTwilio;
import dev.tasuki.activities.webhook.ChatWebhooks;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityOptions;
import io.temporal.activity.DynamicActivity;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.common.RetryOptions;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.common.converter.EncodedValues;
import io.temporal.common.converter.JacksonJsonPayloadConverter;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.workflow.DynamicWorkflow;
import io.temporal.workflow.Workflow;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Through Temporal, whose heartbeats carry what was sent from one attempt to the next. */
class DeliverNoticeIT {
  private static final String YAML =
      HandlersOfYaml.LOOPBACK
          + """
          people:
            members:
              aiko: { mail: aiko@shop.test, phone: "+819012345678", language: ja }
              ben: { mail: ben@shop.test }
              chie: {}
              ada: { mail: gone@shop.test }
              abe: { mail: full@shop.test }
            groups: { "@sre": [aiko, ben, chie], "@csirt": [aiko], "@dev": [chie] }
          links: { starter: "https://tasuki.shop.test" }
          console: { enabled: true }
          systems:
            relay: { kind: smtp, host: mail.test, port: %d, from: tasuki@shop.test, tls: none }
            voice: { %s, flow: %s }
          """;

  private static volatile DynamicActivity current = _ -> "";

  @AutoClose private static final TestWorkflowEnvironment TEMPORAL = temporal();

  @AutoClose private final Mailbox box = new Mailbox(server -> server);
  @AutoClose private final FakeTwilio twilio = new FakeTwilio();
  @AutoClose private final LoopbackServer pager = new LoopbackServer(this::page);
  private final List<String> paged = new CopyOnWriteArrayList<>();
  private final List<String> links = new CopyOnWriteArrayList<>();
  private final Map<String, Integer> refused = new ConcurrentHashMap<>();

  /** The worker dies before it answers its first attempt. */
  private volatile boolean dies;

  private volatile Runnable beforeSecondAttempt = () -> {};

  /** Delivers once, with repeats. */
  public static final class OneNotice implements DynamicWorkflow {
    @Override
    public Object execute(EncodedValues arguments) {
      return Workflow.newUntypedActivityStub(
              ActivityOptions.newBuilder()
                  .setStartToCloseTimeout(Duration.ofMinutes(6))
                  .setHeartbeatTimeout(Duration.ofMinutes(3))
                  .setRetryOptions(
                      RetryOptions.newBuilder()
                          .setMaximumAttempts(5)
                          .setInitialInterval(Duration.ofMillis(1))
                          .build())
                  .build())
          .execute("deliver", IncidentTold.class, arguments.get(0, IncidentDelivery.class));
    }
  }

  private static TestWorkflowEnvironment temporal() {
    TestWorkflowEnvironment temporal =
        TestWorkflowEnvironment.newInstance(
            TestEnvironmentOptions.newBuilder()
                .setUseTimeskipping(false)
                .setWorkflowClientOptions(
                    WorkflowClientOptions.newBuilder()
                        .setDataConverter(
                            DefaultDataConverter.newDefaultInstance()
                                .withPayloadConverterOverrides(
                                    new JacksonJsonPayloadConverter(Json.mapper())))
                        .build())
                .build());
    Worker worker = temporal.newWorker("tasuki");
    worker.registerWorkflowImplementationTypes(OneNotice.class);
    DynamicActivity activity = arguments -> current.execute(arguments);
    worker.registerActivitiesImplementations(activity);
    temporal.start();
    return temporal;
  }

  private void page(HttpExchange exchange) throws IOException {
    JsonNode event = Json.mapper().readTree(exchange.getRequestBody());
    String key = event.path("routing_key").asText();
    int status = refused.getOrDefault(key, 202);
    if (status == 202) {
      paged.add(
          String.join(
              " ",
              key,
              event.path("event_action").asText(),
              event.path("dedup_key").asText(),
              event.at("/payload/summary").asText()));
      links.add(event.at("/links/0/href").asText());
    }
    LoopbackServer.answer(exchange, status, "application/json", "{}");
  }

  private IncidentTold deliver(
      String restrictedTo, IncidentNotice.Kind kind, PagingMethod way, int round, String... to) {
    String yaml = YAML.formatted(box.port(), twilio.keys(), FakeTwilio.FLOW);
    TasukiConfiguration configuration = HandlersOfYaml.configuration(yaml);
    DeliverNotice notices =
        new DeliverNotice(
            configuration,
            new Addressees(configuration.people(), Locale.ENGLISH, InstantSource.system()),
            _ -> Optional.empty(),
            HandlersOfYaml.of(yaml).handlers(),
            new PageGroups(
                pager.url(),
                Outbound.UNSET,
                Locale.ENGLISH,
                group -> Optional.of(group).filter(one -> !one.equals("@dev")),
                ConsoleLinks.of(configuration)),
            new ChatNotices(
                Optional.empty(),
                new ChatWebhooks(Systems.NONE),
                _ -> Optional.empty(),
                configuration));
    current =
        arguments -> {
          int attempt = Activity.getExecutionContext().getInfo().getAttempt();
          if (attempt == 2) {
            beforeSecondAttempt.run();
          }
          IncidentTold told = notices.run(arguments.get(0, IncidentDelivery.class));
          if (dies && attempt == 1) {
            throw new IllegalStateException("the worker died");
          }
          return told;
        };
    IncidentNotice notice =
        new IncidentNotice(
            IncidentNotice.callKey(RecordedIncidents.ID, "call-1", round, way),
            kind,
            List.of(to),
            way,
            "call-1",
            "",
            Optional.empty(),
            Optional.empty(),
            round,
            RecordedIncidents.OPENED);
    WorkflowStub workflow =
        TEMPORAL
            .getWorkflowClient()
            .newUntypedWorkflowStub(
                "notice", WorkflowOptions.newBuilder().setTaskQueue("tasuki").build());
    workflow.start(
        new IncidentDelivery(
            RecordedIncidents.view(restrictedTo, List.of()), notice, new TreeMap<>()));
    return workflow.getResult(IncidentTold.class);
  }

  private IncidentTold call(PagingMethod way, String... to) {
    return deliver("", IncidentNotice.Kind.CALL, way, 1, to);
  }

  @Test
  void eachPersonGetsOneMailThoughTheWorkerDies() {
    dies = true;
    IncidentTold told = call(PagingMethod.MAIL, "@sre", "nobody");
    assertThat(box.taken)
        .extracting(Mailbox.Delivery::to)
        .containsExactly(List.of("aiko@shop.test"), List.of("ben@shop.test"));
    assertThat(box.taken.getLast().data()).contains("INC-2026-0142 SEV3: Checkout fails");
    assertThat(told.reached()).containsExactly("aiko", "ben");
    assertThat(Text.inEnglish(told.missedTexts()))
        .containsExactly(
            "chie has no mail address in tasuki.yml", "nobody stands for nobody who can be told");
  }

  @Test
  void anAddressThatIsRefusedForGoodOrForNowKeepsTheMailFromNobodyElse() {
    IncidentTold told = call(PagingMethod.MAIL, "abe", "ada", "ben");
    assertThat(box.taken)
        .extracting(Mailbox.Delivery::to)
        .containsExactly(List.of("ben@shop.test"));
    assertThat(told.reached()).containsExactly("ben");
    assertThat(Text.inEnglish(told.missedTexts()))
        .satisfiesExactly(
            abe -> assertThat(abe).startsWith("abe was not reached").contains("452"),
            ada -> assertThat(ada).startsWith("ada was not reached").contains("550"));
  }

  @Test
  void aMailWhoseAnswerIsLostIsSaidToBeUnknownAndNotSentAgain() {
    box.losesAnswer = true;
    dies = true;
    assertThat(Text.inEnglish(call(PagingMethod.MAIL, "ben").missedTexts()))
        .containsExactly("whether ben was reached is not known; it is not sent again");
    assertThat(box.taken).hasSize(1);
  }

  @Test
  void aKeyOfThePhoneAnswersAndNobodyIsRungTwice() {
    twilio.ending = "acknowledged";
    dies = true;
    assertThat(call(PagingMethod.PHONE, "@sre").acknowledgedBy()).contains("aiko");
    assertThat(twilio.calls).singleElement().asString().contains("+819012345678", "応答してください");
  }

  @Test
  void aCallThatWasRefusedForNowIsMadeByTheNextAttempt() {
    twilio.faults.put("POST", 429);
    beforeSecondAttempt = twilio.faults::clear;
    assertThat(Text.inEnglish(call(PagingMethod.PHONE, "aiko").missedTexts()))
        .containsExactly("aiko did not pick up the phone");
    assertThat(twilio.calls).hasSize(1);
  }

  @Test
  void aPagerThatFailsKeepsNoOtherGroupFromBeingPaged() {
    refused.put("@sre", 400);
    IncidentTold told = call(PagingMethod.PAGER, "@sre", "@dev", "@csirt");
    assertThat(told.reached()).containsExactly("@csirt");
    assertThat(Text.inEnglish(told.missedTexts()))
        .hasSize(2)
        .contains("@dev has no pager in tasuki.yml");
    assertThat(told.again()).isFalse();

    paged.clear();
    refused.put("@sre", 503);
    IncidentTold first = call(PagingMethod.PAGER, "@sre", "@csirt");
    assertThat(first.reached()).containsExactly("@csirt");
    assertThat(Text.inEnglish(first.missedTexts()))
        .singleElement()
        .asString()
        .contains("@sre is not confirmed", "503");
    assertThat(first.again()).isTrue();
    refused.clear();
    assertThat(call(PagingMethod.PAGER, "@sre", "@csirt").reached())
        .containsExactly("@csirt", "@sre");
    assertThat(paged.getFirst()).startsWith("@csirt");
    assertThat(paged).allMatch(page -> page.contains("trigger INC-2026-0142:call-1:1:pager"));
  }

  @Test
  void pagesAndMailsLinkToTheIncidentInTheConsole() {
    String page = "https://tasuki.shop.test/console/incidents/INC-2026-0142";
    call(PagingMethod.PAGER, "@sre");
    call(PagingMethod.MAIL, "ben");
    assertThat(links).containsExactly(page);
    assertThat(box.taken.getLast().data().replace("=\r\n", "")).contains(page);
  }

  @Test
  void theEndOfACallResolvesEachOfItsRounds() {
    deliver("", IncidentNotice.Kind.CALL_OVER, PagingMethod.PAGER, 2, "@sre");
    assertThat(paged)
        .containsExactly(
            "@sre resolve INC-2026-0142:call-1:1:pager ",
            "@sre resolve INC-2026-0142:call-1:2:pager ");
  }

  @Test
  void aRestrictedIncidentReachesOnlyItsGroupAndWithoutItsTitle() {
    deliver("@csirt", IncidentNotice.Kind.CALL, PagingMethod.PAGER, 1, "@sre");
    deliver("@csirt", IncidentNotice.Kind.CALL, PagingMethod.MAIL, 1, "ben");
    assertThat(box.taken).isEmpty();
    assertThat(paged).singleElement().asString().startsWith("@csirt").doesNotContain("Checkout");
  }
}
