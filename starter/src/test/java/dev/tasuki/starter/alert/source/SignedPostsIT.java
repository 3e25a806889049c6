package dev.tasuki.starter.alert.source;

import static dev.tasuki.starter.alert.source.SamplePosts.NOW;
import static dev.tasuki.starter.alert.source.SamplePosts.SOURCES;
import static dev.tasuki.starter.alert.source.SamplePosts.TOPIC;
import static dev.tasuki.starter.alert.source.SamplePosts.configured;
import static dev.tasuki.starter.alert.source.SamplePosts.post;
import static dev.tasuki.starter.alert.source.SamplePosts.sample;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.sender.Integrations;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signatures are made here by the JDK alone. SNS is a server on the loopback interface. */
final class SignedPostsIT {
  private static final String CERTIFICATE = "/SimpleNotificationService-1a.pem";
  private static final String SNS = "https://sns.eu-west-1.amazonaws.com";
  private static final char[] PASSWORD = "for-tests".toCharArray();
  private static final List<String> ASKED = new CopyOnWriteArrayList<>();

  @TempDir private static Path folder;
  private static KeyStore keys;
  private static HttpServer sns;

  @BeforeAll
  static void start() throws Exception {
    Path store = folder.resolve("sns.p12");
    List<String> command =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/keytool", "-keystore", store.toString()));
    command.addAll(
        List.of(
            "-genkeypair -alias sns -keyalg RSA -keysize 2048 -dname CN=sns.amazonaws.com -startdate 2026/11/01 -storepass for-tests"
                .split(" ", -1)));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    keys = KeyStore.getInstance(store.toFile(), PASSWORD);
    byte[] certificate = keys.getCertificate("sns").getEncoded();
    sns = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    sns.createContext(
        "/",
        exchange -> {
          String asked = exchange.getRequestURI().toString();
          ASKED.add(asked);
          exchange.sendResponseHeaders(asked.contains("away") ? 503 : 200, certificate.length);
          exchange.getResponseBody().write(certificate);
          exchange.close();
        });
    sns.start();
  }

  @AfterAll
  static void stop() {
    sns.stop(0);
  }

  private static String local() {
    return "http://127.0.0.1:" + sns.getAddress().getPort();
  }

  private static ObjectNode message() {
    return Json.read(sample("sns"), ObjectNode.class)
        .put("SignatureVersion", "2")
        .put("SigningCertURL", SNS + CERTIFICATE);
  }

  private static ObjectNode signed(ObjectNode message) throws Exception {
    Signature signature =
        Signature.getInstance(
            message.path("SignatureVersion").asInt() == 1 ? "SHA1withRSA" : "SHA256withRSA");
    signature.initSign((PrivateKey) keys.getKey("sns", PASSWORD));
    for (var field : Json.tree(message).entrySet()) {
      if (!field.getKey().startsWith("Sign")) {
        signature.update((field.getKey() + "\n" + field.getValue() + "\n").getBytes(UTF_8));
      }
    }
    return message.put("Signature", signature.sign());
  }

  private static void deliver(ObjectNode message, boolean sha1) throws IOException {
    ASKED.clear();
    AlertSource source = new AlertSources().named("sns");
    AlertDelivery post =
        post(
            configured(
                folder,
                "source: sns, topics: ['%s'], endpoint: '%s', allow-sha1: %s"
                    .formatted(TOPIC, local(), sha1)),
            Map.of(),
            message.toString());
    assertThat(source.authenticate(post)).contains("9d2e-0001");
    source.acknowledge(post);
  }

  @Test
  void aMessageCountsOnlyAsSnsSignedIt() throws Exception {
    deliver(signed(message()), false);
    deliver(signed(message().put("SignatureVersion", "1")), true);
    for (String field : List.of("Message", "MessageId", "Subject", "Signature")) {
      assertThatThrownBy(() -> deliver(signed(message()).put(field, "x"), false))
          .hasMessageContaining("not one that SNS made");
    }
    assertThatThrownBy(() ->
            deliver(
                signed(message()).put("MessageId", "9d2e-0001\nSubject\nALARM").putNull("Subject"),
                false))
        .hasMessageContaining("not one that SNS made");
    assertThatThrownBy(() -> deliver(message(), false)).hasMessageContaining("raw message");
    assertThatThrownBy(() ->
            deliver(
                signed(message().put("SigningCertURL", SNS + CERTIFICATE.replace("1a", "away"))),
                false))
        .hasFieldOrPropertyWithValue("error", RunbookError.ALERTS_DEFERRED);
  }

