package dev.tasuki.catalogue.shell;

import java.util.List;

/**
 * A piece of a script as it is written.
 *
 * @param nested its parentheses and backquotes, or those of its here-document. What is only a
 *     variable's default is left out.
 */
public record ShellToken(Kind kind, int from, int to, List<Nested> nested) {
  public enum Kind {
    WORD,
    REDIRECTION,
    SEPARATOR,
    /** The patterns of an arm of {@code case}, with the end of the arm before it. */
    PATTERN
  }

  /** A subshell, or a substitution from its dollar sign on. */
  public record Nested(int from, int to, List<ShellToken> tokens) {}
}
