package dev.tasuki.runbook.testing;

import dev.tasuki.catalogue.aws.state.ComposedRead;
import dev.tasuki.catalogue.aws.state.ComposedRequest;
import java.util.List;

/** The paths under which a test answers the requests of a {@link ComposedRead}. */
public final class RequestPaths {
  private RequestPaths() {}

  /**
   * Below the step, as in {@code db/cluster}, and beside it. The second is the path that the
   * request had as a step of a block, before an action took its place there.
   */
  public static List<String> of(String step, ComposedRequest request) {
    return List.of(
        step + "/" + request.name(), step.substring(0, step.lastIndexOf('/') + 1) + request.name());
  }

  /** The requests of a step that an answer under this key may reach. */
  static List<ComposedRequest> answered(String key, String step, String action) {
    return ComposedRead.of(action).stream()
        .flatMap(read -> read.requests().stream())
        .filter(request ->
            request.action().equals(key)
                || of(step, request).stream().anyMatch(path -> ("/" + path).endsWith("/" + key)))
        .toList();
  }
}
