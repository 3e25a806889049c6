package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Renovate, which proposes each later version, and may merge it too. */
final class RenovateRule {
  private static final String PROGRAM = "Renovate";

  /** A squash may have the author of the merge, but it keeps Renovate's title. */
  private static final Pattern SUBJECT =
      Pattern.compile(
          "(?i)\\(deps\\): update (?:all|dependency) |update \\S{1,300} docker (?:tag|digest) "
              + "|update helm release \\S{1,300} to |[ /']renovate/");

  private RenovateRule() {}

  static void check(UpdaterSearch search) {
    BadRelease release = search.release();
    SourceTree head = search.head();
    boolean wroteIt = release.isBy("renovate(?!d|r)") || release.mentions(SUBJECT);
    Optional<String> file =
        RenovateConfig.FILES.stream()
            .filter(name -> head.kind(name) != SourceTree.Kind.MISSING)
            .findFirst();
    Optional<RenovateConfig> config =
        file.isPresent() ? head.text(file.get()).flatMap(RenovateConfig::of) : inPackageJson(head);
    List<String> tags =
        release.tags().stream()
            .filter(tag -> wroteIt || isUpdate(tag, release.goodTag()))
            .filter(
                tag -> config.map(read -> proposes(read, release, tag, wroteIt)).orElse(wroteIt))
            .toList();
    if (tags.isEmpty()) {
      if (wroteIt && release.tags().isEmpty()) {
        search.warnOfDigest(PROGRAM);
      }
      return;
    }
    boolean open =
        config.filter(read -> RenovateEdit.keepsOthersOpen(read, release.name())).isPresent();
    Text byHand =
        Text.of(
            "updaters.rule-by-hand",
            OutsideText.line(RenovateEdit.rule(release.name(), tags, open).toString(), 600));
    if (config.filter(RenovateConfig::mayMergeByItself).isPresent()) {
      byHand = Text.join(" ", Text.of("updaters.automerge"), byHand);
    }
    if (file.isPresent()) {
      search.exclude(
          PROGRAM,
          new Exclusion(Exclusion.Program.RENOVATE, file.get(), "", "", release.name(), tags),
          open ? Text.EMPTY : Text.of("updaters.only-later"),
          byHand);
    } else {
      Text why =
          config.isPresent()
              ? Text.of("updaters.uncertain", "package.json")
              : Text.of("updaters.not-found");
      search.warn(PROGRAM, tags, why, byHand);
    }
  }

  /** If Renovate wrote the version, it reads that file, be it through a preset. */
  private static boolean proposes(
      RenovateConfig config, BadRelease release, String tag, boolean wroteIt) {
    String name = release.name();
    List<String> files = release.lines().stream().map(EditedLine::file).toList();
    if (wroteIt) {
      return config.data().path("enabled").asBoolean(true)
          && !config.skips(name, files.isEmpty() ? "" : files.getFirst(), tag);
    }
    return files.stream()
        .anyMatch(file -> config.updates(name, file) && !config.skips(name, file, tag));
  }

  /** Renovate stays with the suffix and the precision of the version that it finds. */
  private static boolean isUpdate(String tag, String good) {
    Optional<SemanticVersion> next = SemanticVersion.of(tag);
    Optional<SemanticVersion> now = SemanticVersion.of(good);
    return next.isPresent()
        && now.isPresent()
        && next.get().prerelease().equals(now.get().prerelease())
        && next.get().numbers().size() == now.get().numbers().size()
        && next.get().compareTo(now.get()) > 0;
  }

  private static Optional<RenovateConfig> inPackageJson(SourceTree head) {
    return head.text("package.json")
        .flatMap(RenovateConfig::of)
        .map(whole -> whole.data().path("renovate"))
        .filter(JsonNode::isObject)
        .map(RenovateConfig::new);
  }
}
