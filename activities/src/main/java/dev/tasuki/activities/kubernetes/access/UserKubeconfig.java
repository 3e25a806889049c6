package dev.tasuki.activities.kubernetes.access;

import static dev.tasuki.activities.kubernetes.access.Kubeconfigs.unusable;

import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The kubeconfig of the user at a terminal, found as kubectl finds it. Unlike the Kubernetes client
 * it never falls back to another context, a default address or a pod's service account.
 */
public final class UserKubeconfig {
  private final List<Config> files;
  private final Map<String, String> environment;
  private final NamedContext context;
  private final NamedCluster cluster;

  /**
   * Reads the file that is named, else those of {@code KUBECONFIG}, else {@code ~/.kube/config}.
   *
   * @throws RunbookException {@code TARGET_UNCONFIGURED}
   */
  public UserKubeconfig(
      Optional<Path> file, Optional<String> wanted, Map<String, String> environment) {
    this.environment = environment;
    List<Path> paths = file.map(List::of).orElseGet(() -> Kubeconfigs.usual(environment));
    String names = paths.stream().map(Path::toString).collect(Collectors.joining(", "));
    files = paths.stream().filter(Files::exists).map(UserKubeconfig::parse).toList();
    if (files.isEmpty()) {
      throw unusable(Text.of("user-kubeconfig.none", names));
    }
    List<String> known =
        Kubeconfigs.all(files, Config::getContexts).map(NamedContext::getName).toList();
    String contexts = known.isEmpty() ? "-" : String.join(", ", ShortList.of(known, 10));
    String name =
        Kubeconfigs.contextName(wanted, files)
            .orElseThrow(() -> unusable(Text.of("user-kubeconfig.no-current", names, contexts)));
    context =
        Kubeconfigs.context(name, files)
            .orElseThrow(
                () -> unusable(Text.of("user-kubeconfig.no-context", names, name, contexts)));
    cluster =
        Kubeconfigs.all(files, Config::getClusters)
            .filter(one -> Objects.equals(one.getName(), context.getContext().getCluster()))
            .findFirst()
            .filter(one -> one.getCluster() != null && one.getCluster().getServer() != null)
            .filter(one -> !one.getCluster().getServer().isBlank())
            .orElseThrow(() -> unusable(Text.of("user-kubeconfig.no-server", name, names)));
  }

  public String context() {
    return context.getName();
  }

  /** The address of the API server, without a login that it may hold. */
  public String server() {
    return cluster.getCluster().getServer().replaceFirst("//[^/]*@", "//");
  }

  /**
   * Logs in, and makes a client that the caller closes.
   *
   * @throws RunbookException {@code TARGET_UNCONFIGURED}
   */
  public KubernetesClient connect() {
    KubeconfigFields fields = KubeconfigFields.of(context, files);
    fields.check();
    Optional<String> proxy = fields.proxy();
    logIn(fields);
    try {
      io.fabric8.kubernetes.client.Config settings = io.fabric8.kubernetes.client.Config.empty();
      KubeConfigUtils.merge(settings, context(), files.toArray(Config[]::new));
      // Otherwise the client reads the file and runs the plugin again after a refusal.
      Optional.ofNullable(fields.user().getToken())
          .ifPresent(token -> settings.setOauthTokenProvider(() -> token));
      fields.route(settings);
      fields.impersonate(settings);
      ClusterAccess access =
          new ClusterAccess(
              new ClusterAccess.Login.Kubeconfig(List.of(), Optional.of(context())),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              proxy);
      return ConfiguredClusters.client(
          ClusterRoute.of(settings, access, Outbound.of(environment), environment::get),
          context(),
          Identity.READ,
          Optional.empty(),
          files.size() > 1 ? Optional.of(() -> settings) : Optional.empty());
    } catch (RunbookException e) {
      throw e;
    } catch (RuntimeException mayQuoteAKey) {
      throw unusable(Text.of("user-kubeconfig.settings", context(), CauseText.of(mayQuoteAKey)));
    }
  }

  /** Replaces a plugin or a token's file by the credentials that it gives. */
  private void logIn(KubeconfigFields fields) {
    AuthInfo user = fields.user();
    if (user.getExec() != null && !fields.hasOwnCredentials()) {
      new CredentialPlugin(user.getExec(), fields.fileOfUser(), fields.fileOfCluster(), environment)
          .logIn(user, fields.cluster());
    }
    user.setExec(null);
    Optional<Path> token = fields.tokenFile();
    if (token.isPresent()) {
      try {
        user.setToken(Files.readString(token.get()).strip());
      } catch (IOException e) {
        throw unusable(Text.of("user-kubeconfig.unreadable", token.get(), CauseText.ofFile(e)));
      }
    }
  }

  private static Config parse(Path file) {
    try {
      return Kubeconfigs.parse(file);
    } catch (IOException e) {
      throw unusable(Text.of("user-kubeconfig.unreadable", file, CauseText.ofFile(e)));
    } catch (RuntimeException quotesTheFile) {
      // Not kept as the cause: a parser quotes the text that it stopped at, which may be a token.
      throw unusable(Text.of("user-kubeconfig.syntax", file));
    }
  }
}
