package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What a fix takes back.
 *
 * @param name an image without its tag, or the name of a chart
 * @param badVersions tags, digests, {@code TAG@DIGEST} or versions of the chart, the oldest first
 * @param authors {@code name <email>} and the subjects of the faulty commits, as outside text
 * @param deployers the live Application, Kustomization or HelmRelease, and then its parents
 */
public record BadRelease(
    String name,
    List<String> badVersions,
    String goodVersion,
    List<EditedLine> lines,
    List<String> authors,
    List<JsonNode> deployers) {
  public BadRelease {
    badVersions = List.copyOf(badVersions);
    lines = List.copyOf(lines);
    authors = List.copyOf(authors);
    deployers = List.copyOf(deployers);
  }

  /** The bad tags. There are none if only the digest of the good tag has changed. */
  List<String> tags() {
    return badVersions.stream()
        .map(BadRelease::tagOf)
        .filter(tag -> !tag.isEmpty() && !tag.equals(goodTag()))
        .distinct()
        .toList();
  }

  String goodTag() {
    return tagOf(goodVersion);
  }

  /** Whether the name or address of an author has this pattern. A subject may just mention it. */
  boolean isBy(String program) {
    Pattern named = Pattern.compile("(?i)" + program);
    return authors.stream()
        .anyMatch(author -> author.strip().endsWith(">") && named.matcher(author).find());
  }

  /** Whether an author or a subject has this pattern. */
  boolean mentions(Pattern words) {
    return authors.stream().anyMatch(words.asPredicate());
  }

  private static String tagOf(String version) {
    return version.replaceFirst("(?s)@.*|^sha\\d+:.*", "");
  }
}
