package dev.tasuki.activities.kubernetes.control;

import static dev.tasuki.activities.kubernetes.control.GitSources.hash;
import static dev.tasuki.activities.kubernetes.control.GitSources.normal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads from the objects of Flux what they deploy from Git, and when they did. */
final class FluxSources {
  private FluxSources() {}

  static List<GitSource> of(Controller deployer, ControllerReads reads) {
    boolean helm = deployer.kind().equals(Controller.HELM_RELEASE);
    JsonNode spec = deployer.object().at(helm ? "/spec/chart/spec" : "/spec");
    JsonNode reference = spec.path("sourceRef");
    String namespace = reference.path("namespace").asText(deployer.namespace());
    if (reference.path("kind").asText().equals("ExternalArtifact")) {
      return ofGenerated(deployer, reads, namespace, reference.path("name").asText());
    }
    Revisions revisions =
        new Revisions("lastAttemptedRevision", helm ? "/chartVersion" : "/metadata/revision");
    return ofRepository(deployer, reads, spec, namespace, reference, revisions).stream().toList();
  }

  /** Where a deployer's status, and each entry of its history, name the commit of a repository. */
  private record Revisions(String inStatus, String inHistory) {}

  /** The repositories that an artifact is copied from. Flux reports the commit of at most one. */
  private static List<GitSource> ofGenerated(
      Controller deployer, ControllerReads reads, String namespace, String name) {
    JsonNode maker = reads.get("ExternalArtifact", namespace, name).at("/spec/sourceRef");
    if (!maker.path("kind").asText().equals("ArtifactGenerator")) {
      return List.of();
    }
    JsonNode spec =
        reads.get("ArtifactGenerator", namespace, maker.path("name").asText()).path("spec");
    JsonNode artifact =
        spec.path("artifacts")
            .valueStream()
            .filter(one -> one.path("name").asText().equals(name))
            .findFirst()
            .orElse(MissingNode.getInstance());
    List<GitSource> found = new ArrayList<>();
    for (JsonNode source : spec.path("sources")) {
      String alias = "@" + source.path("alias").asText();
      if (artifact.findValuesAsText("from").stream()
          .anyMatch(from -> from.startsWith(alias + "/"))) {
        Revisions revisions =
            artifact.path("originRevision").asText().equals(alias)
                ? new Revisions("lastAppliedOriginRevision", "/metadata/originRevision")
                : new Revisions("", "");
        String own = source.path("namespace").asText(namespace);
        ofRepository(deployer, reads, MissingNode.getInstance(), own, source, revisions)
            .ifPresent(found::add);
      }
    }
    return List.copyOf(found);
  }

  /** The spec has the paths in the repository, if they are known. */
  private static Optional<GitSource> ofRepository(
      Controller deployer,
      ControllerReads reads,
      JsonNode spec,
      String namespace,
      JsonNode reference,
      Revisions revisions) {
    if (!reference.path("kind").asText().equals("GitRepository")) {
      return Optional.empty();
    }
    boolean helm = deployer.kind().equals(Controller.HELM_RELEASE);
    GitSource.Fetcher fetcher =
        new GitSource.Fetcher("GitRepository", namespace, reference.path("name").asText());
    JsonNode repository = reads.get(fetcher.kind(), fetcher.namespace(), fetcher.name());
    if (repository.isMissingNode()) {
      return Optional.empty();
    }
    JsonNode status = deployer.object().path("status");
    List<GitSource.Sync> syncs =
        status
            .path("history")
            .valueStream()
            .filter(entry ->
                !entry.path("status").asText().equals("failed")
                    && !entry.path("lastReconciledStatus").asText().endsWith("Failed"))
            .map(entry -> {
              Instant at = ApiFields.time(entry.path(helm ? "lastDeployed" : "firstReconciled"));
              return new GitSource.Sync(-1, hash(entry.at(revisions.inHistory())), at, at);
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
            hash(status.path(revisions.inStatus())),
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
}
