package dev.tasuki.catalogue.git;

import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;

/**
 * A part of a file that a fix replaces. It names places instead of quoting them, because a file may
 * hold secrets. Positions count characters from 0, and an end is the position behind the last one.
 */
@TypeName("git.Splice")
public record Splice(
    @Describe(value = "The file to change.", example = "apps/shop/values.yaml")
        @Bounds(min = "1", max = "400")
        String file,
    @Describe(value = "Where the part begins.", example = "120") @Bounds(min = "0", max = "1048576")
        long start,
    @Describe(value = "Where it ends.", example = "135") @Bounds(min = "0", max = "1048576")
        long end,
    @Describe(
            value =
                "The earlier commit and file that have the new text, as `COMMIT:FILE`; empty to write a word.",
            example = "286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b:apps/shop/values.yaml")
        @Preset("")
        @Bounds(max = "441", pattern = "(" + GitContracts.HASH + ":.+)?")
        String source,
    @Describe(value = "Where the new text begins there.", example = "120")
        @Preset("0")
        @Bounds(min = "0", max = "1048576")
        long sourceStart,
    @Describe(value = "Where it ends there.", example = "135")
        @Preset("0")
        @Bounds(min = "0", max = "1048576")
        long sourceEnd,
    @Describe(
            value = "Without a source, the word to write; empty to write `to`.",
            example = "1.4.1")
        @Preset("")
        @Bounds(max = "200")
        String word) {
  public static Splice writing(String file, int start, int end, String word) {
    return new Splice(file, start, end, "", 0, 0, word);
  }
}
