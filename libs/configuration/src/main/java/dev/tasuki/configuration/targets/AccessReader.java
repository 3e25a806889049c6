package dev.tasuki.configuration.targets;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.systems.PrivateUrls;
import dev.tasuki.configuration.targets.ClusterAccess.Authority;
import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Listing;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a cluster's connection settings: one identity for reads, and one for changes. */
public final class AccessReader {
  private static final String KUBECONFIG = "kubeconfig";
  private static final String CONTEXT = "context";
  private static final String IN_CLUSTER = "in-cluster";
  private static final String EKS = "eks";
  private static final String TOKEN_FILE = "token-file";
  private static final String ENDPOINT = "endpoint";
  private static final String AUTHORITY = "certificate-authority";
  private static final String AUTHORITY_DATA = "certificate-authority-data";
  static final ValueForm<String> ROLE =
      ValueForms.matching(
          "arn:aws[a-z-]*:iam::\\d{12}:role/[\\w+=,.@/-]+",
          Text.of("noun.role"),
          Text.of("write.example", "arn:aws:iam::123456789012:role/tasuki-reads"));

  private static final Login DEFAULT = new Login.Kubeconfig(List.of(), Optional.empty());

  private AccessReader() {}

  /** The access for reads. {@code region} is the cluster's region, or empty if it has none. */
  static ClusterAccess reading(String name, Binder in, String region) {
    oneWay(name, in);
    Optional<String> endpoint = in.value(ENDPOINT, ValueForms::baseUrl);
    endpoint.ifPresent(url -> secure(in, url));
    ClusterAccess access =
        new ClusterAccess(
            login(in, DEFAULT, region),
            in.value(TOKEN_FILE, ValueForms::path),
            endpoint,
            authority(in),
            in.value("proxy", ValueForms::baseUrl));
    if (access.login() instanceof Login.Eks
        && (endpoint.isEmpty() || access.authority().isEmpty())) {
      in.refuse(
          EKS,
          Text.of("access.eks-key-missing", name, endpoint.isEmpty() ? ENDPOINT : AUTHORITY_DATA),
          Text.of("access.eks-key-missing.hint"));
    }
    return access;
  }

  /** The access for changes; empty for a read-only cluster. */
  static Optional<ClusterAccess> changing(String name, Binder cluster, ClusterAccess reading) {
    Text what = Text.of("subject.cluster.change", name);
    Optional<ClusterAccess> access =
        cluster
            .yaml()
            .find("change")
            .flatMap(node -> cluster.bind(node, what, in -> change(name, in, reading)));
    if (access.equals(Optional.of(reading))) {
      cluster.refuse(
          "change", Text.of("access.same-identity", name), Text.of("access.same-identity.hint"));
    }
    return access;
  }

  private static ClusterAccess change(String name, Binder in, ClusterAccess reading) {
    oneWay(name, in);
    return new ClusterAccess(
        login(in, reading.login(), reading.login() instanceof Login.Eks eks ? eks.region() : ""),
        in.value(TOKEN_FILE, ValueForms::path),
        reading.endpoint(),
        reading.authority(),
        reading.proxy());
  }

  private static void oneWay(String name, Binder in) {
    List<String> ways = Stream.of(KUBECONFIG, CONTEXT, IN_CLUSTER, EKS).filter(in::has).toList();
    if (ways.size() > 1 && !ways.equals(List.of(KUBECONFIG, CONTEXT))) {
      Text all =
          ways.stream()
              .map(way -> Text.of("subject.quoted", way))
              .reduce((one, other) -> Text.of("word.both", one, other))
              .orElseThrow();
      in.refuse(
          ways.get(1), Text.of("access.two-ways", name, all), Text.of("access.two-ways.hint"));
    }
  }

  /** Where the section does not say where the cluster is, {@code inherited} does. */
  private static Login login(Binder in, Login inherited, String region) {
    Optional<Login> eks = in.optional(EKS, section -> eks(section, eksName(inherited), region));
    Optional<String> context = in.yaml().text(CONTEXT);
    List<Path> files = kubeconfigs(in);
    boolean inside = in.yaml().word(IN_CLUSTER, ValueForms.BOOLEANS).orElse(false);
    if (eks.isPresent() || inside) {
      return eks.orElse(new Login.InCluster());
    }
    if (!files.isEmpty()) {
      return new Login.Kubeconfig(files, context);
    }
    List<Path> sameFiles = inherited instanceof Login.Kubeconfig same ? same.files() : List.of();
    return context.isPresent() ? new Login.Kubeconfig(sameFiles, context) : inherited;
  }

  /** Reads one path, or a list of paths. */
  private static List<Path> kubeconfigs(Binder in) {
    if (!(in.yaml().find(KUBECONFIG).orElse(null) instanceof Listing list)) {
      return in.value(KUBECONFIG, ValueForms::path).stream().toList();
    }
    if (list.items().isEmpty()) {
      in.refuse(
          KUBECONFIG,
          Text.of("access.no-kubeconfig"),
          Text.of("write.at-least-one", "[clusters.yml, users.yml]"));
    }
    return in.values(KUBECONFIG, ValueForms::path);
  }

  static Optional<String> eksName(Login login) {
    return login instanceof Login.Eks eks ? Optional.of(eks.cluster()) : Optional.empty();
  }

  private static Login eks(Binder in, Optional<String> inherited, String region) {
    String cluster =
        inherited.isPresent()
            ? in.value("cluster", ValueForms.EKS_NAME).orElse(inherited.get())
            : in.required("cluster", ValueForms.EKS_NAME).orElse("");
    String where = in.value("region", ValueForms.REGION).orElse(region);
    if (where.isEmpty()) {
      in.refuse(
          in.yaml().place(),
          Text.of("access.region-missing"),
          Text.of("access.region-missing.hint", "ap-northeast-1"));
    }
    return new Login.Eks(cluster, where, in.value("role", ROLE));
  }

  private static Optional<Authority> authority(Binder in) {
    Optional<Authority> file = in.value(AUTHORITY, ValueForms::path).map(Authority.InFile::new);
    Optional<String> data = in.yaml().text(AUTHORITY_DATA);
    if (data.isEmpty()) {
      return file;
    }
    if (file.isPresent()) {
      in.refuse(
          AUTHORITY_DATA,
          Text.of("access.twice", AUTHORITY, AUTHORITY_DATA),
          Text.of("access.twice.hint"));
    }
    if (isCertificate(data.get())) {
      return data.map(Authority.Inline::new);
    }
    in.refuse(
        AUTHORITY_DATA,
        Text.of("value.wrong-form", AUTHORITY_DATA, Text.of("noun.certificate")),
        Text.of("access.certificate.hint", AUTHORITY));
    return Optional.empty();
  }

  private static boolean isCertificate(String base64) {
    try {
      byte[] pem = Base64.getMimeDecoder().decode(base64);
      return new String(pem, StandardCharsets.US_ASCII).contains("BEGIN CERT");
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Rejects an endpoint that would send the token over the network unencrypted. */
  private static void secure(Binder in, String url) {
    if (!PrivateUrls.isPrivate(URI.create(url))) {
      in.refuse(ENDPOINT, Text.of("access.unencrypted", url), Text.of("write.https"));
    }
  }
}
