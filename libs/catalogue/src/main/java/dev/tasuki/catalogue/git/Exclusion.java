package dev.tasuki.catalogue.git;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * Versions that a program which updates Git must skip. It says what to exclude and where, and never
 * what to write, because {@code git.commit} pushes it without an approval.
 */
@TypeName("git.Exclusion")
public record Exclusion(
    @Describe(value = "The program that must skip the versions.", example = "flux")
        @Bounds(max = "16")
        Program program,
    @Describe(value = "The file that configures it.", example = "clusters/prod/policies.yaml")
        @Bounds(min = "1", max = "400")
        String file,
    @Describe(
            value = "The object in that file, as `[NAMESPACE/]KIND/NAME`; empty for Renovate.",
            example = "flux-system/ImagePolicy/api")
        @Bounds(max = "400")
        String object,
    @Describe(
            value =
                "For Image Updater, the image's alias; in an ImageUpdater, it follows the position in `applicationRefs`, as in `0/api`.",
            example = "api")
        @Bounds(max = "400")
        String alias,
    @Describe(value = "The image without its tag, or the chart.", example = "ghcr.io/acme/api")
        @Bounds(max = "400", pattern = NAME)
        String name,
    @Describe(value = "The tags or the chart's versions to skip.", example = "[1.5.0]")
        @Bounds(min = "1", max = "" + MOST_VERSIONS)
        List<String> versions) {
  public static final String NAME = "[A-Za-z0-9][-A-Za-z0-9_.:/]{0,254}";
  public static final int MOST_VERSIONS = 20;

  /** The programs whose configuration Tasuki edits. */
  public enum Program {
    @JsonProperty("image-updater")
    IMAGE_UPDATER,
    @JsonProperty("flux")
    FLUX,
    @JsonProperty("renovate")
    RENOVATE
  }

  public Exclusion {
    versions = List.copyOf(versions);
  }
}
