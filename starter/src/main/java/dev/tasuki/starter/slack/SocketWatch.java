package dev.tasuki.starter.slack;

import dev.tasuki.protocol.doctor.Diagnosis;
import java.util.Optional;

/** What health says about Socket Mode. */
@FunctionalInterface
public interface SocketWatch {
  /** Absent if it is connected, or not used. It asks nobody. */
  Optional<Diagnosis> problem();
}
