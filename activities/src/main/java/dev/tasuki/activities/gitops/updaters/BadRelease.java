package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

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
}
