package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.chain.ReadAhead;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.values.json.Json;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks for secrets in everything that a sandbox has written. */
public final class SecretSearch {
  /** Shorter lines, such as those around a key, stand in many places. */
  private static final int SHORTEST = 16;

  private SecretSearch() {}

  /** Name → content of messages, payload store, logs and histories. */
  public static SortedMap<String, String> places(Sandbox sandbox) throws IOException {
    SortedMap<String, String> places = new TreeMap<>();
    places.put("slack", Json.write(sandbox.slack().fake().messages()));
    places.put(
        "told in slack",
        Json.write(
            sandbox.slack().fake().ephemeral(sandbox.person(DemoPerson.HANAKO).slackUser())));
    places.put("payload store", payloads(sandbox));
    places.putAll(journal(sandbox));
    places.put("logs", logs(sandbox));
    try (Frontend temporal = new Frontend(sandbox);
        Stream<String> ids =
            temporal.client().listExecutions("").map(run -> run.getExecution().getWorkflowId())) {
      ids.distinct()
          // The text form of an event shows its payloads as they are, not encoded.
          .forEach(id -> places.put("history " + id, temporal.clearHistory(id).toString()));
    }
    return places;
  }

  /** All logs. It fails if they lack the worker's, since a search would then prove nothing. */
  public static String logs(Sandbox sandbox) throws IOException {
    String logs = sandbox.logs().stream().map(SecretSearch::text).collect(Collectors.joining("\n"));
    assertThat(logs).contains("Polling Temporal at");
    return logs;
  }

  /** The activities of a run that are under way, with their last heartbeats. */
  public static String pendingActivities(Sandbox sandbox, String run) {
    try (Frontend temporal = new Frontend(sandbox)) {
      DescribeWorkflowExecutionResponse stored =
          temporal.client().newUntypedWorkflowStub(run).describe().getRawDescription();
      return temporal
          .clearText()
          .in(DescribeWorkflowExecutionResponse.class, stored)
          .getPendingActivitiesList()
          .toString();
    }
  }

  /** The files of the journal, and the unpacked bundle of every run. */
  private static Map<String, String> journal(Sandbox sandbox) throws IOException {
    JournalStore store = new JournalFolder(sandbox.folder().resolve("journal"));
    TasukiConfiguration configuration =
        ConfigurationReader.read(sandbox.configuration(), new TreeMap<>())
            .configuration()
            .orElseThrow();
    FileStore payloads = PayloadStores.of(configuration, Secrets.ofThisProcess()).files();
    Map<String, String> places = new TreeMap<>();
    places.put(
        "journal",
        ReadAhead.segments(store, 1, store.lastSegment())
            .map(Object::toString)
            .collect(Collectors.joining()));
    for (JournalRow start :
        JournalSearch.ofRun("").in(store).filter(row -> row.kind().equals("start")).toList()) {
      places.put(
          "bundle " + start.run(),
          EvidenceBundle.of(start.run(), store, payloads).parts().values().stream()
              .map(part -> new String(part, StandardCharsets.ISO_8859_1))
              .collect(Collectors.joining()));
    }
    return places;
  }

  /** Reads each place once, however many secrets there are. */
  public static void assertNowhere(Map<String, String> secrets, Map<String, String> places) {
    int length = secrets.values().stream().mapToInt(String::length).reduce(SHORTEST, Math::min);
    Map<String, List<Map.Entry<String, String>>> byBeginning =
        secrets.entrySet().stream()
            .collect(Collectors.groupingBy(secret -> secret.getValue().substring(0, length)));
    List<String> found = new ArrayList<>();
    places.forEach((place, content) -> {
      for (int at = 0; at + length <= content.length(); at++) {
        for (Map.Entry<String, String> secret :
            byBeginning.getOrDefault(content.substring(at, at + length), List.of())) {
          if (content.startsWith(secret.getValue(), at)) {
            String before = content.substring(Math.max(0, at - 80), at);
            found.add("%s in %s, behind: %s".formatted(secret.getKey(), place, before));
          }
        }
      }
    });
    assertThat(found).isEmpty();
  }

  /** All that lies there, one after the other, and decrypted where the history key can. */
  private static String payloads(Sandbox sandbox) throws IOException {
    Path keyFile = sandbox.tokenFile(DemoPerson.HANAKO).resolveSibling("history-1");
    HistoryKey key =
        new HistoryKey("history-1", Files.readString(keyFile).strip(), Optional.empty());
    try (Stream<Path> files = Files.walk(sandbox.configuration().resolveSibling("evidence"))) {
      return files
          .filter(Files::isRegularFile)
          .map(SecretSearch::text)
          .map(stored ->
              key.decrypt(stored.getBytes(StandardCharsets.ISO_8859_1))
                  .map(plain -> new String(plain, StandardCharsets.ISO_8859_1))
                  .orElse(stored))
          .collect(Collectors.joining("\n"));
    }
  }

  /** Name → the longest line of each file, which is the secret itself. */
  public static SortedMap<String, String> configured(Sandbox sandbox) throws IOException {
    SortedMap<String, String> secrets = new TreeMap<>();
    try (Stream<Path> files = Files.list(sandbox.tokenFile(DemoPerson.HANAKO).getParent())) {
      files
          .filter(file -> !file.getFileName().toString().equals("kubeconfig"))
          .forEach(file ->
              text(file)
                  .lines()
                  .map(String::strip)
                  .filter(line -> line.length() >= SHORTEST && !line.startsWith("-----"))
                  .filter(line -> !line.startsWith("AKIA"))
                  .findFirst()
                  .ifPresent(line -> secrets.put(file.getFileName().toString(), line)));
    }
    return secrets;
  }

  private static String text(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }
}
