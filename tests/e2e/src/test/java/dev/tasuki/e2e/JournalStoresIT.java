package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.e2e.documents.ShownConfiguration;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.chain.JournalVerification;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.SigningKeys;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Three writers at once on a real PostgreSQL, and on moto's S3. */
final class JournalStoresIT {
  private final SigningKeys keys = SigningKeys.make("j");
  private final Secrets secrets = Secrets.of(Map.of("KEY", keys.privateText(), "SECRET", "writer"));

  @Test
  void postgresqlWithTheTableAndRightsOfTheManual(@TempDir Path folder) throws Exception {
    try (LocalPostgres server = new LocalPostgres(folder)) {
      server.execute("create user tasuki password 'writer'");
      server.execute(ShownConfiguration.JOURNAL_TABLE.text());
      String store =
          "postgresql: { url: \"jdbc:postgresql://127.0.0.1:%d/postgres?sslrootcert=%s\", user: tasuki, password: \"env:SECRET\" }"
              .formatted(server.port, server.certificate);
      writeAtOnce(
          folder,
          store,
          () ->
              server.execute(
                  "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'tasuki'"));
      assertThatThrownBy(() -> server.execute("set role tasuki; delete from tasuki_journal"))
          .hasMessageContaining("permission denied");
    }
  }

  @Test
  void s3WithObjectLock(@TempDir Path folder) throws Exception {
    int port = Ports.free();
    URI url = URI.create("http://127.0.0.1:" + port);
    Path python = TestingTasuki.tools().fetch().python();
    // moto checks a condition and then writes, so it gets one request at a time.
    String serve =
        "from moto.server import *; run_simple('127.0.0.1', %d, DomainDispatcherApplication(create_backend_app))"
            .formatted(port);
    try (ChildProcess moto =
            ChildProcess.start(
                new ChildProcess.Launch(
                    "moto",
                    List.of(python.toString(), "-c", serve),
                    new TreeMap<>(),
                    folder.resolve("log")));
        S3Client s3 =
            S3Client.builder()
                .region(Region.US_EAST_1)
                .endpointOverride(url)
                .forcePathStyle(true)
                .credentialsProvider(() -> AwsBasicCredentials.create("a", "b"))
                .build()) {
      moto.awaitReady(Duration.ofMinutes(2), () -> Http.ok(url + "/moto-api/"));
      s3.createBucket(bucket -> bucket.bucket("audit").objectLockEnabledForBucket(true));
      writeAtOnce(
          folder,
          "s3: { bucket: audit, region: us-east-1, retain-days: 2, endpoint: \"%s\", access-key-id: \"env:SECRET\", secret-access-key: \"env:SECRET\" }"
              .formatted(url),
          () -> {});
      String key = "journal/" + JournalNames.segment(1);
      var first = s3.headObject(head -> head.bucket("audit").key(key));
      assertThat(first.objectLockModeAsString()).isEqualTo("COMPLIANCE");
      assertThatThrownBy(() ->
              s3.deleteObject(
                  delete -> delete.bucket("audit").key(key).versionId(first.versionId())))
          .isInstanceOf(S3Exception.class);
    }
  }

  private interface Mishap {
    void happen() throws SQLException;
  }

  private void writeAtOnce(Path folder, String where, Mishap betweenRounds) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            "journal: { %s, signing: { id: j, key: \"env:KEY\" }, verifying: [{ id: j, public: \"%s\" }] }"
                .formatted(where, keys.publicText()));
    Loaded loaded = ConfigurationReader.read(file, new TreeMap<>());
    TasukiConfiguration configuration =
        loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text()));
    try (JournalStore store =
        Journals.store(configuration.journal().orElseThrow().location(), secrets)) {
      List<Journal> writers =
          Stream.generate(
                  () -> Journals.open("worker", configuration, secrets, InstantSource.system()))
              .limit(3)
              .toList();
      try {
        for (int round = 0; round < 4; round++) {
          JournalEntry shared = JournalEntry.of("note", Instant.now(), "", "花子", Map.of());
          CompletableFuture.allOf(
                  writers.stream()
                      .flatMap(writer ->
                          Stream.of(shared, shared.once(UUID.randomUUID().toString()))
                              .map(writer::report))
                      .toArray(CompletableFuture<?>[]::new))
              .get();
          betweenRounds.happen();
        }
      } finally {
        writers.forEach(Journal::close);
      }
      assertThat(store.create(JournalNames.segment(1), new byte[1])).isFalse();
      assertThat(JournalSearch.ofRun("").in(store))
          .filteredOn(row -> row.text().equals("花子"))
          .hasSize(16);
      assertThat(JournalVerification.of(store, List.of(keys.publicText()), List.of()).flaws())
          .isEmpty();
    }
  }
}
