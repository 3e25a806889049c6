package dev.tasuki.catalogue.declared;

import java.nio.file.Path;

/** Where the code of a declared action is. */
public sealed interface ActionOrigin {
  /**
   * A class in a plug-in.
   *
   * @param digest {@code sha256:} and the hash of the bytes from which the contract was read
   */
  record PluginJar(Path file, String digest, String className) implements ActionOrigin {}

  /** A class that Tasuki ships, and that is written against the SDK. */
  record Bundled(String className) implements ActionOrigin {}

  /** A team's Temporal workflow, with the digest of its declaration in tasuki.yml. */
  record OwnWorkflow(String digest) implements ActionOrigin {}
}
