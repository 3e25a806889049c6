package dev.tasuki.activities.plugin;

import static dev.tasuki.activities.plugin.CompiledPlugin.change;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.declared.ContractFile;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.sdk.Change;
import dev.tasuki.testing.PluginJars;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoadedPluginsTest {
  private static final String CONTRACT = ContractFile.FOLDER + "own.good.json";
  private static final String LIBRARY = "com/fasterxml/jackson/databind/ObjectMapper.class";
  private static final Map<String, byte[]> COMPILED = new TreeMap<>();

  private final Map<String, byte[]> entries = new TreeMap<>(COMPILED);
  @TempDir Path folder;
  @TempDir Path temporary;

  @BeforeAll
  static void compile(@TempDir Path build) throws IOException {
    Path jar =
        PluginJars.compiled(
            build.resolve("own.jar"),
            """
            package com.fasterxml.jackson.databind;
            public class ObjectMapper implements Runnable {
              public void run() {}
              public String toString() { return "another version"; }
            }
            """,
            change(
                "Good",
                "",
                """
                return switch (how) {
                  case "library" -> new com.fasterxml.jackson.databind.ObjectMapper().toString();
                  case "service" -> java.util.ServiceLoader.load(Runnable.class).findFirst().get().toString();
                  case "resource" -> new String(getClass().getResourceAsStream("設定 #1%.txt").readAllBytes());
                  default -> Class.forName(how).getSimpleName();
                };
                """),
            change(
                "Throws",
                "public Throws() { throw new IllegalStateException(\"no licence\"); }",
                "return how;"),
            change("Static", "static int port = Integer.parseInt(\"eighty\");", "return how;"),
            change(
                "Hangs",
                "public Hangs() throws Exception { Thread.currentThread().join(); }",
                "return how;"));
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        COMPILED.put(entry.getName(), zip.getInputStream(entry).readAllBytes());
      }
    }
  }

  /** Writes a jar with the actions whose names match, and reads its contracts. */
  private OwnActions install(String actions) throws IOException {
    entries
        .keySet()
        .removeIf(name -> name.endsWith(".json") && !name.matches(".*own.(" + actions + ").json"));
    PluginJars.ofEntries(folder.resolve("own.jar"), entries);
    OwnActions own = OwnActions.NONE.withFolder(folder);
    assertThat(own.problems()).isEmpty();
    return own;
  }

  private LoadedPlugins load(OwnActions own) {
    return LoadedPlugins.load(own, temporary, Duration.ofMinutes(1));
  }

  private String apply(LoadedPlugins plugins, String how) {
    ActionCall call = Calls.of("how", how);
    @SuppressWarnings("unchecked")
    var handler =
        (ActionHandler<DeclaredInput, Object>)
            plugins.handlers(CompiledPlugin.UNCONNECTED).getFirst();
    return String.valueOf(
        Json.tree(handler.act(new DeclaredInput(call.input()), new RecordingAttempt(call)).output())
            .get("text"));
  }

  private static String failureOf(LoadedPlugins plugins) {
    try (plugins) {
      assertThat(plugins.handlers(CompiledPlugin.UNCONNECTED)).isEmpty();
      return plugins.failures().firstEntry().getValue().english();
    }
  }

  @Test
  void aPluginSeesTheJdkTheWorkersSdkAndAPrivateCopyOfItsJar() throws IOException {
    entries.put(
        "META-INF/services/java.lang.Runnable",
        "com.fasterxml.jackson.databind.ObjectMapper".getBytes(UTF_8));
    entries.put("example/設定 #1%.txt", "content".getBytes(UTF_8));
    try (InputStream shaded = Change.class.getResourceAsStream("Change.class")) {
      entries.put("dev/tasuki/sdk/Change.class", shaded.readAllBytes());
    }

    try (LoadedPlugins plugins = load(install("good"))) {
      Files.writeString(folder.resolve("own.jar"), "overwritten in place");

      assertThat(temporary).isEmptyDirectory();
      assertThat(apply(plugins, "library")).isEqualTo("another version");
      assertThat(apply(plugins, "service")).isEqualTo("another version");
      assertThat(apply(plugins, "resource")).isEqualTo("content");
      assertThat(apply(plugins, "java.sql.Driver")).isEqualTo("Driver");
      assertThatThrownBy(() -> apply(plugins, Attempt.class.getName()))
          .hasMessageContaining("Attempt is missing");
    }
  }

  @Test
  void aLibraryOutsideTheJarIsMissingEvenIfTheManifestNamesIt() throws IOException {
    Path other = PluginJars.ofEntries(temporary.resolve("library.jar"), entries);
    entries.remove(LIBRARY);
    entries.put(
        "META-INF/MANIFEST.MF",
        ("Manifest-Version: 1.0\nClass-Path: " + other + "\n").getBytes(UTF_8));

    try (LoadedPlugins plugins = load(install("good"))) {
      assertThatThrownBy(() -> apply(plugins, "library"))
          .hasMessageContainingAll("ObjectMapper is missing", "shade")
          .isInstanceOfSatisfying(
              RunbookException.class,
              e -> assertThat(e.error()).isEqualTo(RunbookError.OUTCOME_UNKNOWN));
    }
  }

  @Test
  void anActionThatCannotBeConstructedLeavesTheOthersWorking() throws IOException {
    try (LoadedPlugins plugins = load(install("good|throws|static"))) {
      assertThat(plugins.failures()).containsOnlyKeys("own.throws", "own.static");
      assertThat(plugins.whyUnusable("own.throws").orElseThrow().english())
          .contains("own.jar", "no licence");
      assertThat(plugins.whyUnusable("own.static").orElseThrow().english()).contains("eighty");
      assertThat(apply(plugins, "library")).isEqualTo("another version");
    }
  }

  @Test
  void aConstructorThatHangsIsGivenUp() throws IOException {
    assertThat(failureOf(LoadedPlugins.load(install("hangs"), temporary, Duration.ofMillis(200))))
        .contains("did not return");
  }

  @Test
  void aClassOfANewerJavaNamesTheWorkersVersion() throws IOException {
    byte[] newer = Objects.requireNonNull(entries.get("example/Good.class")).clone();
    newer[7]++;
    entries.put("example/Good.class", newer);

    assertThat(failureOf(load(install("good")))).contains("Java " + Runtime.version().feature());
  }

  @ParameterizedTest
  @CsvSource({
    "disruptive, reversible, risk",
    "ask, safe, idempotent",
    "how, why, inputs",
    "none, cluster, target",
    "PT10S, PT1S, requestTimeout",
    "example.Good, example.Throws, name",
    "example.Good, java.lang.String, @Action"
  })
  void aClassThatDiffersFromItsContractIsNotConstructed(String from, String to, String part)
      throws IOException {
    entries.computeIfPresent(
        CONTRACT,
        (_, json) ->
            new String(json, UTF_8).replace('"' + from + '"', '"' + to + '"').getBytes(UTF_8));

    assertThat(failureOf(load(install("good")))).contains("differ in \"" + part);
  }

  @Test
  void aJarThatWasReplacedAfterItsContractsWereReadIsNotLoaded() throws IOException {
    OwnActions read = install("good");
    entries.put("new.txt", new byte[1]);
    install("good");

    assertThat(failureOf(load(read))).contains("was replaced");
  }

  @Test
  void anUnusableTemporaryFolderIsNamed() throws IOException {
    temporary = temporary.resolve("absent");

    assertThat(failureOf(load(install("good")))).contains("absent", "java.io.tmpdir");
  }
}
