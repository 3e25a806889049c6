package dev.tasuki.starter.alert.sender;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.util.concurrent.RateLimiter;
import com.google.common.util.concurrent.UncheckedExecutionException;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Verifies messages of SNS and confirms subscriptions. No address of a message is ever called: the
 * host is made of the configured topic. AWS's own verifier would bring its SDK into the starter.
 */
public final class SnsTopics {
  /** SNS repeats a delivery for at most an hour. */
  private static final Duration OLDEST = Duration.ofMinutes(75);

  private static final Duration CALL = Duration.ofSeconds(5);
  private static final int ANSWER_BYTES = 64 * 1024;
  private static final Pattern CERTIFICATE =
      Pattern.compile("/SimpleNotificationService-[-0-9A-Za-z]{1,64}\\.pem");
  private static final List<String> OF_NOTIFICATION =
      List.of("Message", "MessageId", "Subject", "Timestamp", "TopicArn", "Type");
  private static final List<String> OF_CONFIRMATION =
      List.of("Message", "MessageId", "SubscribeURL", "Timestamp", "Token", "TopicArn", "Type");

  private final Supplier<HttpClient> http;
  private final LoadingCache<String, X509Certificate> certificates =
      CacheBuilder.newBuilder().maximumSize(100).build(CacheLoader.from(this::download));

  /** Anybody can make up names of certificates. */
  private final RateLimiter downloads = RateLimiter.create(10);

  public SnsTopics(Outbound outbound) {
    this.http = Suppliers.memoize(() -> outbound.http(CALL));
  }

  /**
   * Checks topic, age and signature.
   *
   * @return the id of the message
   * @throws RunbookException {@code UNAUTHENTICATED}; {@code ALERTS_DEFERRED} if SNS does not
   *     answer
   */
  public String verify(AlertDelivery post) {
    PostedJson message = post.json();
    if (!message.has("/Signature")) {
      throw refused(Text.of("sns.raw"));
    }
    String topic = message.text("/TopicArn");
    if (!post.settings().topics().contains(topic)) {
      throw refused(Text.of("sns.topic", Bounded.line(topic, 300)));
    }
    SignedTime.check(message.text("/Timestamp"), post.received(), OLDEST);
    String version = message.text("/SignatureVersion");
    if (!version.equals("2") && !(version.equals("1") && post.settings().allowSha1())) {
      throw refused(Text.of("sns.version"));
    }
    if (!signed(
        message, certificate(post, topic, message.text("/SigningCertURL")), post.received())) {
      throw refused(Text.of("sns.signature"));
    }
    return message.required("/MessageId");
  }

  private static boolean signed(PostedJson message, X509Certificate certificate, Instant now) {
    try {
      certificate.checkValidity(Date.from(now));
      Signature signature =
          Signature.getInstance(
              message.text("/SignatureVersion").equals("2") ? "SHA256withRSA" : "SHA1withRSA");
      signature.initVerify(certificate.getPublicKey());
      for (String field :
          message.text("/Type").equals("Notification") ? OF_NOTIFICATION : OF_CONFIRMATION) {
        String value = message.text("/" + field);
        // With a line break, the end of one field could be passed off as the next field.
        if (!field.equals("Message") && value.contains("\n")) {
          return false;
        }
        if (message.has("/" + field)) {
          signature.update((field + "\n" + value + "\n").getBytes(UTF_8));
        }
      }
      return signature.verify(Base64.getDecoder().decode(message.text("/Signature")));
    } catch (GeneralSecurityException | IllegalArgumentException malformed) {
      return false;
    }
  }

  private X509Certificate certificate(AlertDelivery post, String topic, String address) {
    String path = address.substring(Math.max(0, address.lastIndexOf('/')));
    if (!CERTIFICATE.matcher(path).matches() || !address.equals(atAws(topic) + path)) {
      throw refused(Text.of("sns.address", Bounded.line(address, 200), atAws(topic)));
    }
    try {
      return certificates.getUnchecked(endpoint(post, topic) + path);
    } catch (UncheckedExecutionException e) {
      throw e.getCause() instanceof RunbookException cause ? cause : e;
    }
  }

  private X509Certificate download(String address) {
    URI uri = URI.create(address);
    if (!downloads.tryAcquire(Duration.ofSeconds(1))) {
      throw unanswered(uri, "429");
    }
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(get(uri)));
    } catch (GeneralSecurityException e) {
      throw unanswered(uri, e.getClass().getSimpleName());
    }
  }

  /** Confirms the subscription that a verified message asks for. */
  public void confirm(AlertDelivery post) {
    PostedJson message = post.json();
    String topic = message.required("/TopicArn");
    var _ =
        get(
            URI.create(
                endpoint(post, topic)
                    + "/?Action=ConfirmSubscription&TopicArn="
                    + URLEncoder.encode(topic, UTF_8)
                    + "&Token="
                    + URLEncoder.encode(message.required("/Token"), UTF_8)));
  }

  private static String endpoint(AlertDelivery post, String topic) {
    return endpoint(post.settings(), topic);
  }

  /** Where the certificates of a topic are fetched. */
  public static String endpoint(AlertSettings settings, String topic) {
    return settings.snsEndpoint().orElseGet(() -> atAws(topic));
  }

  private static String atAws(String topic) {
    return "https://sns."
        + topic.split(":", -1)[3]
        + ".amazonaws.com"
        + (topic.startsWith("arn:aws-cn:") ? ".cn" : "");
  }

  /** Follows no redirect. */
  private byte[] get(URI uri) {
    var call =
        http.get()
            .sendAsync(
                HttpRequest.newBuilder(uri).build(),
                HttpResponse.BodyHandlers.limiting(
                    HttpResponse.BodyHandlers.ofByteArray(), ANSWER_BYTES));
    try {
      HttpResponse<byte[]> answer =
          call.copy().orTimeout(CALL.toMillis(), TimeUnit.MILLISECONDS).join();
      int status = answer.statusCode();
      if (status >= 500 || status == 429) {
        throw unanswered(uri, Integer.toString(status));
      }
      if (status != 200) {
        throw refused(Text.of("sns.unknown", status));
      }
      return answer.body();
    } catch (CompletionException e) {
      call.cancel(true);
      throw unanswered(uri, CauseText.of(e));
    }
  }

  private static RunbookException unanswered(URI uri, Object cause) {
    return new RunbookException(
        RunbookError.ALERTS_DEFERRED, Text.of("sns.away", uri.getHost(), cause));
  }

  private static RunbookException refused(Text why) {
    return new RunbookException(RunbookError.UNAUTHENTICATED, why);
  }
}
