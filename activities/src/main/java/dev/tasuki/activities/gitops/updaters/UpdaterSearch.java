package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Suppliers;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the rules of the programs read, and the exclusions and sentences that they collect. */
final class UpdaterSearch {
  private static final Pattern MANIFEST = Pattern.compile("\\.(?:ya?ml|json)$");

  private final BadRelease release;
  private final SourceTree head;
  private final Predicate<String> mayChange;
  private final Function<String, Optional<List<JsonNode>>> listInCluster;
  private final Map<String, Optional<List<JsonNode>>> listed = new HashMap<>();
  private final Supplier<Map<String, String>> configurations;
  private final Set<Exclusion> exclusions = new LinkedHashSet<>();
  private final Set<Text> sentences = new LinkedHashSet<>();

  UpdaterSearch(
      BadRelease release,
      SourceTree head,
      Predicate<String> mayChange,
      Function<String, Optional<List<JsonNode>>> listInCluster) {
    this.release = release;
    this.head = head;
    this.mayChange = mayChange;
    this.listInCluster = listInCluster;
    configurations =
        Suppliers.memoize(() ->
            head.search(
                MANIFEST.asPredicate(),
                text -> text.contains(TrackedImage.GROUP) || text.contains(FluxPolicy.GROUP)));
  }

  BadRelease release() {
    return release;
  }

  SourceTree head() {
    return head;
  }

  /** Absent if the objects may not be listed. */
  Optional<List<JsonNode>> inCluster(String kind) {
    return listed.computeIfAbsent(kind, listInCluster);
  }

  /** The objects of a kind, in those files that configure an updater. */
  List<Manifest> inGit(String kind) {
    return inGit(kind, _ -> true);
  }

  /**
   * The one manifest that an object comes from. Clusters often have objects of the same name, so it
   * prefers those that agree with the live object, and then those in a folder that is deployed.
   */
  Optional<Manifest> sourceOf(String kind, String namespace, String name, Optional<JsonNode> live) {
    List<Manifest> named =
        inGit(kind, text -> text.contains(name) || text.contains("{{")).stream()
            .filter(manifest -> manifest.mayBe(namespace, name))
            // A template that makes up the name could be that of any object.
            .filter(manifest ->
                manifest.hasFixedName()
                    || (isDeployed(manifest.file())
                        && live.filter(manifest::agreesWith).isPresent()))
            .toList();
    List<Manifest> likely = named;
    if (named.size() > 1 && live.isPresent()) {
      likely = named.stream().filter(manifest -> manifest.agreesWith(live.get())).toList();
    }
    if (likely.size() > 1) {
      likely = likely.stream().filter(manifest -> isDeployed(manifest.file())).toList();
    }
    return likely.size() == 1 ? Optional.of(likely.getFirst()) : Optional.empty();
  }

  /**
   * Adds the exclusion if it can be written, and otherwise warns.
   *
   * @param remark follows the sentence about the exclusion
   */
  void exclude(String program, Exclusion exclusion, Text remark, Text byHand) {
    String file = OutsideText.line(exclusion.file(), 200);
    if (!mayChange.test(exclusion.file())) {
      warn(program, exclusion.versions(), Text.of("updaters.undeclared", file), byHand);
      return;
    }
    try {
      if (!Updaters.apply(List.of(exclusion), head).isEmpty()) {
        exclusions.add(exclusion);
        say(
            Text.of("updaters.excluded", program, name(), shown(exclusion.versions()), file),
            remark);
      }
    } catch (RunbookException _) {
      warn(program, exclusion.versions(), Text.of("updaters.uncertain", file), byHand);
    }
  }

  /** Without tags, the release differs only in its digest, which no program can exclude. */
  void warn(String program, List<String> tags, Text... whatToDo) {
    if (tags.isEmpty()) {
      warnOfDigest(program);
    } else {
      say(Text.of("updaters.returns", program, name(), shown(tags)), whatToDo);
    }
  }

  void warnOfOverride(String program, List<String> tags, Manifest manifest, Text byHand) {
    Text why = Text.of("updaters.overridden", OutsideText.line(manifest.file(), 200));
    warn(program, tags, why, byHand);
  }

  void warnOfDigest(String program) {
    say(Text.of("updaters.digest", program, name()));
  }

  Updaters.Found found() {
    return new Updaters.Found(
        List.copyOf(exclusions),
        sentences.isEmpty() ? Text.EMPTY : Text.join(" ", List.copyOf(sentences)));
  }

  static String shown(List<String> tags) {
    return OutsideText.line(String.join(", ", tags), 300);
  }

  private List<Manifest> inGit(String kind, Predicate<String> texts) {
    return configurations.get().entrySet().stream()
        .filter(file -> file.getValue().contains(kind) && texts.test(file.getValue()))
        .flatMap(file -> Manifest.allIn(file.getKey(), file.getValue()).stream())
        .filter(manifest -> manifest.kind().equals(kind))
        .toList();
  }

  private void say(Text first, Text... more) {
    Stream<Text> all = Stream.concat(Stream.of(first), Stream.of(more));
    sentences.add(Text.join(" ", all.filter(text -> !text.isEmpty()).toList()));
  }

  private String name() {
    return OutsideText.line(release.name(), 255);
  }

  private boolean isDeployed(String file) {
    return release.deployers().stream()
        .flatMap(deployer -> deployer.path("spec").findValuesAsText("path").stream())
        .map(path -> path.replaceAll("^\\./|/$", ""))
        .anyMatch(path -> file.startsWith(path + "/"));
  }
}
