package dev.tasuki.configuration.plugin;

import static dev.tasuki.testing.PluginJars.contract;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.declared.ContractFile;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.testing.PluginJars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OwnActionsTest {
  private static final String FILE = "plugins:\n  folder: plugins\n";
  private static final String ENTRY = ContractFile.FOLDER + "flags.set.json";

  @TempDir Path folder;

  @BeforeEach
  void addAHealthyPlugin() throws IOException {
    jar("good.jar", contract("good.set"));
  }

  private Path path(String name) {
    return folder.resolve("plugins").resolve(name);
  }

  private Path jar(String name, String... contracts) throws IOException {
    return PluginJars.ofContracts(path(name), contracts);
  }

  private Loaded load(String text) throws IOException {
    return ConfigurationReader.read(
        Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>());
  }

  private OwnActions read(String text) throws IOException {
    return load(text).configuration().orElseThrow().ownActions();
  }

  private static String problems(OwnActions own) {
    return new Loaded(Optional.empty(), own.problems(), Optional.empty()).text();
  }

  private void assertOnlyTheHealthyOneIsLeft(String... said) throws IOException {
    OwnActions own = read(FILE);
    assertThat(own.all()).extracting(DeclaredAction::name).containsExactly("good.set");
    assertThat(problems(own)).contains(said).doesNotContain("\033").hasSizeLessThan(2000);
  }

  @Test
  void theClutterOfRealFoldersAndIdenticalCopiesAreHarmless() throws IOException {
    Path mounted = jar("..2027_01_01/flags.jar", contract("flags.set"));
    Files.createSymbolicLink(path("..data"), Path.of("..2027_01_01"));
    Files.createSymbolicLink(path("flags.jar"), Path.of("..data/flags.jar"));
    Files.copy(mounted, path("flags (1).jar"));
    jar("MY CACHE.JAR", contract("cache.clear"));
    jar("flags-sources.jar", contract("flags.set", "\"risk\": \"dangerous\""));
    for (String name : List.of("._flags.jar", "flags-javadoc.jar", "flags.jar.sha1", "README.md")) {
      Files.writeString(path(name), "no zip");
    }
    Catalogue catalogue = load(FILE).configuration().orElseThrow().catalogue();
    assertThat(catalogue.refused().problems()).isEmpty();
    assertThat(catalogue.all())
        .extracting(ActionContract::name)
        .contains("cache.clear", "flags.set", "kubernetes.get");
  }

  @Test
  void aFileThatIsNoWholeJarIsNamedWithTheCause() throws IOException {
    byte[] whole = Files.readAllBytes(jar("flags.jar", contract("flags.set")));
    Files.write(path("flags.jar"), Arrays.copyOf(whole, whole.length / 2));
    assertOnlyTheHealthyOneIsLeft("flags.jar", "truncated");
    Files.writeString(path("flags.jar"), "version https://git-lfs.github.com/spec/v1\n");
    assertOnlyTheHealthyOneIsLeft("flags.jar", "not a jar");
    Files.writeString(path("flags.jar"), "");
    assertOnlyTheHealthyOneIsLeft("flags.jar", "empty");
    PluginJars.ofEntries(path("flags.jar"), Map.of("example/SetFlag.class", new byte[1]));
    assertOnlyTheHealthyOneIsLeft("flags.jar", "annotationProcessorPaths");
    Files.createSymbolicLink(path("link.jar"), Path.of("gone"));
    Files.createDirectory(path("mount.jar"));
    assertOnlyTheHealthyOneIsLeft("link.jar", "cannot be read", "mount.jar", "not a regular file");
  }

  @Test
  void noDamagedByteChangesAContractOrThrows() throws IOException {
    byte[] whole = Files.readAllBytes(path("good.jar"));
    ContractFacts original = read(FILE).all().getFirst().contract().facts(new TreeMap<>());
    for (int at = 0; at < whole.length; at++) {
      byte[] damaged = whole.clone();
      damaged[at] = (byte) (damaged[at] ^ 0x81);
      Path file = Files.write(Files.createDirectory(path("at" + at)).resolve("good.jar"), damaged);
      OwnActions own = OwnActions.NONE.withFolder(file.resolveSibling(""));
      if (own.problems().isEmpty()) {
        assertThat(own.all().getFirst().contract().facts(new TreeMap<>())).isEqualTo(original);
      }
    }
  }

  @Test
  void aContractThatIsNoJsonOrHasNoBoundsIsRefused() throws IOException {
    for (Map.Entry<String, String> one :
        Map.of(
                "{\"format\": 1,",
                "not valid JSON",
                "{} {}",
                "not valid JSON",
                "{\"risk\": 1, \"risk\": 2}",
                "Duplicate",
                "",
                "must have the type map",
                "[".repeat(50_000),
                "nesting depth",
                " ".repeat(5_000_000),
                "larger than 128 KiB")
            .entrySet()) {
      PluginJars.ofEntries(path("flags.jar"), Map.of(ENTRY, one.getKey().getBytes(UTF_8)));
      assertOnlyTheHealthyOneIsLeft("flags.jar", ENTRY, one.getValue());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "format": 2, "risk": "unheard-of" | Upgrade Tasuki
          "format": null | format is missing
          "name": "kubernetes.get" | belongs to a shipped action
          "name": "tasuki.announce" | reserved
          "name": "good.set/probe" | not a valid name
          "name": "flags.\\u001b[2J" | <U+001B>
          "risk": "harmless" | risk must be one of read,
          "repeat": "attach" | repeat must be one of safe, token, probe, ask
          "repeat": "token" | tokenLifetime is missing
          "visibleAfter": "PT-5S" | visibleAfter must be a duration
          "timeout": "99999999999999999999h" | timeout must be a duration
          "undo": "flags.restore" | no usable action flags.restore
          "undo": "good.set" | no usable action good.set
          "manual": ["echo ${params.password}"] | manual[0] may contain no other expression
          "manual": ["Look.\\nreboot"] | manual[0] cannot be
          "permissions": [{"system": "iam", "action": "*"}] | permissions[0].action cannot be
          "input": {"fields": [{"name": "a", "type": "int", "max": "ten"}]} | fields[0].max cannot be
          "input": {"fields": [{"name": "a", "type": "int", "default": "x"}]} | default must have the type int
          "input": {"fields": [{"name": "a", "type": "int", "default": "2", "max": "1"}]} | at most 1
          "input": {"fields": [{"name": "a", "type": "string", "pattern": "(?=a)"}]} | RE2
          "input": {"fields": [{"name": "a", "type": "string", "pattern": "((a{999}){999}){999}"}]} | repetition
          """)
  void aWrongContractIsNamedWithTheCause(String member, String said) throws IOException {
    jar("flags.jar", contract("flags.set", member));
    assertOnlyTheHealthyOneIsLeft("flags.jar", said);
  }

  @Test
  void aContractFromWindowsIsReadAndItsTextsAreMadeHarmless() throws IOException {
    String json =
        contract(
            "flags.set",
            "\"later\": 1, \"summary\": \"Sets\\r\\n\\u202e" + "x".repeat(5000) + "\"");
    PluginJars.ofEntries(
        path("flags.jar"), Map.of(ENTRY, ("\uFEFF" + json + "\r\n").getBytes(UTF_8)));
    assertThat(read(FILE).all().getFirst().summary()).startsWith("Sets <U+202E>x").hasSize(1000);
  }

  @Test
  void neitherOfTwoVersionsWinsEvenIfOneCannotBeRead() throws IOException {
    jar("flags.jar", contract("flags.set"));
    Path original = jar("original-flags.jar", contract("flags.set", "\"summary\": \"Other.\""));
    assertOnlyTheHealthyOneIsLeft("/flags.jar", "more than once", "remove original-*.jar");
    Files.delete(original);
    jar("flags-2.jar", contract("flags.set", "\"format\": 2"));
    assertOnlyTheHealthyOneIsLeft("flags-2.jar", "more than once");
  }

  @Test
  void aNameThatAWorkflowHasTooDropsBothAndTheChangesThatItUndoes() throws IOException {
    jar(
        "flags.jar",
        contract("flags.a", "\"undo\": \"flags.b\""),
        contract("flags.b", "\"undo\": \"flags.c\""),
        contract("flags.c"));
    assertThat(read(FILE).all()).hasSize(4);
    OwnActions own =
        read(
            FILE
                + "workflows:\n  flags.c: { namespace: team, task-queue: ops, type: C, risk: reversible }\n");
    assertThat(own.all()).extracting(DeclaredAction::name).containsExactly("good.set");
    assertThat(own.whyUnusable("flags.c").orElseThrow().message())
        .contains("flags.jar", "tasuki.yml");
  }

  @Test
  void aMissingFolderAndSettingsWithoutAJarLeaveTheConfigurationValid() throws IOException {
    assertThat(problems(read("plugins: { folder: nowhere }")))
        .contains("nowhere", "folder cannot be read");
    assertThat(problems(read("plugins: { folder: plugins/good.jar }")))
        .contains("folder cannot be read");
    assertThat(problems(read(FILE + "  god: { settings: { a: b } }")))
        .contains("tasuki.yml:3", "\"god\"", "good");
  }

  @Test
  void settingsAreTextAsWrittenAndSecretsStayReferences() throws IOException {
    PluginSettings settings =
        read(FILE + "  good: { settings: { version: 1.10 }, secrets: { token: 'env:UNSET' } }")
            .settings("good");
    assertThat(settings.settings()).isEqualTo(Map.of("version", "1.10"));
    assertThat(settings.secrets()).isEqualTo(Map.of("token", new SecretReference("env:UNSET")));
    assertThat(load(FILE + "  good: { secrets: { token: hunter2 } }").text())
        .contains("token")
        .doesNotContain("hunter2");
    for (String wrong :
        List.of("targets: []", "targets: null", "targets: [nowhere]", "setings: {}")) {
      assertThat(load(FILE + "  good: { " + wrong + " }").configuration()).as(wrong).isEmpty();
    }
    assertThat(load("plugins: { foldr: plugins }").text()).contains("\"folder\"");
  }

  @Test
  void aProcessKeepsTheJarsThatItReadAndNoticesOtherBytes() throws IOException {
    OwnActions own = read(FILE);
    assertThat(own.all()).hasSize(1);
    Files.setLastModifiedTime(path("good.jar"), FileTime.fromMillis(1000));
    assertThat(own.folderHasChanged()).isFalse();
    Path added = jar("flags.jar", contract("flags.set"));
    assertThat(own.folderHasChanged()).isTrue();
    assertThat(own.all()).hasSize(1);
    Files.delete(added);
    assertThat(own.folderHasChanged()).isFalse();
  }
}
