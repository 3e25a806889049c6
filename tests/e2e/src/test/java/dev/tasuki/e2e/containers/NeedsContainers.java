package dev.tasuki.e2e.containers;

import com.google.common.base.Suppliers;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Skips tests where root or a feature of the kernel is missing, and says so in one line, which
 * {@code .ci/run} repeats. Any other failure to start a cluster fails them.
 *
 * <p>A start takes about 15 seconds, so a class starts one {@link #cluster}, or one sandbox with
 * {@link #sandboxOptions}, in its {@code @BeforeAll}, and gives each test a namespace.
 */
public final class NeedsContainers implements ExecutionCondition {
  static final Path HOME =
      Path.of(System.getProperty("tasuki.home", "../..")).toAbsolutePath().normalize();

  public static final ToolsCache TOOLS =
      new ToolsCache(HOME, System.getenv(), System.out::println, Locale.ENGLISH);

  private static final Supplier<Optional<String>> SKIPPED =
      Suppliers.memoize(() -> ContainerCluster.unsupported(HOME, TOOLS).map(NeedsContainers::tell));

  /** A cluster with the nodes {@code n1} and {@code n2}, and without Tasuki. */
  public static ContainerCluster cluster(Path folder) {
    return ContainerCluster.start(HOME, TOOLS, folder.resolve("cluster"), List.of("n1", "n2"));
  }

  /** For Tasuki beside such a cluster, which {@link ContainerCluster#of} then gives. */
  public static SandboxOptions sandboxOptions(Path folder) {
    return SandboxOptions.quiet(HOME, folder.resolve("sandbox"))
        .on(SandboxOptions.Cluster.CONTAINERS);
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return SKIPPED
        .get()
        .map(ConditionEvaluationResult::disabled)
        .orElse(ConditionEvaluationResult.enabled("this machine runs containers"));
  }

  private static String tell(String lacking) {
    String line = "Skipped the tests with real containers: " + lacking;
    System.out.println(line);
    try {
      Files.writeString(HOME.resolve("tests/e2e/target/containers-skipped.txt"), line + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return line;
  }
}
