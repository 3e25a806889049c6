package dev.tasuki.cli;

import dev.tasuki.configuration.installation.Release;
import picocli.CommandLine.IVersionProvider;

/**
 * {@code tasuki --version}: release and commit, with {@code -dirty} behind it if something was not
 * committed. Only the release where it was built outside of a git checkout.
 */
final class ReleaseVersion implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {line()};
  }

  static String line() {
    String commit = Release.text(ReleaseVersion.class, "commit.txt");
    return "tasuki " + Release.VERSION + (commit.isEmpty() ? "" : " (commit " + commit + ")");
  }
}
