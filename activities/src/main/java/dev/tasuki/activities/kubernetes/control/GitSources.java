package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.Files;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads from the objects of Argo CD and Flux what they deploy from Git, and when they did. */
final class GitSources {
  /** In {@code main@sha1:HASH}, {@code 1.0.0+HASH} or alone. */
  private static final Pattern HASH =
      Pattern.compile("(?:^|sha1:|\\+)([0-9a-f]{12,40})(?:\\.[0-9]+)?$");

  private GitSources() {}

  static List<GitSource> of(Controller deployer, ControllerReads reads) {
    return deployer.tool() == Controller.Tool.ARGOCD
        ? ofApplication(deployer)
        : ofFlux(deployer, reads).stream().toList();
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
    List<GitSource.Sync> syncs = history(application.object(), entry -> hash(entry.at(revision)));
    String applied = hash(status.at("/operationState/syncResult" + revision));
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

  /** An old entry lacks the time at which its sync began. */
  static List<GitSource.Sync> history(JsonNode application, Function<JsonNode, String> revision) {
    return application
        .at("/status/history")
        .valueStream()
        .map(
            entry -> {
              Instant ended = ApiFields.time(entry.path("deployedAt"));
              Instant began =
                  entry.has("deployStartedAt")
                      ? ApiFields.time(entry.path("deployStartedAt"))
                      : ended.minus(Duration.ofMinutes(1));
              return new GitSource.Sync(
                  entry.path("id").asLong(), revision.apply(entry), began, ended);
            })
        .toList();
  }

  private static Optional<GitSource> ofFlux(Controller deployer, ControllerReads reads) {
    boolean helm = deployer.kind().equals(Controller.HELM_RELEASE);
    JsonNode spec = deployer.object().at(helm ? "/spec/chart/spec" : "/spec");
    if (!spec.at("/sourceRef/kind").asText().equals("GitRepository")) {
      return Optional.empty();
    }
    GitSource.Fetcher fetcher =
        new GitSource.Fetcher(
            "GitRepository",
            spec.at("/sourceRef/namespace").asText(deployer.namespace()),
            spec.at("/sourceRef/name").asText());
    JsonNode repository = reads.get(fetcher.kind(), fetcher.namespace(), fetcher.name());
    if (repository.isMissingNode()) {
      return Optional.empty();
    }
    JsonNode status = deployer.object().path("status");
    List<GitSource.Sync> syncs =
        status
            .path("history")
            .valueStream()
            .filter(
                entry ->
                    !entry.path("status").asText().equals("failed")
                        && !entry.path("lastReconciledStatus").asText().endsWith("Failed"))
            .map(
                entry -> {
                  Instant at =
                      ApiFields.time(entry.path(helm ? "lastDeployed" : "firstReconciled"));
                  return new GitSource.Sync(
                      -1, hash(entry.at(helm ? "/chartVersion" : "/metadata/revision")), at, at);
                })
            .sorted(Comparator.comparing(GitSource.Sync::ended))
            .toList();
    return Optional.of(
        new GitSource(
            deployer,
            repository.at("/spec/url").asText(),
            followed(repository.at("/spec/ref")),
            normal(spec.path(helm ? "chart" : "path").asText()),
            spec.path("valuesFiles").valueStream().map(file -> normal(file.asText())).toList(),
            false,
            hash(repository.at("/status/artifact/revision")),
            hash(status.path("lastAttemptedRevision")),
            syncs,
            fetcher));
  }

  /** Checks the fields of the reference in order of precedence. */
  private static String followed(JsonNode reference) {
    return Stream.of("commit", "name", "semver", "tag", "branch")
        .filter(reference::has)
        .map(key -> reference.path(key).asText().replaceFirst("^refs/heads/", ""))
        .findFirst()
        .orElse("master");
  }

  private static String hash(JsonNode revision) {
    Matcher hash = HASH.matcher(revision.asText());
    return hash.find() ? hash.group(1) : "";
  }

  private static String normal(String path) {
    return Files.simplifyPath("/" + path).substring(1);
  }
}
