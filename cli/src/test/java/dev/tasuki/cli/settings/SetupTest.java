package dev.tasuki.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Protections;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runs.signature.SigningKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings have an embedded Temporal, so that the command needs no server. */
final class SetupTest {
  private static final String BARE =
      "temporal: { address: \"127.0.0.1:7233\", database: data/temporal.db }\n";
  private static final String VERIFYING =
      "keys:\n  verifying: [{ id: s, public: \"%s\" }]\n"
          .formatted(SigningKeys.make("s").publicText());
  private static final String SIGNED = BARE + VERIFYING + "  signing: { id: s, key: \"env:S\" }\n";
  private static final String HISTORY =
      "  history:\n    current: h\n    known: [{ id: h, key: \"env:H\" }]\n";

  @TempDir private Path folder;

  private Path file() {
    return folder.resolve("tasuki.yml");
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(Map.of("TASUKI_CONFIG", file().toString()), arguments);
  }

  private TasukiConfiguration written() {
    return ConfigurationReader.read(file(), new TreeMap<>()).configuration().orElseThrow();
  }

  private Instant requiredFrom() {
    return written().keys().history().orElseThrow().requiredFrom().orElseThrow();
  }

  private CommandRun setUp(String settings) throws IOException {
    Files.writeString(file(), settings);
    CommandRun first = run("setup", "--write");
    assertThat(first.code).as(first.err).isZero();
    assertThat(Protections.missing(written(), CommandRun.NOW)).isEmpty();
    assertThat(run("check", "--config", file().toString()).out).contains("no problems");
    String after = Files.readString(file());
    assertThat(run("setup", "--write").out).contains("already set");
    assertThat(file()).hasContent(after);
    return first;
  }

  @Test
  void aNewInstallationGetsEverythingAndRequiresProofsAtOnce() throws IOException {
    CommandRun run = setUp(BARE);

    assertThat(requiredFrom()).isEqualTo(Instant.EPOCH);
    assertThat(folder.resolve("data/journal")).isDirectory();
    assertThat(folder.resolve("data/evidence")).isDirectory();
    assertThat(written().keys().signer(Secrets.of(Map.of()))).isNotNull();
    String publicKey = written().journal().orElseThrow().verifying().firstEntry().getValue();
    assertThat(run.out)
        .contains(publicKey)
        .doesNotContain(Files.readString(folder.resolve("secrets/history.key")).strip());
    String key = folder.resolve("secrets/journal.key").toString();
    assertThat(run("keys", "new", "--journal", "--write", "--file", key).out).contains(publicKey);
  }

  @Test
  void whatTheLastReleaseSetUpKeepsItsKeysAndItsTime() throws IOException {
    String earlier =
        "evidence: { folder: store/evidence }\n"
            + SIGNED
            + HISTORY
            + "    required-from: 2026-01-02T03:04:05Z\n";
    Files.writeString(file(), earlier);
    assertThat(run("check", "--config", file().toString()).out)
        .contains("TSK360", "these settings: journal", "tasuki setup --write");

    assertThat(setUp(earlier).out).doesNotContain("Proofs are required from");

    assertThat(file()).content().startsWith(earlier);
    assertThat(folder.resolve("store/journal")).isDirectory();
    assertThat(folder.resolve("secrets/history.key")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        HISTORY,
        HISTORY + "    encrypt: false\n    required-from: 2099-01-01T00:00:00Z\n"
      })
  void anInstallationThatRequiredNoProofsGetsADayToRestart(String history) throws IOException {
    CommandRun run = setUp(SIGNED + history);

    assertThat(Duration.between(CommandRun.NOW, requiredFrom()).toHours()).isBetween(23L, 24L);
    assertThat(run.out).contains("Proofs are required from " + requiredFrom());
  }

  @Test
  void aScriptCanAppendThePrintedSettings() throws IOException {
    Files.writeString(file(), BARE);
    String said = run("setup").out;
    assertThat(file()).hasContent(BARE);

    Files.writeString(
        file(), BARE + said.substring(said.indexOf("\nkeys:"), said.lastIndexOf("\n\n")));

    assertThat(Protections.missing(written(), CommandRun.NOW)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void itGuessesNeitherAPlaceBesideABucketNorTheKeysOfAWorker(boolean bucket) throws IOException {
    String settings =
        BARE + (bucket ? "evidence: { s3: { bucket: acme, region: eu-west-1 } }\n" : VERIFYING);
    Files.writeString(file(), settings);

    CommandRun run = run("setup", "--write");

    assertThat(run.code).isOne();
    assertThat(run.out).contains(bucket ? "Write journal.s3" : "the starter's file");
    assertThat(file()).hasContent(settings);
    assertThat(folder.resolve("secrets")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"small.yaml", "production.yaml"})
  void anExampleOfTheChartGetsKeysOfItsOwn(String name) throws IOException {
    Path values =
        Files.copy(Path.of("../deploy/chart/tasuki/examples", name), folder.resolve(name));

    CommandRun run = run("setup", "--values", values.toString());

    assertThat(run.out.lines().filter(line -> line.contains("create secret"))).hasSize(3);
    assertThat(values)
        .content()
        .contains(Files.readString(folder.resolve("secrets/starter.pub")))
        .contains(Files.readString(folder.resolve("secrets/journal.pub")))
        .contains("1970-01-01T00:00:00Z");
    assertThat(run("setup", "--values", values.toString()).out).contains("already set");
  }

  @ParameterizedTest
  @ValueSource(strings = {"image: { repository: r }\n", "config: [\n"})
  void valuesOfTheTrialOrWithAnErrorStayAsTheyAre(String text) throws IOException {
    Path values = Files.writeString(folder.resolve("values.yaml"), text);

    assertThat(run("setup", "--values", values.toString()).code).isOne();
    assertThat(values).hasContent(text);
  }
}
