package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterAccess.Authority;
import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the Kubernetes client has to know to reach a cluster as an identity.
 *
 * @param config without a token where there is one of its own
 * @param renewal reads the credentials again, where the client cannot do that by itself
 */
record Access(Config config, Optional<BearerToken> token, Optional<Supplier<Config>> renewal) {
  /** Where Kubernetes puts what a pod needs to speak to its own cluster. */
  private static final Path SERVICE_ACCOUNT =
      Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

  /**
   * Of a configured cluster.
   *
   * @param environment gives variables of the process; null where one is not set
   * @throws RunbookException {@code TARGET_UNCONFIGURED}
   */
  static Access of(
      ClusterSettings cluster,
      ClusterAccess access,
      EksTokens eks,
      Function<String, @Nullable String> environment,
      InstantSource clock) {
    Access login =
        switch (access.login()) {
          case Login.Kubeconfig at -> kubeconfig(cluster, access, at);
          case Login.InCluster _ -> inCluster(cluster, environment);
          case Login.Eks at ->
              new Access(
                  Config.empty(),
                  Optional.of(new ExpiringToken(() -> eks.make(cluster.account(), at), clock)),
                  Optional.empty());
        };
    return login.told(cluster, access);
  }

  @Override
  public String toString() {
    return "Access[" + config.getMasterUrl() + "]";
  }

  private Access told(ClusterSettings cluster, ClusterAccess access) {
    Optional<BearerToken> own =
        access
            .tokenFile()
            .<BearerToken>map(file -> new FileToken(cluster.name(), file))
            .or(() -> token);
    ConfigBuilder builder = new ConfigBuilder(own.isPresent() ? anonymous(config) : config);
    access.endpoint().ifPresent(builder::withMasterUrl);
    access
        .authority()
        .ifPresent(authority -> {
          builder.withTrustCerts(false);
          switch (authority) {
            case Authority.InFile(Path file) ->
                builder
                    .withCaCertFile(readable(cluster, Text.of("part.authority"), file).toString())
                    .withCaCertData(null);
            case Authority.Inline(String data) -> builder.withCaCertData(data).withCaCertFile(null);
          }
        });
    access.proxy().ifPresent(proxy -> builder.withHttpProxy(proxy).withHttpsProxy(proxy));
    own.ifPresent(builder::withOauthTokenProvider);
    return new Access(builder.build(), own, renewal);
  }

  /**
   * The same server settings without credentials, because a client certificate would take
   * precedence.
   */
  private static Config anonymous(Config config) {
    return new ConfigBuilder(Config.empty())
        .withMasterUrl(config.getMasterUrl())
        .withCaCertData(config.getCaCertData())
        .withCaCertFile(config.getCaCertFile())
        .withTrustCerts(config.isTrustCerts())
        .withDisableHostnameVerification(config.isDisableHostnameVerification())
        .withTlsServerName(config.getTlsServerName())
        .withHttpProxy(config.getHttpProxy())
        .withHttpsProxy(config.getHttpsProxy())
        .withNoProxy(config.getNoProxy())
        .withProxyUsername(config.getProxyUsername())
        .withProxyPassword(config.getProxyPassword())
        .withImpersonateUsername(config.getImpersonateUsername())
        .withImpersonateGroups(config.getImpersonateGroups())
        .withImpersonateExtras(config.getImpersonateExtras())
        .withCustomHeaders(config.getCustomHeaders())
        .build();
  }

  private static Access kubeconfig(
      ClusterSettings cluster, ClusterAccess access, Login.Kubeconfig at) {
    Optional<KubeconfigFields> found = Kubeconfigs.fields(cluster.name(), at);
    found.ifPresent(KubeconfigFields::check);
    if (found.isPresent() && access.tokenFile().isEmpty()) {
      Kubeconfigs.requireUser(cluster.name(), at, found.get());
      found.get().checkForAWorker();
    }
    Config config = Kubeconfigs.read(cluster.name(), at, access.endpoint().isEmpty());
    found.filter(_ -> access.proxy().isEmpty()).ifPresent(fields -> fields.route(config));
    found.ifPresent(fields -> fields.impersonate(config));
    // A later "kubectl config use-context" must not bring the credentials of another cluster.
    Login.Kubeconfig pinned =
        new Login.Kubeconfig(at.files(), found.map(KubeconfigFields::context));
    return new Access(
        config,
        found.flatMap(KubeconfigFields::tokenFile).map(file -> new FileToken(cluster.name(), file)),
        at.files().size() > 1
            ? Optional.of(() -> Kubeconfigs.read(cluster.name(), pinned, false))
            : Optional.empty());
  }

  private static Access inCluster(
      ClusterSettings cluster, Function<String, @Nullable String> environment) {
    String host = environment.apply("KUBERNETES_SERVICE_HOST");
    String port = environment.apply("KUBERNETES_SERVICE_PORT");
    if (host == null || port == null) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("cluster.not-within", cluster.name()));
    }
    String address = host.contains(":") ? "[" + host + "]" : host;
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("https://" + address + ":" + port)
            .withCaCertFile(SERVICE_ACCOUNT.resolve("ca.crt").toString())
            .build();
    return new Access(
        config,
        Optional.of(new FileToken(cluster.name(), SERVICE_ACCOUNT.resolve("token"))),
        Optional.empty());
  }

  private static Path readable(ClusterSettings cluster, Text what, Path file) {
    if (!Files.isReadable(file)) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED,
          Text.of("cluster.file-unreadable", what, file, cluster.name()));
    }
    return file;
  }
}
