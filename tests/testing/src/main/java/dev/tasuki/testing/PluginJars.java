package dev.tasuki.testing;

import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Makes the jars of plug-ins. The same content gives the same bytes. */
public final class PluginJars {
  private static final Pattern PUBLIC_TYPE =
      Pattern.compile("public (?:\\w+ )?(?:class|record|enum|interface) (\\w+)");

  private PluginJars() {}

  /**
   * Returns the contract of a reversible change that takes {@code flag} and answers {@code
   * previous}.
   *
   * @param replaced members of a JSON object, such as {@code "undo": "flags.restore"}
   */
  public static String contract(String name, String... replaced) {
    Map<String, Object> contract =
        members(
            """
            "format": 1, "class": "example.SetFlag", "summary": "Sets a feature flag.",
            "target": "none", "risk": "reversible", "repeat": "ask",
            "timeout": "PT45S", "requestTimeout": "PT10S", "visibleAfter": "PT10S",
            "input": {"type": "record", "fields": [{"name": "flag", "type": "string"}]},
            "output": {"type": "record", "fields": [{"name": "previous", "type": "bool"}]}
            """);
    contract.put("name", name);
    Stream.of(replaced).map(PluginJars::members).forEach(contract::putAll);
    return Json.write(contract);
  }

  /** Writes a jar that has these contracts and no code. */
  public static Path ofContracts(Path jar, String... contracts) throws IOException {
    Map<String, byte[]> entries = new TreeMap<>();
    for (String contract : contracts) {
      entries.put(
          "META-INF/tasuki/actions/" + Json.read(contract, Map.class).get("name") + ".json",
          contract.getBytes(StandardCharsets.UTF_8));
    }
    return ofEntries(jar, entries);
  }

  /**
   * Compiles sources, each with one public top-level type, against the SDK alone and with its
   * processor. The SDK must be on the test's class path.
   */
  public static Path compiled(Path jar, String... sources) throws IOException {
    Path classes = Files.createTempDirectory(folderOf(jar), ".classes");
    StringWriter messages = new StringWriter();
    List<String> options = List.of("-proc:full", "-classpath", sdk(), "-d", classes.toString());
    List<JavaFileObject> units = Stream.of(sources).map(PluginJars::source).toList();
    if (!ToolProvider.getSystemJavaCompiler()
        .getTask(messages, null, null, options, null, units)
        .call()) {
      throw new AssertionError("the plug-in does not compile:\n" + messages);
    }
    Map<String, byte[]> entries = new TreeMap<>();
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.toList().reversed()) {
        if (Files.isRegularFile(file)) {
          entries.put(classes.relativize(file).toString(), Files.readAllBytes(file));
        }
        Files.delete(file);
      }
    }
    return ofEntries(jar, entries);
  }

  public static Path ofEntries(Path jar, Map<String, byte[]> entries) throws IOException {
    folderOf(jar);
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (Map.Entry<String, byte[]> content : new TreeMap<>(entries).entrySet()) {
        ZipEntry entry = new ZipEntry(content.getKey());
        entry.setTime(0);
        zip.putNextEntry(entry);
        zip.write(content.getValue());
      }
    }
    return jar;
  }

  private static SortedMap<String, Object> members(String json) {
    return Json.tree(Json.read("{" + json + "}", Object.class));
  }

  private static Path folderOf(Path jar) throws IOException {
    return Files.createDirectories(jar.toAbsolutePath().resolveSibling(""));
  }

  private static JavaFileObject source(String text) {
    String name = PUBLIC_TYPE.matcher(text).results().findFirst().orElseThrow().group(1);
    return SimpleJavaFileObject.forSource(URI.create("string:///" + name + ".java"), text);
  }

  private static String sdk() {
    try {
      return Path.of(
              Class.forName("dev.tasuki.sdk.Action")
                  .getProtectionDomain()
                  .getCodeSource()
                  .getLocation()
                  .toURI())
          .toString();
    } catch (ClassNotFoundException | URISyntaxException e) {
      throw new IllegalStateException("the SDK is not on the class path", e);
    }
  }
}
