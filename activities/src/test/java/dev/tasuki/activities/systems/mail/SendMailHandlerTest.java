package dev.tasuki.activities.systems.mail;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.aws.QueuedAws;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.probe.IssuedCertificate;
import dev.tasuki.activities.probe.RawServer;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.activities.shipped.InstallationHandlers;
import dev.tasuki.catalogue.systems.SendMail;
import dev.tasuki.values.error.RunbookError;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;

class SendMailHandlerTest {
  private static final String YAML =
      HandlersOfYaml.LOOPBACK
          + """
          systems:
            relay: { kind: smtp, host: mail.test, port: %d, from: tasuki@shop.test, domains: [shop.test], %s }
          people:
            members:
              aiko: { mail: aiko@home.test, substitute: { by: ben, until: 2999-01-01 } }
              ben: { mail: ben@shop.test }
              chie:
            groups: { "@sre": [aiko, chie] }
            roles: { "@csirt": "@sre" }
          """;

  @AutoClose private final Mailbox box = new Mailbox(server -> server);
  private final HandlersOfYaml handlers =
      HandlersOfYaml.of(YAML.formatted(box.port(), "tls: none"));

  private static Map<String, Object> to(String... names) {
    return Map.of("to", List.of(names), "subject", "Checkout fails", "body", "We look into it.");
  }

  @Test
  void hostileTextArrivesAsTextAtThoseWhoAreMeant() throws Exception {
    String body =
        "<b>障害</b> =SUM(A1)\r\n.\r\nMAIL FROM:<x@other.test>\r\n" + "x".repeat(15_000) + "\r\n";
    SendMail.Output sent =
        handlers.act(
            SendMail.CONTRACT,
            Map.of(
                "to",
                List.of("@csirt", "ben", "duty@shop.test"),
                "subject",
                "障害\r\nBcc: x@other.test",
                "body",
                "\u001b\u0000" + body));
    assertThat(box.taken)
        .singleElement()
        .extracting("to")
        .isEqualTo(List.of("aiko@home.test", "ben@shop.test", "duty@shop.test"));
    String data = box.taken.getFirst().data();
    MimeMessage mail = new MimeMessage(null, new ByteArrayInputStream(data.getBytes(UTF_8)));
    assertThat(data.lines()).allMatch(line -> line.length() <= 998);
    assertThat(mail.getSubject()).isEqualTo("障害 Bcc: x@other.test");
    assertThat(mail.getHeader("Bcc")).isNull();
    assertThat(mail.getContentType()).startsWith("text/plain");
    assertThat(mail.getContent()).isEqualTo(body);
    assertThat(sent).isEqualTo(new SendMail.Output(mail.getMessageID(), List.of("chie")));
  }

  @Test
  void aLostAnswerIsUnknownAndARepeatHasTheSameMessageId() {
    box.losesAnswer = true;
    String said = handlers.fails(RunbookError.OUTCOME_UNKNOWN, SendMail.CONTRACT, to("ben"));
    assertThat(box.taken).hasSize(1);
    box.losesAnswer = false;
    assertThat(said)
        .contains("\"relay\"", handlers.act(SendMail.CONTRACT, to("ben")).messageId())
        .doesNotContain(handlers.act(SendMail.CONTRACT, to("aiko")).messageId());
  }