  @ParameterizedTest
  @CsvSource({
    "TopicArn, arn:aws:sns:eu-west-1:999999999999:alarms, not among the topics",
    "Timestamp, 2026-11-22T10:44:00Z, signed time",
    "Timestamp, 2026-11-22T12:06:00Z, signed time",
    "SignatureVersion, 1, version 2",
    "SigningCertURL, http://LOCAL" + CERTIFICATE + ", not the address",
    "SigningCertURL, " + SNS + "@LOCAL" + CERTIFICATE + ", not the address",
    "SigningCertURL, http://LOCAL/" + SNS + CERTIFICATE + ", not the address",
    "SigningCertURL, '', not the address"
  })
  void aForeignOldOrSpoofedMessageIsRefusedAndNobodyIsCalled(
      String field, String value, String why) {
    assertThatThrownBy(() ->
            deliver(
                signed(
                    message()
                        .put(field, value.replace("LOCAL", URI.create(local()).getAuthority()))),
                false))
        .hasMessageContaining(why)
        .hasFieldOrPropertyWithValue("error", RunbookError.UNAUTHENTICATED);
    assertThat(ASKED).isEmpty();
  }

  @Test
  void aSubscriptionIsConfirmedAtSnsAndNotWhereTheMessageSays() throws Exception {
    ObjectNode asking =
        message()
            .put("Type", "SubscriptionConfirmation")
            .put("Token", "a&b")
            .put("SubscribeURL", local() + "/elsewhere");
    asking.remove("Subject");
    deliver(signed(asking), false);
    assertThat(ASKED)
        .containsExactly(
            CERTIFICATE,
            "/?Action=ConfirmSubscription&TopicArn=" + TOPIC.replace(":", "%3A") + "&Token=a%26b");
  }

