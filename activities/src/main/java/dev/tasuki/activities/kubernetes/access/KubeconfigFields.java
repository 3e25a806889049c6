package dev.tasuki.activities.kubernetes.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one context of a kubeconfig that the Kubernetes client drops or reads in another
 * way than kubectl. Each is made to work, or is refused by its name.
 *
 * @param missingUser the user that the context names, if no file has it
 */
record KubeconfigFields(
    String context,
    Cluster cluster,
    AuthInfo user,
    Path fileOfCluster,
    Path fileOfUser,
    Optional<String> missingUser) {
  /** Of the first cluster and user that have the names which the context gives. */
  static KubeconfigFields of(NamedContext context, List<Config> files) {
    Optional<NamedCluster> cluster =
        Kubeconfigs.all(files, Config::getClusters)
            .filter(one -> Objects.equals(one.getName(), context.getContext().getCluster()))
            .filter(one -> one.getCluster() != null)
            .findFirst();
    Optional<NamedAuthInfo> user =
        Kubeconfigs.all(files, Config::getUsers)
            .filter(one -> Objects.equals(one.getName(), context.getContext().getUser()))
            .findFirst();
    return new KubeconfigFields(
        context.getName(),
        cluster.map(NamedCluster::getCluster).orElseGet(Cluster::new),
        user.map(NamedAuthInfo::getUser).orElseGet(AuthInfo::new),
        cluster
            .map(one ->
                KubeConfigUtils.getFileWithNamedCluster(carrier(one.getAdditionalProperties()))
                    .toPath())
            .orElse(Path.of("")),
        user.map(one ->
                KubeConfigUtils.getFileWithNamedAuthInfo(carrier(one.getAdditionalProperties()))
                    .toPath())
            .orElse(Path.of("")),
        Optional.ofNullable(context.getContext().getUser())
            .filter(name -> isSet(name) && user.isEmpty()));
  }

  /** The client notes on each entry which file it came from, and reads that only of contexts. */
  private static NamedContext carrier(Map<String, Object> notes) {
    NamedContext carrier = new NamedContext();
    notes.forEach(carrier::setAdditionalProperty);
    return carrier;
  }

  /** Refuses what kubectl refuses too, and what Tasuki cannot do. */
  void check() {
    if (Boolean.TRUE.equals(cluster.getInsecureSkipTlsVerify())
        && (isSet(cluster.getCertificateAuthority())
            || isSet(cluster.getCertificateAuthorityData()))) {
      throw conflict("insecure-skip-tls-verify", "certificate-authority");
    }
    if (isSet(user.getToken()) && (isSet(user.getUsername()) || isSet(user.getPassword()))) {
      throw conflict("token", "username");
    }
    if (user.getAuthProvider() != null && user.getExec() != null) {
      throw conflict("auth-provider", "exec");
    }
    if (user.getAuthProvider() != null && !"oidc".equals(user.getAuthProvider().getName())) {
      throw unsupported("auth-provider", Text.of("kubeconfig.use-plugin"));
    }
    if (!isSet(user.getAs())
        && (isSet(user.getAsUid()) || !groups().isEmpty() || !extras().isEmpty())) {
      throw Kubeconfigs.unusable(Text.of("kubeconfig.as-missing", context));
    }
  }

  /**
   * A worker's plugin is run by the client: without a terminal, without word of the cluster, and
   * even beside other credentials.
   */
  void checkForAWorker() {
    ExecConfig exec = user.getExec();
    if (exec == null) {
      return;
    }
    if (hasOwnCredentials()) {
      throw conflict("exec", "token|tokenFile|username|client-certificate");
    }
    if (Boolean.TRUE.equals(exec.getProvideClusterInfo())) {
      throw unsupported("exec.provideClusterInfo", Text.of("kubeconfig.use-arguments"));
    }
    if ("Always".equals(exec.getInteractiveMode())) {
      throw unsupported("exec.interactiveMode=Always", Text.of("kubeconfig.no-terminal"));
    }
  }

  /** With any of these, kubectl does not run a credential plugin. */
  boolean hasOwnCredentials() {
    return Stream.of(
            user.getToken(),
            user.getTokenFile(),
            user.getUsername(),
            user.getClientCertificate(),
            user.getClientCertificateData())
        .anyMatch(KubeconfigFields::isSet);
  }

  Optional<Path> tokenFile() {
    return isSet(user.getTokenFile())
        ? Optional.of(fileOfUser.resolveSibling(user.getTokenFile()))
        : Optional.empty();
  }

  /** The cluster's own proxy, with its port. */
  Optional<String> proxy() {
    String url = cluster.getProxyUrl();
    if (!isSet(url)) {
      return Optional.empty();
    }
    if (!url.startsWith("http://")) {
      throw unsupported(
          "proxy-url: " + url.replaceFirst("(?s)^(\\w{0,10}).*", "$1://"),
          Text.of("kubeconfig.use-http-proxy"));
    }
    String address = url.replaceFirst("/$", "");
    return Optional.of(address.matches(".*:[0-9]+") ? address : address + ":80");
  }

  /** Makes the settings use the cluster's own proxy, whatever the environment says. */
  void route(io.fabric8.kubernetes.client.Config settings) {
    proxy()
        .ifPresent(proxy -> {
          settings.setHttpProxy(proxy);
          settings.setHttpsProxy(proxy);
          settings.setNoProxy(new String[0]);
        });
  }

  /** Makes the settings act as the user whom {@code as} names. */
  void impersonate(io.fabric8.kubernetes.client.Config settings) {
    if (!isSet(user.getAs())) {
      return;
    }
    settings.setImpersonateUsername(user.getAs());
    settings.setImpersonateGroups(groups().toArray(String[]::new));
    Map<String, List<String>> extras = new TreeMap<>();
    // A key becomes part of a header's name.
    extras()
        .forEach(
            (key, values) -> extras.put(URLEncoder.encode(key, UTF_8).replace("+", "%20"), values));
    settings.setImpersonateExtras(extras);
    if (isSet(user.getAsUid())) {
      settings.setCustomHeaders(Map.of("Impersonate-Uid", user.getAsUid()));
    }
  }

  /** The client certificate as PEM; absent if the user has none. */
  Optional<byte[]> clientCertificate() throws IOException {
    if (isSet(user.getClientCertificateData())) {
      return Optional.of(Base64.getMimeDecoder().decode(user.getClientCertificateData()));
    }
    return isSet(user.getClientCertificate())
        ? Optional.of(Files.readAllBytes(fileOfUser.resolveSibling(user.getClientCertificate())))
        : Optional.empty();
  }

  /** Without the credentials. */
  @Override
  public String toString() {
    return context;
  }

  private List<String> groups() {
    return Objects.requireNonNullElse(user.getAsGroups(), List.of());
  }

  private Map<String, List<String>> extras() {
    return Objects.requireNonNullElse(user.getAsUserExtra(), Map.of());
  }

  private static boolean isSet(@Nullable String value) {
    return value != null && !value.isEmpty();
  }

  private RunbookException conflict(String one, String other) {
    return Kubeconfigs.unusable(Text.of("kubeconfig.conflict", context, one, other));
  }

  private RunbookException unsupported(String field, Text instead) {
    return Kubeconfigs.unusable(Text.of("kubeconfig.unsupported", context, field, instead));
  }
}
