package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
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
  static io.fabric8.kubernetes.client.Config read(
      String cluster, Login.Kubeconfig at, boolean needsServer) {
    String file = names(at);
    List<Config> files = parse(cluster, at);
    Optional<String> wanted = contextName(at.context(), files);
    var config = merge(cluster, at, wanted, files);
    if (at.files().isEmpty() && wanted.isEmpty()) {
      // The client may have found the service account of a pod instead.
      return config;
    }
    Optional<String> found =
        Optional.ofNullable(config.getCurrentContext()).map(NamedContext::getName);
    if (wanted.isPresent() && !found.equals(wanted)) {
      throw unusable(Text.of("kubeconfig.context", file, cluster, wanted.get()));
    }
    if (needsServer && (found.isEmpty() || config.getFileWithCluster() == null)) {
      throw unusable(Text.of("kubeconfig.server", file, cluster));
    }
    return config;
  }

  /** The fields of the context that a login uses; absent if no file has that context. */
  static Optional<KubeconfigFields> fields(String cluster, Login.Kubeconfig at) {
    List<Config> files = parse(cluster, at);
    return contextName(at.context(), files)
        .flatMap(name -> context(name, files))
        .map(context -> KubeconfigFields.of(context, files));
  }

  /**
   * Refuses a context whose user is in none of the files, since its requests would be anonymous.
   */
  static void requireUser(String cluster, Login.Kubeconfig at, KubeconfigFields fields) {
    if (fields.missingUser().isPresent()) {
      throw unusable(Text.of("kubeconfig.user", names(at), cluster, fields.missingUser().get()));
    }
  }

  /** The files of {@code KUBECONFIG}, else {@code ~/.kube/config}. */
  static List<Path> usual(Map<String, String> environment) {
    List<Path> listed =
        Stream.of(environment.getOrDefault("KUBECONFIG", "").split(File.pathSeparator, -1))
            .filter(name -> !name.isEmpty())
            .map(Path::of)
            .toList();
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    return listed.isEmpty() ? List.of(Path.of(home, ".kube", "config")) : listed;
  }

  /** Parses one file. As in kubectl, it may be empty or hold only comments. */
  static Config parse(Path file) throws IOException {
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    return text.lines().allMatch(line -> line.strip().matches("(#.*|---)?"))
        ? new Config()
        : KubeConfigUtils.parseConfig(file.toAbsolutePath().toFile());
  }

  /**
   * A file that tasuki.yml names must exist. Without it, another cluster of the same name in a
   * later file would take effect.
   */
  private static List<Config> parse(String cluster, Login.Kubeconfig at) {
    List<Path> paths =
        at.files().isEmpty()
            ? usual(System.getenv()).stream().filter(Files::exists).toList()
            : at.files();
    List<Config> files = new ArrayList<>();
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
        throw unusable(Text.of("kubeconfig.syntax", path.toString(), cluster));
      }
    }
    return files;
  }

  private static io.fabric8.kubernetes.client.Config merge(
      String cluster, Login.Kubeconfig at, Optional<String> context, List<Config> files) {
    try {
      if (at.files().isEmpty()) {
        return io.fabric8.kubernetes.client.Config.autoConfigure(context.orElse(null));
      }
      var merged = io.fabric8.kubernetes.client.Config.empty();
      KubeConfigUtils.merge(merged, context.orElse(null), files.toArray(Config[]::new));
      return merged;
    } catch (RuntimeException mayQuoteAToken) {
      throw unusable(Text.of("kubeconfig.syntax", names(at), cluster));
    }
  }

  /** The context that is wanted, else the first current context of the files. */
  static Optional<String> contextName(Optional<String> wanted, List<Config> files) {
    return Stream.concat(wanted.stream(), files.stream().map(Config::getCurrentContext))
        .filter(one -> one != null && !one.isEmpty())
        .findFirst();
  }

  static Optional<NamedContext> context(String name, List<Config> files) {
    return all(files, Config::getContexts)
        .filter(one -> name.equals(one.getName()) && one.getContext() != null)
        .findFirst();
  }

  /** The entries of one section, in the order of the files. */
  static <T> Stream<T> all(List<Config> files, Function<Config, List<T>> section) {
    return files.stream().map(section).filter(Objects::nonNull).flatMap(List::stream);
  }

  private static String names(Login.Kubeconfig at) {
    return at.files().isEmpty()
        ? "$KUBECONFIG"
        : at.files().stream().map(Path::toString).collect(Collectors.joining(", "));
  }

  static RunbookException unusable(Text message) {
    return new RunbookException(RunbookError.TARGET_UNCONFIGURED, message);
  }
}