  private static Integrations behind(Integration integration, String secret) {
    return new Integrations(
        () -> new TreeMap<>(Map.of("in", integration)),
        Secrets.of(Map.of("OLD", "old", "NEW", secret)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          grafana | {} | key | HmacSHA256 | 1795348800: | x-grafana-alerting-signature | HEX
          pagerduty | {} | key | HmacSHA256 | '' | x-pagerduty-signature | v1=00,v1=HEX
          generic | { preset: github } | key | HmacSHA256 | '' | x-hub-signature-256 | sha256=HEX
          generic | { preset: standard-webhooks } | whsec_a2V5 | HmacSHA256 | m1.1795348800. | webhook-signature | v1,AA v1,BASE64
          generic | { header: X-Sig, algorithm: sha512, encoding: base64 } | key | HmacSHA512 | '' | x-sig | BASE64
          generic | { header: X-Sig, algorithm: sha1, prefix: "HMAC " } | key | HmacSHA1 | '' | x-sig | HMAC HEX
          """)
  void anHmacCountsForItsOwnBytesSecretAndTime(
      String source,
      String form,
      String secret,
      String algorithm,
      String before,
      String header,
      String value)
      throws Exception {
    Integration to =
        configured(
            folder,
            "source: %s, signing-secrets: [env:OLD, env:NEW], signature: %s"
                .formatted(source, form));
    String body = sample(source);
    Mac mac = Mac.getInstance(algorithm);
    mac.init(new SecretKeySpec("key".getBytes(UTF_8), algorithm));
    byte[] code = mac.doFinal((before + body).getBytes(UTF_8));
    Map<String, String> headers =
        Map.of(
            header,
            value
                .replace("HEX", HexFormat.of().formatHex(code))
                .replace("BASE64", Base64.getEncoder().encodeToString(code)),
            "x-grafana-alerting-timestamp",
            "1795348800",
            "webhook-timestamp",
            "1795348800",
            "webhook-id",
            "m1");
    Consumer<AlertDelivery> check =
        post -> {
          assertThat(behind(to, secret).checkHmac(post)).isPresent();
          var _ = SOURCES.named(source).authenticate(post);
        };
    AlertDelivery good = post(to, headers, body);
    check.accept(good);
    assertThatThrownBy(() -> check.accept(post(to, headers, body + " ")))
        .hasMessageContaining("no signature");
    assertThatThrownBy(() -> check.accept(post(to, Map.of(), body)))
        .hasMessageContaining("no signature");
    assertThatThrownBy(() -> behind(to, "").checkHmac(good)).hasMessageContaining("no signature");
    assertThatThrownBy(() ->
            check.accept(
                new AlertDelivery(
                    to,
                    headers,
                    good.body(),
                    NOW.plus(before.isEmpty() ? Duration.ofDays(3) : Duration.ofSeconds(301)))))
        .hasMessageContaining("signed time");

    Random random = new Random(Long.getLong("tasuki.fuzz.seed", 1));
    String shown =
        value.contains("HEX")
            ? HexFormat.of().formatHex(code)
            : Base64.getEncoder().encodeToString(code);
    for (int round = 0; round < FuzzedPostsIT.ROUNDS / 5; round++) {
      String name =
          before.isEmpty() || random.nextBoolean()
              ? header
              : to.settings()
                  .hmac()
                  .orElseThrow()
                  .form()
                  .timestampHeader()
                  .toLowerCase(Locale.ROOT);
      Map<String, String> other = new TreeMap<>(headers);
      String text = damaged(headers.getOrDefault(name, ""), random);
      other.put(name, text);
      // Beside the right signature may stand any other.
      if (!text.contains(shown)) {
        assertRefused(() -> check.accept(post(to, other, body)), text);
      }
    }
  }

  @Test
  void aDamagedMessageOfSnsIsRefused() throws Exception {
    Integration to =
        configured(folder, "source: sns, topics: ['%s'], endpoint: '%s'".formatted(TOPIC, local()));
    AlertSource source = new AlertSources().named("sns");
    ObjectNode good = signed(message());
    List<String> fields = List.copyOf(Json.tree(good).keySet());
    Random random = new Random(Long.getLong("tasuki.fuzz.seed", 1));

    assertThat(source.authenticate(post(to, Map.of(), good.toString()))).isPresent();
    for (int round = 0; round < FuzzedPostsIT.ROUNDS / 5; round++) {
      String field = fields.get(random.nextInt(fields.size()));
      String text = damaged(good.path(field).asText(), random);
      // The padding of Base64 may be left out.
      if (!(text + "==").equals(good.path(field).asText())) {
        assertRefused(
            () ->
                source.authenticate(
                    post(to, Map.of(), good.deepCopy().put(field, text).toString())),
            field + ": " + text);
      }
    }
  }

  /** Never the same text: it is cut off, or has one more sign. */
  private static String damaged(String text, Random random) {
    int at = random.nextInt(text.length());
    String signs = "\0\n\t ,;%$\\([*@#é襷";
    return random.nextInt(4) == 0
        ? text.substring(0, at)
        : text.substring(0, at) + signs.charAt(random.nextInt(signs.length())) + text.substring(at);
  }

  private static void assertRefused(ThrowingCallable post, String what) {
    assertThatThrownBy(post, "%s", what)
        .isInstanceOfSatisfying(
            RunbookException.class,
            e -> assertThat(e.error()).isEqualTo(RunbookError.UNAUTHENTICATED));
  }

  @Test
  void aTokenComesAsBearerAsPasswordOrInTheConfiguredHeader() throws IOException {
    Integrations usual =
        behind(
            configured(folder, "source: grafana, tokens: [env:NEW], signing-secrets: [env:OLD]"),
            "key");
    Integrations own =
        behind(
            configured(folder, "source: eventbridge, tokens: [env:NEW], token-header: X-Api-Key"),
            "key");
    assertThat(
            List.of(
                usual.admit("in", Map.of("authorization", "Bearer key")),
                usual.admit("in", Map.of("authorization", "Basic dTprZXk=")),
                own.admit("in", Map.of("x-api-key", "key"))))
        .extracting(Integration::name)
        .containsOnly("in");
    for (String wrong : List.of("", "Basic !", "Basic a2V5Og==", "Bearer old")) {
      assertThatThrownBy(() -> usual.admit("in", Map.of("authorization", wrong)))
          .hasMessageContaining("no integration");
      assertThatThrownBy(() -> own.admit("in", Map.of("x-api-key", wrong)))
          .hasMessageContaining("no integration");
    }
  }
}
