package dev.tasuki.runbook.parse;

import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;

/** A file as far as it could be read. */
public sealed interface ParsedFile {
  /** A runbook, or a block or guard, which is held as one. */
  record Body(ParsedRunbook parsed) implements ParsedFile {}

  /** A runbook's texts in another language. */
  record Texts(ParsedTexts texts) implements ParsedFile {}

  /**
   * A runbook's tests, which whoever runs them reads.
   *
   * @param runbook the id that follows {@code test}
   */
  record Test(String file, Scalar runbook, Mapping root) implements ParsedFile {}
}
