package dev.tasuki.catalogue.shell;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A simple command. Only {@link ShellReader} fills one. */
public final class ShellCommand {
  final List<String> words = new ArrayList<>();
  final List<String> inputs = new ArrayList<>();
  final List<String> outputs = new ArrayList<>();
  final StringBuilder hereDocument = new StringBuilder();
  final List<List<ShellCommand>> subshells = new ArrayList<>();

  /** Its words and redirections, and the separator after it. */
  final List<ShellToken> tokens = new ArrayList<>();

  /** Its words without their quotes. A substitution stays in its word as written. */
  public List<String> words() {
    return Collections.unmodifiableList(words);
  }

  /** The files on its standard input, also those that come through a pipeline. */
  public List<String> inputs() {
    return Collections.unmodifiableList(inputs);
  }

  public List<String> outputs() {
    return Collections.unmodifiableList(outputs);
  }

  public String hereDocument() {
    return hereDocument.toString();
  }

  /** The commands of its subshells and substitutions, a list for each. */
  public List<List<ShellCommand>> subshells() {
    return Collections.unmodifiableList(subshells);
  }
}
