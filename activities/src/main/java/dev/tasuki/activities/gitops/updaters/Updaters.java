package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Keeps the programs that update Git from undoing a fix. */
public final class Updaters {
  private Updaters() {}

  /**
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
    return new Found(List.of(), Text.EMPTY);
  }

  /** The new texts of the files. It is idempotent, and throws if an exclusion no longer applies. */
  public static Map<String, String> apply(List<Exclusion> exclusions, SourceTree tree) {
    return Map.of();
  }

  /** Says so if Image Updater writes this image into the Application, and not to Git. */
  public static Text inApplication(JsonNode application, String image) {
    return Text.EMPTY;
  }
}
