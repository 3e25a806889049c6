package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Argo CD Image Updater, as the annotations of an Application or an ImageUpdater configure it. */
final class ImageUpdaterRule {
  private static final String PROGRAM = "Argo CD Image Updater";
  private static final String AUTHOR = "image[-_ ]?updater";
  private static final Pattern SUBJECT = Pattern.compile("^build: automatic update of ");

  private final UpdaterSearch search;
  private final BadRelease release;
  private final JsonNode application;
  private final boolean wroteIt;

  private ImageUpdaterRule(UpdaterSearch search, JsonNode application) {
    this.search = search;
    this.application = application;
    release = search.release();
    wroteIt = wrote(release);
  }

  /** A parent counts too, since it may pass the tag on to its child. */
  static void check(UpdaterSearch search) {
    BadRelease release = search.release();
    boolean tracked = false;
    for (JsonNode deployer : release.deployers()) {
      if (deployer.path("kind").asText().equals("Application")) {
        tracked |= new ImageUpdaterRule(search, deployer).checkApplication();
      }
    }
    if (!tracked && wrote(release)) {
      search.warn(
          PROGRAM,
          release.tags(),
          Text.of("updaters.not-found"),
          Text.of("updaters.ignore-by-hand"));
    }
  }

  private static boolean wrote(BadRelease release) {
    return release.isBy(AUTHOR) || release.mentions(SUBJECT);
  }

  /** Returns whether Image Updater follows the image for this Application. */
  private boolean checkApplication() {
    Optional<List<JsonNode>> live = search.inCluster("ImageUpdater");
    List<JsonNode> updaters = live.orElse(List.of());
    boolean tracked = checkResources(updaters, true);
    // Since version 1.0, annotations count only where an ImageUpdater says so.
    if (!tracked && updaters.stream().noneMatch(this::replacesAnnotations)) {
      tracked = checkAnnotations();
    }
    if (!tracked && (live.isEmpty() || wroteIt)) {
      tracked =
          checkResources(search.inGit("ImageUpdater").stream().map(Manifest::data).toList(), false);
    }
    return tracked;
  }

  private boolean checkAnnotations() {
    List<TrackedImage> all = TrackedImage.ofAnnotations(application.at("/metadata/annotations"));
    List<TrackedImage> images = all.stream().filter(one -> one.is(release.name())).toList();
    for (TrackedImage image : images) {
      boolean needsAlias = image.alias().isEmpty() && all.size() > 1;
      String key = TrackedImage.annotation(needsAlias ? "ALIAS" : image.alias(), "ignore-tags");
      Text byHand =
          Text.of(
              "updaters.annotate-by-hand",
              nameOf(application),
              OutsideText.line(key, 120),
              UpdaterSearch.shown(image.ignoring(tagsOf(image))));
      exclude(
          image,
          this::manifestOfApplication,
          false,
          needsAlias ? Text.join(" ", Text.of("updaters.alias-by-hand"), byHand) : byHand);
    }
    return !images.isEmpty();
  }

  private boolean checkResources(List<JsonNode> updaters, boolean live) {
    boolean tracked = false;
    for (JsonNode updater : updaters) {
      int position = ApplicationRefs.chosen(updater, application).orElse(-1);
      JsonNode reference = updater.at("/spec/applicationRefs").path(position);
      if (reference.path("useAnnotations").asBoolean()) {
        tracked |= checkAnnotations();
        continue;
      }
      for (TrackedImage image : TrackedImage.ofResource(updater, position)) {
        if (image.is(release.name())) {
          tracked = true;
          exclude(
              image,
              () -> manifestOf("ImageUpdater", updater, live),
              !reference.path("namePattern").equals(application.at("/metadata/name")),
              Text.of(
                  "updaters.resource-by-hand",
                  nameOf(updater),
                  OutsideText.line(image.alias().replaceFirst(".*?/", ""), 100),
                  UpdaterSearch.shown(image.ignoring(tagsOf(image)))));
        }
      }
    }
    return tracked;
  }

  private boolean replacesAnnotations(JsonNode updater) {
    return ApplicationRefs.chosen(updater, application).isPresent() && !wroteIt;
  }

  private void exclude(
      TrackedImage image, Supplier<Optional<Manifest>> source, boolean shared, Text byHand) {
    boolean sameTag = release.tags().isEmpty();
    if (image.followsDigest() ? wroteIt || sameTag : wroteIt && sameTag) {
      search.warnOfDigest(PROGRAM);
      return;
    }
    List<String> tags = tagsOf(image);
    if (tags.isEmpty()) {
      return;
    }
    Optional<Manifest> found = source.get();
    if (found.isEmpty()) {
      search.warn(PROGRAM, tags, Text.of("updaters.not-found"), byHand);
      return;
    }
    Manifest manifest = found.get();
    // If the cluster has another list than the file, something overrides the file.
    if (ImageUpdaterEdit.imagesOf(manifest).stream()
        .filter(written -> written.alias().equals(image.alias()))
        .noneMatch(written -> written.ignoring(tags).equals(image.ignoring(tags)))) {
      search.warnOfOverride(PROGRAM, tags, manifest, byHand);
      return;
    }
    boolean servesOthers =
        shared || manifest.kind().equals("ApplicationSet") || !manifest.hasFixedName();
    search.exclude(
        PROGRAM,
        new Exclusion(
            Exclusion.Program.IMAGE_UPDATER,
            manifest.file(),
            manifest.address(),
            image.alias(),
            release.name(),
            tags),
        servesOthers ? Text.of("updaters.shared") : Text.EMPTY,
        byHand);
  }

  private List<String> tagsOf(TrackedImage image) {
    return release.tags().stream()
        .filter(tag -> wroteIt ? !image.ignores(tag) : image.mayPrefer(tag, release.goodTag()))
        .toList();
  }

  private Optional<Manifest> manifestOfApplication() {
    for (JsonNode owner : application.at("/metadata/ownerReferences")) {
      if (owner.path("kind").asText().equals("ApplicationSet")) {
        return search.sourceOf(
            "ApplicationSet",
            application.at("/metadata/namespace").asText(),
            owner.path("name").asText(),
            release.deployers().stream()
                .filter(deployer -> deployer.path("kind").equals(owner.path("kind")))
                .findFirst());
      }
    }
    return manifestOf("Application", application, true);
  }

  private Optional<Manifest> manifestOf(String kind, JsonNode object, boolean live) {
    return search.sourceOf(
        kind,
        live ? object.at("/metadata/namespace").asText() : "",
        object.at("/metadata/name").asText(),
        Optional.of(object));
  }

  static String nameOf(JsonNode object) {
    return OutsideText.line(object.at("/metadata/name").asText(), 253);
  }
}