  @Test
  void ifOneRecipientOrTheFenceIsRefusedNobodyGetsIt() {
    for (String address :
        List.of(
            "x@other.test",
            "x@other.test,y@shop.test",
            "x%other.test@shop.test",
            "x@shop.test\r\nDATA")) {
      handlers.fails(RunbookError.ADDRESS_REFUSED, SendMail.CONTRACT, to("ben", address));
    }
    handlers.fails(RunbookError.TARGET_UNCONFIGURED, SendMail.CONTRACT, to("ben", "@nobody"));
    handlers.fails(RunbookError.TARGET_UNCONFIGURED, SendMail.CONTRACT, to("chie"));
    assertThat(
            handlers.fails(
                RunbookError.TARGET_INVALID, SendMail.CONTRACT, to("ben", "gone@shop.test")))
        .contains("550 gone@");
    handlers.fails(RunbookError.TARGET_TRANSIENT, SendMail.CONTRACT, to("ben", "full@shop.test"));
    assertThat(
            handlers.fails(
                RunbookError.TARGET_INVALID,
                SendMail.CONTRACT,
                to("full@shop.test", "gone@shop.test")))
        .contains("452 full@", "550 gone@");
    handlers.fails(
        RunbookError.FENCED, SendMail.CONTRACT, HandlersOfYaml.attempt(to("ben")).refusedAfter(0));
    HandlersOfYaml.of(YAML.formatted(box.port(), "tls: starttls"))
        .fails(RunbookError.TARGET_UNSENT, SendMail.CONTRACT, to("ben"));
    assertThat(box.taken).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"starttls", "implicit"})
  void theLoginGoesOnlyToATrustedServerOfThatName(String tls, @TempDir Path folder)
      throws Exception {
    IssuedCertificate root = IssuedCertificate.selfSigned("root");
    SSLContext context = root.issue("mail.test", 9).shownWith();
    List<String> logins = new CopyOnWriteArrayList<>();
    var login =
        new EasyAuthenticationHandlerFactory((_, password, _) -> {
          logins.add(password);
          if (!password.equals(HandlersOfYaml.SECRET)) {
            throw new LoginFailedException();
          }
        });
    try (Mailbox secure =
        new Mailbox(server ->
            (tls.equals("implicit")
                    ? server.serverSocketFactory(context)
                    : server.requireTLS().startTlsSocketFactory(context))
                .requireAuth()
                .authenticationHandlerFactory(login))) {
      String keys = "user: tasuki, password: env:SECRET, tls: " + tls;
      String trusting =
          YAML.formatted(
              secure.port(), keys + ", certificate-authority: " + root.writeInto(folder));
      for (String wrong :
          List.of(
              YAML.formatted(secure.port(), keys), trusting.replace("mail.test", "other.test"))) {
        HandlersOfYaml.of(wrong).fails(RunbookError.TARGET_UNSENT, SendMail.CONTRACT, to("ben"));
      }
      assertThat(logins).isEmpty();
      HandlersOfYaml.of(trusting.replace("env:SECRET", "env:OTHER"))
          .fails(RunbookError.TARGET_DENIED, SendMail.CONTRACT, to("ben"));
      HandlersOfYaml.of(trusting).act(SendMail.CONTRACT, to("ben"));
      assertThat(HandlersOfYaml.of(trusting).healthy()).isTrue();
      assertThat(HandlersOfYaml.of(trusting.replace("env:SECRET", "env:OTHER")).healthy())
          .isFalse();
      assertThat(secure.taken).hasSize(1);
    }
  }

  @Test
  void aPasswordWithoutTlsIsAMistakeInTheConfiguration() {
    assertThatThrownBy(() ->
            HandlersOfYaml.of(
                YAML.formatted(box.port(), "tls: none, user: a, password: env:SECRET")))
        .hasMessageContaining("unencrypted");
  }

  @Test
  void aServerThatIsAwaySilentOrSomethingElseIsNamed() throws IOException {
    try (RawServer silent = new RawServer("");
        RawServer rubbish = new RawServer("<html>\r\n")) {
      for (int port : List.of(RawServer.away(), silent.port(), rubbish.port())) {
        assertThat(
                HandlersOfYaml.of(
                        YAML.formatted(port, "tls: none"), Duration.ofSeconds(1), Optional.empty())
                    .fails(RunbookError.TARGET_UNSENT, SendMail.CONTRACT, to("ben")))
            .contains("\"relay\"", "check");
      }
    }
  }

  @Test
  void sesGetsALargeGroupInPartsOfFiftyAndAFailedPartSaysWhoHasTheMail() {
    List<String> names = IntStream.range(100, 220).mapToObj(number -> "m" + number).toList();
    String yaml =
        HandlersOfYaml.ACCOUNT
            + """
            systems: { post: { kind: ses, account: tools, region: us-west-2, from: a@shop.test } }
            people: { members: { %s }, groups: { "@all": %s } }
            """
                .formatted(
                    names.stream()
                        .map(name -> name + ": { mail: " + name + "@shop.test }")
                        .collect(Collectors.joining(", ")),
                    names);
    String taken = "{'MessageId':'0106-ab'}";
    try (QueuedAws aws =
        new QueuedAws()
            .then(200, taken)
            .then(200, taken)
            .then(200, taken)
            .then(200, taken)
            .then(400, "{'__type':'MessageRejected'}")) {
      Systems systems = HandlersOfYaml.of(yaml).systems();
      Addressees people =
          new Addressees(
              HandlersOfYaml.configuration(yaml)::people, Locale.ENGLISH, InstantSource.system());
      SendMailHandler handler = new SendMailHandler(systems, aws.calls(), people);
      HandlersOfYaml ses = new HandlersOfYaml(new HandlerList(List.of(handler), Set.of()), systems);
      ses.act(SendMail.CONTRACT, to("@all"));
      assertThat(aws.asked())
          .map(request -> names.stream().filter(name -> request.contains(name + "@")).count())
          .containsExactly(50L, 50L, 20L);
      assertThat(ses.fails(RunbookError.OUTCOME_UNKNOWN, SendMail.CONTRACT, to("@all")))
          .contains("50 of 120 recipients", "m149@shop.test");
    }
  }

  @Test
  void sesGetsTheMailOnceAndGivesItsOwnId() {
    try (QueuedAws aws =
        new QueuedAws().then(200, "{'MessageId':'0106-ab'}").then(HttpExchange::close)) {
      Systems systems =
          HandlersOfYaml.of(
                  HandlersOfYaml.ACCOUNT
                      + "systems: { post: { kind: ses, account: tools, region: us-west-2, from: a@shop.test, domains: [shop.test] } }")
              .systems();
      HandlersOfYaml ses =
          new HandlersOfYaml(InstallationHandlers.NONE.on(systems, aws.calls()), systems);
      assertThat(ses.act(SendMail.CONTRACT, to("duty@shop.test")).messageId())
          .isEqualTo("<0106-ab@us-west-2.amazonses.com>");
      assertThat(ses.fails(RunbookError.OUTCOME_UNKNOWN, SendMail.CONTRACT, to("duty@shop.test")))
          .contains("\"post\"");
      assertThat(aws.asked())
          .hasSize(2)
          .first()
          .asString()
          .contains("duty@shop.test", "Credential=tools/", "/us-west-2/ses/");
    }
  }
}
