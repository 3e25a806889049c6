package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a kubeconfig strictly. Left to itself, the Kubernetes client takes the file's current
 * context where the wanted one is missing, and a default address where the cluster is: both may be
 * another cluster than the one that was meant.
 */
final class Kubeconfigs {
  private Kubeconfigs() {}

  /**
   * The settings of one context.
   *
   * @param needsServer false where tasuki.yml itself has the address of the API server
   * @throws RunbookException {@code TARGET_UNCONFIGURED}
   */
  static Config read(String cluster, Login.Kubeconfig at, boolean needsServer) {
    String file = names(at);
    Optional<String> wanted = contextName(at, parse(cluster, at));
    Config config = merge(cluster, at, wanted);
    if (at.files().isEmpty() && wanted.isEmpty()) {
      // The client may have found the service account of a pod instead.
      return config;
    }
    Optional<String> found =
        Optional.ofNullable(config.getCurrentContext()).map(NamedContext::getName);
    if (wanted.isPresent() && !found.equals(wanted)) {
      throw broken(Text.of("kubeconfig.context", file, cluster, wanted.get()));
    }
    if (needsServer && (found.isEmpty() || config.getFileWithCluster() == null)) {
      throw broken(Text.of("kubeconfig.server", file, cluster));
    }
    return config;
  }

  /** The fields of the context that a login uses; absent if no file has that context. */
  static Optional<KubeconfigFields> fields(String cluster, Login.Kubeconfig at) {
    List<io.fabric8.kubernetes.api.model.Config> files = parse(cluster, at);
    Optional<String> name = contextName(at, files);
    return files.stream()
        .map(file -> file.getContexts())
        .filter(Objects::nonNull)
        .flatMap(List::stream)
        .filter(
            context ->
                context.getContext() != null && name.equals(Optional.ofNullable(context.getName())))
        .findFirst()
        .map(context -> KubeconfigFields.of(context, files));
  }

  /**
   * Refuses a context whose user is in none of the files, since its requests would be anonymous.
   */
  static void requireUser(String cluster, Login.Kubeconfig at, KubeconfigFields fields) {
    if (fields.missingUser().isPresent()) {
      throw broken(Text.of("kubeconfig.user", names(at), cluster, fields.missingUser().get()));
    }
  }

  /** Parses one file. As in kubectl, it may be empty or hold only comments. */
  static io.fabric8.kubernetes.api.model.Config parse(Path file) throws IOException {
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    return text.lines().allMatch(line -> line.strip().matches("(#.*|---)?"))
        ? new io.fabric8.kubernetes.api.model.Config()
        : KubeConfigUtils.parseConfig(file.toAbsolutePath().toFile());
  }

  /**
   * A file that tasuki.yml names must exist. Without it, another cluster of the same name in a
   * later file would take effect.
   */
  private static List<io.fabric8.kubernetes.api.model.Config> parse(
      String cluster, Login.Kubeconfig at) {
    List<Path> paths =
        at.files().isEmpty()
            ? UserKubeconfig.usual(System.getenv()).stream().filter(Files::exists).toList()
            : at.files();
    List<io.fabric8.kubernetes.api.model.Config> files = new ArrayList<>();
    for (Path path : paths) {
      try {
        files.add(parse(path));
      } catch (IOException e) {
        throw new RunbookException(
            RunbookError.TARGET_UNCONFIGURED,
            Text.of("cluster.file-unreadable", Text.literal("kubeconfig"), path, cluster),
            e);
      } catch (RuntimeException quotesTheFile) {
        // Not kept as the cause: a parser quotes the text that it stopped at, which may be a token.
        throw broken(Text.of("kubeconfig.syntax", path.toString(), cluster));
      }
    }
    return files;
  }

  private static Config merge(String cluster, Login.Kubeconfig at, Optional<String> context) {
    var files = parse(cluster, at).toArray(io.fabric8.kubernetes.api.model.Config[]::new);
    try {
      if (at.files().isEmpty()) {
        return Config.autoConfigure(context.orElse(null));
      }
      Config merged = Config.empty();
      KubeConfigUtils.merge(merged, context.orElse(null), files);
      return merged;
    } catch (RuntimeException mayQuoteAToken) {
      throw broken(Text.of("kubeconfig.syntax", names(at), cluster));
    }
  }

  /** The context that tasuki.yml names, else the first current context of the files. */
  private static Optional<String> contextName(
      Login.Kubeconfig at, List<io.fabric8.kubernetes.api.model.Config> files) {
    return Stream.concat(
            at.context().stream(), files.stream().map(file -> file.getCurrentContext()))
        .filter(one -> one != null && !one.isEmpty())
        .findFirst();
  }

  private static String names(Login.Kubeconfig at) {
    return at.files().isEmpty()
        ? "$KUBECONFIG"
        : at.files().stream().map(Path::toString).collect(Collectors.joining(", "));
  }

  private static RunbookException broken(Text message) {
    return new RunbookException(RunbookError.TARGET_UNCONFIGURED, message);
  }
}
