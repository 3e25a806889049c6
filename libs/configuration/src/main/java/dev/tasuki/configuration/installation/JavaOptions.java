package dev.tasuki.configuration.installation;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The operator's JVM options: {@code JAVA_OPTS}, split at white space. They come after Tasuki's
 * options, so they take precedence.
 */
public final class JavaOptions {
  /** The JVM does not start with two of them. */
  private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use\\w+GC");

  private JavaOptions() {}

  /**
   * Whether a JVM gets an agent, such as a profiler. It fails if it is also to write a class
   * archive.
   */
  static boolean nameAnAgent(Map<String, String> environment) {
    return Stream.of("JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")
        .map(name -> environment.getOrDefault(name, ""))
        .anyMatch(options -> options.contains("-agent") || options.contains("-javaagent"));
  }

  /** Ours, then the operator's; without our garbage collector if they name another. */
  public static List<String> of(List<String> ours, Map<String, String> environment) {
    List<String> theirs =
        Pattern.compile("\\s+")
            .splitAsStream(environment.getOrDefault("JAVA_OPTS", ""))
            .filter(option -> !option.isEmpty())
            .toList();
    boolean chosen = theirs.stream().anyMatch(COLLECTOR.asMatchPredicate());
    return Stream.concat(
            ours.stream().filter(option -> !chosen || !COLLECTOR.matcher(option).matches()),
            theirs.stream())
        .toList();
  }
}
