package dev.tasuki.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.temporal.TemporalAccess;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.configuration.temporal.ValueSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TemporalReaderTest {
  /** As {@code temporal config set} writes it. */
  private static final String PROFILES =
      """
      [profile]
        [profile.default]
          address = "cloud.example.com:7233"
          namespace = "runs.a1b2c"
          api_key = "hunter2"
          [profile.default.grpc_meta]
            x-team = "sre"
            x-zone = "a"
        [profile.mesh]
          address = "mesh.example.com:7233"
          api_key = "hunter2"
          [profile.mesh.tls]
            disabled = true
      """;

  @TempDir Path folder;
  private Path profiles;

  @BeforeEach
  void writeProfiles() throws IOException {
    profiles = Files.createDirectory(folder.resolve("temporalio")).resolve("temporal.toml");
    Files.writeString(profiles, PROFILES);
  }

  private Loaded load(String text, Map<String, String> variables) throws IOException {
    TreeMap<String, String> environment = new TreeMap<>(variables);
    environment.put("TEMPORAL_CONFIG_FILE", profiles.toString());
    return ConfigurationReader.read(
        Files.writeString(folder.resolve("tasuki.yml"), text), environment);
  }

  private TemporalSettings read(String text, Map<String, String> variables) throws IOException {
    Loaded loaded = load(text, variables);
    return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text())).temporal();
  }

  @Test
  void theDefaultProfileIsUsedAndItsKeyIsNotKept() throws IOException {
    TemporalSettings read = read("", Map.of());
    assertThat(read.address()).isEqualTo("cloud.example.com:7233");
    assertThat(read.namespace()).isEqualTo("runs.a1b2c");
    assertThat(read.access().tls()).as("an API key turns TLS on").isPresent();
    assertThat(read.access().headers()).containsOnlyKeys("x-team", "x-zone");
    assertThat(read.access().apiKey().orElseThrow().read(Secrets.of(Map.of())))
        .isEqualTo("hunter2");
    assertThat(read.toString()).doesNotContain("hunter2");
  }

  @Test
  void theFileGoesBeforeVariablesAndTheyBeforeTheProfile() throws IOException {
    TemporalSettings read =
        read(
            "temporal: { namespace: written }",
            Map.of(
                "TEMPORAL_NAMESPACE",
                "set",
                "TEMPORAL_API_KEY",
                "k",
                "TEMPORAL_GRPC_META_X_ZONE",
                ""));
    assertThat(read.namespace()).isEqualTo("written");
    assertThat(read.access().apiKey().map(ValueSource::where)).hasValue("env:TEMPORAL_API_KEY");
    assertThat(read.access().headers()).containsOnlyKeys("x-team");
  }

  @Test
  void credentialsForAnotherAddressAreUsedOnlyIfTheFileNamesTheirProfile() throws IOException {
    assertThat(read("temporal: { address: \"own:7233\" }", Map.of()))
        .isEqualTo(new TemporalSettings("own:7233", "default", TemporalAccess.OPEN));
    assertThat(
            read("temporal: { address: \"own:7233\", profile: default }", Map.of())
                .access()
                .apiKey())
        .isPresent();
  }

  @ParameterizedTest
  @CsvSource({"'', false", "1, true", "true, true", "0, false"})
  void theVariableForTlsIsReadAsTheCommandReadsIt(String value, boolean on) throws IOException {
    TemporalSettings read = read("", Map.of("TEMPORAL_PROFILE", "mesh", "TEMPORAL_TLS", value));
    assertThat(read.access().tls().isPresent()).isEqualTo(on);
  }

  @Test
  void theOlderVariablesForCertificatesWorkToo() throws IOException {
    TemporalSettings read =
        read("", Map.of("TEMPORAL_TLS_CERT", "/a.crt", "TEMPORAL_TLS_KEY", "/a.key"));
    assertThat(read.access().tls().flatMap(TemporalAccess.Tls::client))
        .hasValueSatisfying(own -> assertThat(own.key().where()).isEqualTo("/a.key"));
  }

  @Test
  void brokenProfilesStopOnlyAFileThatNeedsThemAndAreNotQuoted() throws IOException {
    Files.writeString(profiles, "[profile.default]\napi_key = hunter2\n");
    Loaded needing = load("", Map.of());
    assertThat(needing.configuration()).isEmpty();
    assertThat(needing.text()).contains("is not TOML").doesNotContain("hunter2");
    assertThat(load("temporal: { address: \"own:7233\" }", Map.of()).configuration()).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          profile: prod | the Temporal profile "prod" is not in
          tls: { certificate: a.crt } | needs a certificate and its key
          tls: { certificate: a.crt, key: hunter2 } | "key" in line 1 is no reference
          tls: { server-name: "a:7233" } | "a:7233" is no server name
          api-key: hunter2 | "api-key" in line 1 is no reference
          headers: { authorization: hunter2 } | "authorization" in line 1 is no reference
          headers: { X-Team: sre } | "X-Team" is no name of a gRPC header
          """)
  void wrongSettingsAreRefusedInBothLanguages(String keys, String message) throws IOException {
    Loaded loaded = load("temporal: { " + keys + " }", Map.of());
    assertThat(loaded.configuration()).isEmpty();
    assertThat(loaded.text()).contains(message).doesNotContain("hunter2");
    assertThat(loaded.text(Locale.JAPANESE)).doesNotContain(message);
  }
}
