package dev.tasuki.starter.slack;

import dev.tasuki.protocol.doctor.Diagnosis;
import java.util.Optional;

/** Reports the Socket Mode connection status to the health endpoint. */
@FunctionalInterface
public interface SocketWatch {
  /**
   * The connection problem; absent if Socket Mode is connected or unused. Makes no remote calls.
   */
  Optional<Diagnosis> problem();
}
