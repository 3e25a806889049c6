package dev.tasuki.catalogue.gitops;

import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/** A field of a rendered object, with the values that it must no longer have. */
@TypeName("git.FaultyValue")
public record FaultyValue(
    @Describe(value = "The namespace of the object.", example = "shop") @Bounds(max = "63")
        String namespace,
    @Describe(value = "Its kind and name.", example = "Deployment/api") @Bounds(max = "320")
        String object,
    @Describe(
            value = "The keys that lead to the field. A list item goes by its name or position.",
            example = "[ spec, replicas ]")
        @Bounds(max = "32")
        List<String> path,
    @Describe(value = "Short digests of the bad values.", example = "[ 5feceb66ffc8 ]")
        @Bounds(max = "20")
        List<String> digests) {
  public FaultyValue {
    path = List.copyOf(path);
    digests = List.copyOf(digests);
  }
}
