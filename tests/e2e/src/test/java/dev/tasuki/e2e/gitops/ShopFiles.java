package dev.tasuki.e2e.gitops;

import com.google.common.io.Resources;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The manifests of a shop, in which frontend calls api and api calls store. */
final class ShopFiles {
  /** The values of the first release. */
  static final Map<String, String> FIRST =
      Map.of(
          "image", "v1",
          "limit", "96Mi",
          "port", "7000",
          "storePort", "7000",
          "selector", "app: api",
          "replicas", "2",
          "deadline", "20",
          "frontend", "v1");

  private static final Pattern PLACEHOLDER = Pattern.compile("<(\\w+)>");

  private ShopFiles() {}

  /** Plain manifests, by the names of their files. */
  static SortedMap<String, String> plain(Map<String, String> values) {
    Map<String, String> all = withChecksum(values);
    return filled(values, name -> Objects.requireNonNull(all.get(name)));
  }

  /** A chart whose values are all in {@code values.yaml}. */
  static SortedMap<String, String> chart(Map<String, String> values) {
    SortedMap<String, String> files = new TreeMap<>();
    filled(values, "{{ .Values.%s }}"::formatted)
        .forEach((name, text) -> files.put("templates/" + name, text));
    files.put("Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n");
    StringBuilder lines = new StringBuilder();
    withChecksum(values)
        .forEach((name, value) -> lines.append("%s: \"%s\"%n".formatted(name, value)));
    files.put("values.yaml", lines.toString());
    return files;
  }

  static Path folder(String name) {
    return Path.of(URI.create(Resources.getResource("gitops/" + name).toString()));
  }

  static String resource(String name) {
    try {
      return Resources.toString(Resources.getResource("gitops/" + name), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SortedMap<String, String> filled(
      Map<String, String> values, UnaryOperator<String> value) {
    List<String> names =
        new ArrayList<>(List.of("program.yaml", "frontend.yaml", "api.yaml", "store.yaml"));
    if (values.containsKey("migration")) {
      names.add("migration.yaml");
    }
    if (values.containsKey("least")) {
      names.add("scaler.yaml");
    }
    SortedMap<String, String> files = new TreeMap<>();
    for (String name : names) {
      files.put(
          name,
          PLACEHOLDER
              .matcher(resource(name))
              .replaceAll(found -> Matcher.quoteReplacement(value.apply(found.group(1)))));
    }
    return files;
  }

  /** A checksum of the settings in the pod template restarts the pods when the settings change. */
  private static SortedMap<String, String> withChecksum(Map<String, String> values) {
    SortedMap<String, String> all = new TreeMap<>(values);
    all.putIfAbsent(
        "checksum", Json.digestOfText(Objects.requireNonNull(values.get("port"))).substring(7, 23));
    return all;
  }
}
