package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.Files;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads from the objects of Argo CD and Flux what they deploy from Git, and when they did. */
final class GitSources {
  /** In {@code main@sha1:HASH}, {@code 1.0.0+HASH} or alone. */
  private static final Pattern HASH =
      Pattern.compile("(?:^|sha1:|\\+)([0-9a-f]{12,40})(?:\\.[0-9]+)?$");

  private GitSources() {}

  static List<GitSource> of(Controller deployer, ControllerReads reads) {
    return deployer.tool() == Controller.Tool.ARGOCD
        ? ofApplication(deployer)
        : FluxSources.of(deployer, reads);
  }

  private static List<GitSource> ofApplication(Controller application) {
    JsonNode object = application.object();
    boolean several = !object.at("/spec/sources").isEmpty();
    List<JsonNode> sources =
        several
            ? object.at("/spec/sources").valueStream().toList()
            : List.of(object.at("/spec/source"));
    List<GitSource> found = new ArrayList<>();
    for (int i = 0; i < sources.size(); i++) {
      JsonNode source = sources.get(i);
      if (source.has("repoURL") && !source.has("chart")) {
        found.add(
            ofApplication(application, source, sources, several ? "/revisions/" + i : "/revision"));
      }
    }
    return found;
  }

  private static GitSource ofApplication(
      Controller application, JsonNode source, List<JsonNode> all, String revision) {
    JsonNode status = application.object().path("status");
    String folder = normal(source.path("path").asText());
    String reference = "$" + source.path("ref").asText() + "/";
    List<String> valueFiles = new ArrayList<>();
    for (JsonNode one : all) {
      for (JsonNode file : one.at("/helm/valueFiles")) {
        if (file.asText().startsWith(reference)) {
          valueFiles.add(normal(file.asText().substring(reference.length())));
        } else if (one.equals(source) && !file.asText().startsWith("$")) {
          valueFiles.add(
              normal(file.asText().startsWith("/") ? file.asText() : folder + "/" + file.asText()));
        }
      }
    }
    List<GitSource.Sync> syncs =
        history(application.object(), entry -> commitOf(source, all, entry));
    String applied = commitOf(source, all, status.at("/operationState/syncResult"));
    String branch = source.path("targetRevision").asText().replaceFirst("^(HEAD$|refs/heads/)", "");
    return new GitSource(
        application,
        source.path("repoURL").asText(),
        branch,
        folder,
        valueFiles,
        source.has("ref") && !source.has("path"),
        hash(status.at("/sync" + revision)),
        applied.isEmpty() && !syncs.isEmpty() ? syncs.getLast().commit() : applied,
        syncs,
        new GitSource.Fetcher(Controller.APPLICATION, application.namespace(), application.name()));
  }

  /** A sync may have had other sources, or the same ones in another order. */
  private static String commitOf(JsonNode source, List<JsonNode> all, JsonNode sync) {
    JsonNode then = sync.path("sources");
    int position =
        IntStream.concat(IntStream.of(all.indexOf(source)), IntStream.range(0, then.size()))
            .filter(i -> then.path(i).path("repoURL").equals(source.path("repoURL")))
            .findFirst()
            .orElse(all.indexOf(source));
    return hash(sync.at(sync.path("revisions").isEmpty() ? "/revision" : "/revisions/" + position));
  }

  /** An old entry lacks the time at which its sync began. */
  static List<GitSource.Sync> history(JsonNode application, Function<JsonNode, String> revision) {
    return application
        .at("/status/history")
        .valueStream()
        .map(entry -> {
          Instant ended = ApiFields.time(entry.path("deployedAt"));
          Instant began =
              entry.has("deployStartedAt")
                  ? ApiFields.time(entry.path("deployStartedAt"))
                  : ended.minus(Duration.ofMinutes(1));
          return new GitSource.Sync(entry.path("id").asLong(), revision.apply(entry), began, ended);
        })
        .toList();
  }

  static String hash(JsonNode revision) {
    Matcher hash = HASH.matcher(revision.asText());
    return hash.find() ? hash.group(1) : "";
  }

  static String normal(String path) {
    return Files.simplifyPath("/" + path).substring(1);
  }
}
