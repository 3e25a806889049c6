package dev.tasuki.cli.local;

import dev.tasuki.cli.KubeContexts;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.configuration.local.LocalRun;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds clusters in the user's kubeconfig, and finds them again when a run continues. */
final class UserClusters {
  private final RunFileCommand command;
  private final KubeContexts contexts;

  UserClusters(RunFileCommand command) {
    this.command = command;
    this.contexts = KubeContexts.read(command.where.kubeconfig, command);
  }

  /** The cluster of the run itself. */
  PinnedTarget.Cluster chosen(Map<String, ClusterSettings> declared) {
    Optional<ClusterSettings> named =
        command.where.target.map(name ->
            Optional.ofNullable(declared.get(name))
                .orElseThrow(
                    () -> command.wrongUsage("local.target.no-cluster", TerminalText.line(name))));
    if (named.isPresent() && command.where.context.isEmpty()) {
      return matching(named.get())
          .orElseThrow(() -> command.wrongUsage("local.target.no-context", named.get().name()));
    }
    KubeContexts.KubeContext context = context();
    String name =
        named
            .or(() -> only(declared.values().stream().filter(one -> leadsTo(context, one))))
            .map(ClusterSettings::name)
            .orElseGet(() -> context.clusterName());
    // A declared cluster's runners and exceptions must not apply to another of a similar name.
    boolean taken =
        named.isEmpty() && declared.containsKey(name) && !leadsTo(context, declared.get(name));
    return pinned(taken ? name + "-context" : name, context);
  }

  /** A declared cluster, if exactly one of the user's contexts leads to it. */
  Optional<PinnedTarget.Cluster> matching(ClusterSettings declared) {
    return only(contexts.all().stream().filter(context -> leadsTo(context, declared)))
        .map(context -> pinned(declared.name(), context));
  }

  /** The context of a pinned cluster: in the present kubeconfig, or else in that of the start. */
  Optional<KubeContexts.KubeContext> again(PinnedTarget.Cluster cluster) {
    Function<KubeContexts, Optional<KubeContexts.KubeContext>> within =
        some ->
            some.find(cluster.context())
                .filter(it -> it.server().equals(cluster.server()))
                .filter(it -> it.authority().equals(cluster.authority()));
    return within
        .apply(contexts)
        .or(() ->
            within.apply(
                KubeContexts.of(cluster.files().stream().map(Path::of).toList(), command)));
  }

  /**
   * Writes a kubeconfig without credentials, which makes the context the current one and keeps its
   * namespace and address. Scripts then reach the same cluster as the actions, whatever the user
   * switches to.
   */
  static LocalRun.Cluster open(
      PinnedTarget.Cluster cluster, KubeContexts.KubeContext context, RunFolder folder)
      throws IOException {
    Path first = folder.resolve("kubeconfig." + cluster.name() + ".json");
    Map<String, String> entry = new TreeMap<>(context.entry());
    entry.put("namespace", cluster.namespace());
    SecretFile.replace(
        first,
        Json.write(
            Map.of(
                "apiVersion",
                "v1",
                "kind",
                "Config",
                "current-context",
                context.name(),
                "clusters",
                clusterEntries(context),
                "contexts",
                List.of(Map.of("name", context.name(), "context", entry)))));
    Optional<EksCluster> eks = EksCluster.of(context);
    return new LocalRun.Cluster(
        cluster.name(),
        Stream.concat(Stream.of(first), context.files().stream()).map(Path::toString).toList(),
        context.name(),
        eks.map(EksCluster::name),
        eks.map(EksCluster::region).orElse(""));
  }

  /** An entry with the password of a proxy stays in the user's file. */
  private static List<Map<String, Object>> clusterEntries(KubeContexts.KubeContext context) {
    if (!context.cluster().isObject()
        || context.cluster().path("proxy-url").asText("").contains("@")) {
      return List.of();
    }
    return List.of(
        Map.of("name", context.entry().getOrDefault("cluster", ""), "cluster", context.cluster()));
  }

  private KubeContexts.KubeContext context() {
    if (contexts.all().isEmpty()) {
      throw command.wrongUsage(
          "cli.init.no-kubeconfig",
          contexts.files().stream().map(Path::toString).collect(Collectors.joining(", ")));
    }
    List<String> all = contexts.all().stream().map(KubeContexts.KubeContext::name).toList();
    String names = TerminalText.line(String.join(", ", ShortList.of(all, 10)), 2_000);
    String name =
        command
            .where
            .context
            .or(contexts::current)
            .orElseThrow(() -> command.wrongUsage("local.context.none", names));
    KubeContexts.KubeContext context =
        contexts
            .find(name)
            .orElseThrow(
                () -> command.wrongUsage("cli.init.no-context", TerminalText.line(name), names));
    if (!context.undefined().isEmpty()) {
      throw command.wrongUsage(
          "local.context.undefined",
          TerminalText.line(name),
          TerminalText.line(context.undefined().getFirst()));
    }
    return context;
  }

  private static boolean leadsTo(KubeContexts.KubeContext context, ClusterSettings declared) {
    if (declared.access().endpoint().isPresent()) {
      return declared.access().endpoint().get().equalsIgnoreCase(context.server());
    }
    return context.name().equals(declared.name())
        || (declared.access().login() instanceof ClusterAccess.Login.Kubeconfig login
            && login.context().equals(Optional.of(context.name())));
  }

  private static PinnedTarget.Cluster pinned(String name, KubeContexts.KubeContext context) {
    return new PinnedTarget.Cluster(
        name,
        context.name(),
        context.namespace(),
        context.server(),
        context.authority(),
        context.files().stream().map(Path::toString).toList());
  }

  private static <T> Optional<T> only(Stream<T> candidates) {
    List<T> all = candidates.toList();
    return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
  }
}
