package dev.tasuki.e2e.temporal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.journal.store.PayloadCopy;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** The payload store on moto's S3. */
final class PayloadBucketIT {
  private static final String FOLDER = "folder: store";
  private static final byte[] OLD = "old".getBytes(UTF_8);
  private static final byte[] NEW = "new".getBytes(UTF_8);

  private static String url;
  private static ChildProcess moto;
  private static S3Client s3;

  private final List<PayloadStores> open = new ArrayList<>();
  @TempDir Path folder;

  @BeforeAll
  static void start(@TempDir Path logs) {
    int port = Ports.free();
    url = "http://127.0.0.1:" + port;
    String python = OtherPrograms.fetch(ToolsCache::fetch).python().toString();
    List<String> command = List.of(python, "-m", "moto.server", "-H", "127.0.0.1", "-p", "" + port);
    moto =
        ChildProcess.start(
            new ChildProcess.Launch("moto", command, new TreeMap<>(), logs.resolve("log")));
    moto.awaitReady(Duration.ofMinutes(2), () -> Http.ok(url + "/moto-api/"));
    s3 = client(url);
    s3.createBucket(bucket -> bucket.bucket("payloads"));
  }

  static S3Client client(String url) {
    return S3Client.builder()
        .region(Region.US_EAST_1)
        .endpointOverride(URI.create(url))
        .forcePathStyle(true)
        .credentialsProvider(() -> AwsBasicCredentials.create("a", "b"))
        .build();
  }

  @AfterAll
  static void end() {
    s3.close();
    moto.close();
  }

  @AfterEach
  void closeStores() {
    open.forEach(PayloadStores::close);
  }

  @Test
  void aFolderMovesToABucketWhileProcessesOfEveryStageReadEachOther() throws Exception {
    SharedStore before = stores(FOLDER).store().orElseThrow();
    PayloadStores both = stores(FOLDER + ", " + bucket("payloads", "moving"));
    SharedStore moving = both.store().orElseThrow();
    SharedStore after = stores(bucket("payloads", "moving")).store().orElseThrow();
    String old = before.put(OLD);
    before.write("switches/3f2a/7", new byte[0]);

    String meanwhile = moving.put(NEW);

    assertThat(moving.get(old)).hasValue(OLD);
    assertThat(before.get(meanwhile)).hasValue(NEW);
    assertThat(after.get(meanwhile)).hasValue(NEW);
    assertThat(after.get(old)).isEmpty();

    assertThat(both.copyToBucket()).hasValue(new PayloadCopy.Result(2, 1, List.of()));

    assertThat(after.get(old)).hasValue(OLD);
    assertThat(after.list("switches/3f2a")).containsExactly("7");
    assertThat(moving.get(after.put(new byte[1]))).hasValue(new byte[1]);
    assertThat(both.copyToBucket()).hasValue(new PayloadCopy.Result(0, 3, List.of()));
    assertThat(findings(both)).hasSize(2).noneMatch(Diagnosis::wrong);
  }

  @Test
  void aDamagedFileIsNotCopiedAndAMissingFolderIsNotTakenForAnEmptyOne() throws Exception {
    PayloadStores both = stores(FOLDER + ", " + bucket("payloads", "damaged"));
    assertThatThrownBy(both::copyToBucket).isInstanceOf(NoSuchFileException.class);
    String digest = stores(FOLDER).store().orElseThrow().put(OLD);
    Path file = folder.resolve("store").resolve(PayloadStore.nameOf(digest).orElseThrow());
    Files.write(file, NEW);
    assertThat(both.copyToBucket()).hasValue(new PayloadCopy.Result(0, 0, List.of(file)));
  }

  @Test
  void aChangedObjectIsRefused() throws Exception {
    SharedStore store = stores(bucket("payloads", "changed")).store().orElseThrow();
    String digest = store.put(OLD);
    String key = "changed/" + PayloadStore.nameOf(digest).orElseThrow();
    s3.putObject(put -> put.bucket("payloads").key(key), RequestBody.fromBytes(NEW));
    assertThatThrownBy(() -> store.get(digest)).hasMessageContaining("is not what was stored");
  }

  @Test
  void aBucketThatIsMissingIsAFailureAndNotAnEmptyStore() throws IOException {
    PayloadStores stores = stores(bucket("mistyped", "any"));
    SharedStore store = stores.store().orElseThrow();
    assertThatThrownBy(() -> store.get(PayloadStore.digestOf(OLD)))
        .isInstanceOf(PayloadStoreException.class)
        .hasMessageContaining("NoSuchBucket");
    assertThatThrownBy(() -> store.list("switches")).isInstanceOf(IOException.class);
    assertThat(findings(stores))
        .singleElement()
        .extracting(Diagnosis::line)
        .asString()
        .startsWith("evidence.s3: \"s3://mistyped/any\" cannot be used (HTTP 404 NoSuchBucket");
  }

  private static List<Diagnosis> findings(PayloadStores stores) {
    return stores.checkups(Locale.ENGLISH).stream().flatMap(one -> one.look().stream()).toList();
  }

  private static String bucket(String name, String prefix) {
    return ("s3: { bucket: %s, prefix: %s, region: us-east-1, endpoint: \"%s\","
            + " access-key-id: \"env:KEY\", secret-access-key: \"env:KEY\" }")
        .formatted(name, prefix, url);
  }

  private PayloadStores stores(String keys) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), "evidence: { " + keys + " }");
    Loaded loaded = ConfigurationReader.read(file, new TreeMap<>());
    open.add(
        PayloadStores.of(
            loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text())),
            Secrets.of(Map.of("KEY", "test"))));
    return open.getLast();
  }
}
