package dev.tasuki.journal.store;

import dev.tasuki.configuration.EvidenceSettings.Bucket;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.ExplainedIoException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The payload store in a bucket of S3. Objects have the names that files have in a folder. */
final class PayloadBucket implements SharedStore, AutoCloseable {
  /** Less than the ten seconds of a workflow task. */
  private static final Duration PAYLOAD = Duration.ofSeconds(8);

  /** A worker that has read a new pause writes such a file before it goes on. */
  private static final Duration SMALL_FILE = Duration.ofSeconds(3);

  private final Bucket at;
  private final Secrets secrets;
  private final Outbound outbound;
  private Optional<S3Client> s3 = Optional.empty();

  /** Connects on first use. */
  PayloadBucket(Bucket at, Secrets secrets, Outbound outbound) {
    this.at = at;
    this.secrets = secrets;
    this.outbound = outbound;
  }

  @Override
  public String put(byte[] bytes) throws PayloadStoreException {
    String digest = PayloadStore.digestOf(bytes);
    try {
      write(PayloadStore.nameOf(digest).orElseThrow(), bytes, PAYLOAD);
    } catch (IOException e) {
      throw new PayloadStoreException(e);
    }
    return digest;
  }

  @Override
  public Optional<byte[]> get(String digest) throws PayloadStoreException {
    Optional<String> name = PayloadStore.nameOf(digest);
    Optional<byte[]> found;
    try {
      found = name.isEmpty() ? Optional.empty() : read(name.get());
    } catch (IOException e) {
      throw new PayloadStoreException(e);
    }
    if (found.filter(bytes -> !PayloadStore.digestOf(bytes).equals(digest)).isPresent()) {
      throw new PayloadStoreException(Text.of("payload.corrupted", digest));
    }
    return found;
  }

  @Override
  public String place() {
    return "s3://" + at.name() + "/" + at.prefix();
  }

  @Override
  public boolean present() {
    return true;
  }

  @Override
  public void write(String name, byte[] content) throws IOException {
    write(name, content, SMALL_FILE);
  }

  /** For a caller that can wait as long as for a payload. */
  void writePatiently(String name, byte[] content) throws IOException {
    write(name, content, PAYLOAD);
  }

  private void write(String name, byte[] content, Duration limit) throws IOException {
    var _ =
        call(client ->
            client.putObject(
                put -> put.bucket(at.name()).key(key(name)).overrideConfiguration(in(limit)),
                RequestBody.fromBytes(content)));
  }

  @Override
  public Optional<byte[]> read(String name) throws IOException {
    return call(client -> {
      try {
        return Optional.of(
            client
                .getObjectAsBytes(
                    get -> get.bucket(at.name()).key(key(name)).overrideConfiguration(in(PAYLOAD)))
                .asByteArrayUnsafe());
      } catch (NoSuchKeyException none) {
        return Optional.empty();
      }
    });
  }

  @Override
  public List<String> list(String folder) throws IOException {
    String prefix = key(folder) + "/";
    return call(client ->
        client
            .listObjectsV2Paginator(list ->
                list.bucket(at.name())
                    .prefix(prefix)
                    .delimiter("/")
                    .overrideConfiguration(in(PAYLOAD)))
            .contents()
            .stream()
            .sorted(Comparator.comparing(S3Object::lastModified).reversed())
            .map(object -> object.key().substring(prefix.length()))
            .toList());
  }

  @Override
  public void delete(String name) throws IOException {
    var _ =
        call(client ->
            client.deleteObject(delete ->
                delete.bucket(at.name()).key(key(name)).overrideConfiguration(in(PAYLOAD))));
  }

  private String key(String name) {
    return at.prefix() + "/" + name;
  }

  private static Consumer<AwsRequestOverrideConfiguration.Builder> in(Duration limit) {
    return request -> request.apiCallTimeout(limit);
  }

  /** Its exceptions have no cause, since a message for users is taken from the deepest one. */
  private <T> T call(Function<S3Client, T> request) throws IOException {
    try {
      return request.apply(client());
    } catch (SdkException | RunbookException e) {
      IOException failure = new ExplainedIoException(reason(e));
      failure.addSuppressed(e);
      throw failure;
    }
  }

  private static Text reason(RuntimeException failure) {
    return switch (failure) {
      case S3Exception refused when refused.awsErrorDetails() != null ->
          Text.literal(
              "HTTP %d %s: %s"
                  .formatted(
                      refused.statusCode(),
                      refused.awsErrorDetails().errorCode(),
                      refused.awsErrorDetails().errorMessage()));
      case ApiCallTimeoutException _, ApiCallAttemptTimeoutException _ ->
          CauseText.of(new SocketTimeoutException());
      default ->
          failure.getCause() instanceof IOException
              ? CauseText.of(failure)
              : CauseText.message(failure).cut(201);
    };
  }

  private synchronized S3Client client() {
    if (s3.isEmpty()) {
      s3 = Optional.of(Buckets.client(at, secrets, outbound, PAYLOAD.dividedBy(2)));
    }
    return s3.get();
  }

  @Override
  public synchronized void close() {
    s3.ifPresent(S3Client::close);
  }
}
