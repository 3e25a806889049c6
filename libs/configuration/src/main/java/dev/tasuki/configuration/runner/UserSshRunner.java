package dev.tasuki.configuration.runner;

import java.nio.file.Path;

/**
 * The hosts that the user of {@code tasuki run} reaches with {@code ssh}. No tasuki.yml can declare
 * it, so no server reads an agent or {@code ~/.ssh}.
 *
 * @param stateDirectory of the run's scripts, on this machine
 */
public record UserSshRunner(Path stateDirectory) implements RunnerPlace {
  public static final String NAME = "ssh";

  @Override
  public String key() {
    return NAME;
  }
}
