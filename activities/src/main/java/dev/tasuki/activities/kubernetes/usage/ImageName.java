package dev.tasuki.activities.kubernetes.usage;

import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A reference to an image. A part that it leaves out is empty. */
public record ImageName(String registry, String repository, String tag, String digest) {
  private static final Pattern PARTS =
      Pattern.compile("(?s)(?:([^/]*[.:][^/]*|localhost)/)?(?:library/)?([^:@]*):?([^@]*)@?(.*)");

  public static ImageName of(String reference) {
    MatchResult parts = PARTS.matcher(reference).results().findFirst().orElseThrow();
    return new ImageName(
        Objects.requireNonNullElse(parts.group(1), ""),
        parts.group(2),
        parts.group(3),
        parts.group(4));
  }

  /** As a container runtime completes it, with the digest that the kubelet reports, if any. */
  static ImageName ofContainer(String reference, String imageId) {
    ImageName given = of(reference);
    return new ImageName(
        given.registry.isEmpty() ? "docker.io" : given.registry,
        given.repository,
        given.tag.isEmpty() && given.digest.isEmpty() ? "latest" : given.tag,
        given.digest.isEmpty() && imageId.contains("@")
            ? imageId.substring(imageId.indexOf('@') + 1)
            : given.digest);
  }

  /** Where both digests are known they decide, since a tag can move and an image can be copied. */
  boolean means(ImageName other) {
    if (!digest.isEmpty() && !other.digest.isEmpty()) {
      return digest.equals(other.digest);
    }
    return hasRepositoryOf(other) && (tag.isEmpty() ? digest.isEmpty() : tag.equals(other.tag));
  }

  /**
   * A scanner names the image of one platform, and a kubelet the index of all platforms. A mirror
   * adds to the path.
   */
  boolean mayMean(ImageName other) {
    return lastName().equals(other.lastName())
        && (tag.isEmpty() || other.tag.isEmpty() || tag.equals(other.tag));
  }

  /** Whether both name one repository, with or without the address of Docker Hub. */
  public boolean isInRepositoryOf(ImageName other) {
    return repository.equals(other.repository) && host().equals(other.host());
  }

  private String host() {
    return registry.isEmpty() || registry.equals("index.docker.io") ? "docker.io" : registry;
  }

  private boolean hasRepositoryOf(ImageName other) {
    return repository.equals(other.repository)
        && (registry.isEmpty() || registry.equals(other.registry));
  }

  private String lastName() {
    return repository.substring(repository.lastIndexOf('/') + 1);
  }
}
