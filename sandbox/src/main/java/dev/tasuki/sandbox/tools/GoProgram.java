package dev.tasuki.sandbox.tools;

import java.util.List;

/**
 * One program of a {@link GoTool}.
 *
 * @param part the folder that pins and builds it
 * @param module the Go module whose version is its own
 * @param tellVersion the arguments that make it say its version
 */
public record GoProgram(String file, String part, String module, List<String> tellVersion) {
  public GoProgram {
    tellVersion = List.copyOf(tellVersion);
  }

  public GoProgram(String file, String part, String module) {
    this(file, part, module, List.of("--version"));
  }
}
