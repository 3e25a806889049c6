package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Flux's image automation, which rewrites the lines that a comment marks with an ImagePolicy. */
final class FluxRule {
  private static final String PROGRAM = "Flux";
  private static final Pattern MARKER =
      Pattern.compile(
          "#\\s*+\\{\\s*+\"\\$imagepolicy\"\\s*+:\\s*+\"([-a-z0-9]{1,63}):([-a-z0-9.]{1,253})"
              + "(?::tag|:digest)?\"");

  private final UpdaterSearch search;
  private final BadRelease release;

  /** An object as the cluster has it, or else the repository. */
  private record Known(JsonNode data, Optional<Manifest> manifest) {}

  private FluxRule(UpdaterSearch search) {
    this.search = search;
    release = search.release();
  }

  static void check(UpdaterSearch search) {
    for (EditedLine edited : search.release().lines()) {
      search.head().text(edited.file()).stream()
          .flatMap(text -> text.lines().skip(Math.max(0, edited.line() - 1)).limit(1))
          .flatMap(line -> MARKER.matcher(line).results())
          .forEach(marker -> new FluxRule(search).check(marker.group(1), marker.group(2)));
    }
  }

  private void check(String namespace, String name) {
    Optional<Known> policy = find("ImagePolicy", namespace, name);
    if (policy.isEmpty()) {
      Text byHand = Text.of("updaters.policy-by-hand", namespace + "/" + name);
      search.warn(PROGRAM, release.tags(), Text.of("updaters.not-found"), byHand);
      return;
    }
    JsonNode spec = policy.get().data().path("spec");
    FluxPolicy choice = new FluxPolicy(spec);
    if (release.tags().isEmpty() && (choice.followsDigest() || release.isBy("flux"))) {
      search.warnOfDigest(PROGRAM);
    }
    List<String> tags =
        release.tags().stream()
            .filter(tag -> choice.admits(tag) && choice.prefers(tag, release.goodTag()))
            .toList();
    if (tags.isEmpty()) {
      return;
    }
    String repositoryNamespace = spec.at("/imageRepositoryRef/namespace").asText(namespace);
    String repositoryName = spec.at("/imageRepositoryRef/name").asText();
    Optional<Known> repository = find("ImageRepository", repositoryNamespace, repositoryName);
    JsonNode scanned = repository.map(Known::data).orElse(MissingNode.getInstance());
    List<String> left = tags.stream().filter(tag -> !FluxEdit.excludes(scanned, tag)).toList();
    if (left.isEmpty()) {
      return;
    }
    Optional<String> range = FluxEdit.rangeWithout(policy.get().data(), left);
    Optional<Manifest> inPolicy = editable(policy, data -> FluxEdit.rangeWithout(data, left));
    Optional<Manifest> inRepository = editable(repository, data -> FluxEdit.listWith(data, left));
    Text byHand =
        range.isPresent()
            ? Text.of(
                "updaters.range-by-hand",
                namespace + "/" + name,
                OutsideText.line(range.get(), VersionRange.LONGEST))
            : Text.of(
                "updaters.list-by-hand",
                OutsideText.line(repositoryNamespace + "/" + repositoryName, 320),
                UpdaterSearch.shown(FluxEdit.listWith(scanned, left)));
    if (range.isPresent() && inPolicy.isPresent()) {
      search.exclude(PROGRAM, exclusion(inPolicy.get(), left), Text.EMPTY, byHand);
    } else if (inRepository.isPresent()) {
      search.exclude(
          PROGRAM, exclusion(inRepository.get(), left), Text.of("updaters.all-policies"), byHand);
    } else if (policy.get().manifest().isPresent() && range.isPresent()) {
      search.warnOfOverride(PROGRAM, left, policy.get().manifest().get(), byHand);
    } else {
      search.warn(PROGRAM, left, Text.of("updaters.not-found"), byHand);
    }
  }

  /** The object's manifest, unless a patch or a variable gives the cluster another value. */
  private static Optional<Manifest> editable(
      Optional<Known> object, Function<JsonNode, Object> edited) {
    return object.flatMap(known ->
        known
            .manifest()
            .filter(written -> edited.apply(written.data()).equals(edited.apply(known.data()))));
  }

  private Optional<Known> find(String kind, String namespace, String name) {
    Optional<JsonNode> live =
        search.inCluster(kind).orElse(List.of()).stream()
            .filter(object -> object.at("/metadata/namespace").asText().equals(namespace))
            .filter(object -> object.at("/metadata/name").asText().equals(name))
            .findFirst();
    Optional<Manifest> manifest =
        search.sourceOf(kind, namespace, name, live).filter(Manifest::hasFixedName);
    return live.or(() -> manifest.map(Manifest::data)).map(data -> new Known(data, manifest));
  }

  private Exclusion exclusion(Manifest manifest, List<String> tags) {
    return new Exclusion(
        Exclusion.Program.FLUX, manifest.file(), manifest.address(), "", release.name(), tags);
  }
}
