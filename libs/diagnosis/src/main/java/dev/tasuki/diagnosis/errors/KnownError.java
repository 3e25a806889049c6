package dev.tasuki.diagnosis.errors;

import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * One row of the table.
 *
 * @param id such as {@code postgresql:25006}
 * @param ports those of the server whose error it is; empty if it is no server's
 * @param symptom it usually follows from another fault
 * @param next a command that only reads; empty for none
 */
public record KnownError(
    String id,
    String software,
    List<Integer> ports,
    AtFault fault,
    boolean symptom,
    Text meaning,
    String next) {
  public KnownError {
    ports = List.copyOf(ports);
  }

  /** Healthy systems log it too. */
  public boolean isEveryday() {
    return fault == AtFault.INPUT || fault == AtFault.NORMAL;
  }

  /** It says why something fails, and not only that it does. */
  public boolean namesACause() {
    return !isEveryday() && !symptom && fault != AtFault.NETWORK;
  }
}
