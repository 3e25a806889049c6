package dev.tasuki.protocol.activity;

import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.runs.start.Target;
import java.time.Instant;
import java.util.List;

/**
 * Asks a worker for names that a person can choose from in a form.
 *
 * @param kind {@link #NODES} or {@link #NAMESPACES}
 * @param typed what the names have to contain
 */
@SignedAs("ChoicesRequest")
public record ChoicesRequest(Target cluster, String kind, String typed, Instant at) {
  public static final String ACTIVITY = "tasuki.choices";
  public static final String NODES = "nodes";
  public static final String NAMESPACES = "namespaces";

  /** The request under the starter's signature. */
  public record Call(Signed<ChoicesRequest> request) {}

  /** At most 100 names, sorted. */
  public record Listed(List<String> names) {}
}
