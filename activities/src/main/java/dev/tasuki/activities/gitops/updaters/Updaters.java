package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.kubernetes.usage.ImageName;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Keeps the programs that update Git from undoing a fix. */
public final class Updaters {
  private static final Pattern NAME = Pattern.compile(Exclusion.NAME);

  /** None of these characters has a meaning in a glob, a list of tags or a template. */
  private static final Pattern VERSION = Pattern.compile("\\w[-\\w.+]{0,127}");

  private Updaters() {}

  /**
   * What to do about the programs that would bring a bad version back.
   *
   * @param note what the pull request also excludes, or what to change by hand; empty if no program
   *     is involved
   */
  public record Found(List<Exclusion> exclusions, Text note) {
    public Found {
      exclusions = List.copyOf(exclusions);
    }
  }

  /**
   * What will bring the bad version back, and what to do about it.
   *
   * @param listInCluster the objects of a kind in all namespaces; absent if that is not allowed
   */
  public static Found find(
      BadRelease release,
      SourceTree head,
      Predicate<String> mayChange,
      Function<String, Optional<List<JsonNode>>> listInCluster) {
    UpdaterSearch search = new UpdaterSearch(release, head, mayChange, listInCluster);
    ImageUpdaterRule.check(search);
    FluxRule.check(search);
    RenovateRule.check(search);
    if (release.isBy("dependabot")) {
      String name = OutsideText.line(ImageName.of(release.name()).repository(), 255);
      search.warn("Dependabot", release.tags(), Text.of("updaters.dependabot-by-hand", name));
    }
    return search.found();
  }

  /**
   * The new texts of the files that change. It is idempotent, and throws a {@link RunbookException}
   * if an exclusion is malformed or no longer applies.
   */
  public static Map<String, String> apply(List<Exclusion> exclusions, SourceTree tree) {
    Map<String, String> texts = new TreeMap<>();
    for (Exclusion exclusion : exclusions) {
      check(exclusion);
      String before =
          Optional.ofNullable(texts.get(exclusion.file()))
              .or(() -> tree.text(exclusion.file()))
              .orElseThrow(() -> noLongerApplies(exclusion));
      String after =
          switch (exclusion.program()) {
            case IMAGE_UPDATER -> ImageUpdaterEdit.apply(exclusion, before);
            case FLUX -> FluxEdit.apply(exclusion, before);
            case RENOVATE -> RenovateEdit.apply(exclusion, before);
          };
      if (!after.equals(before)) {
        texts.put(exclusion.file(), after);
      }
    }
    return texts;
  }

  /**
   * Says so if Image Updater writes this image into the Application, and not to Git. Otherwise, the
   * text is empty.
   *
   * @param image with the tag that runs, if that is known
   */
  public static Text inApplication(JsonNode application, String image) {
    return DirectUpdate.isIn(application, image)
        ? Text.of(
            "updaters.in-application",
            OutsideText.line(image, 300),
            ImageUpdaterRule.nameOf(application))
        : Text.EMPTY;
  }

  static RunbookException noLongerApplies(Exclusion exclusion) {
    return new RunbookException(
        RunbookError.TARGET_INVALID,
        Text.of(
            "updaters.not-applicable", OutsideText.line(exclusion.file(), 400), exclusion.name()));
  }

  private static void check(Exclusion exclusion) {
    List<String> versions = exclusion.versions();
    if (!NAME.matcher(exclusion.name()).matches()
        || versions.isEmpty()
        || versions.size() > Exclusion.MOST_VERSIONS
        || !versions.stream().allMatch(VERSION.asMatchPredicate())) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID,
          Text.of(
              "updaters.malformed",
              OutsideText.line(exclusion.name(), 100),
              OutsideText.line(String.join(", ", versions), 200),
              Exclusion.MOST_VERSIONS));
    }
  }
}
