package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.protocol.doctor.Expiry;
import dev.tasuki.protocol.doctor.ExpiryCheckup;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The certificates and tokens that a cluster's settings hold. What a plugin or EKS gives is renewed
 * by Tasuki itself.
 */
public final class ClusterCredentials {
  private ClusterCredentials() {}

  public static ExpiryCheckup checkup(
      ClusterSettings cluster, InstantSource clock, Locale language) {
    String part = "clusters." + cluster.name() + ".credentials";
    return new ExpiryCheckup(
        part,
        () ->
            Stream.concat(Stream.of(cluster.access()), cluster.change().stream())
                .flatMap(access -> expiries(part, cluster.name(), access).stream())
                .distinct()
                .toList(),
        clock,
        language);
  }

  private static List<Expiry> expiries(String part, String cluster, ClusterAccess access) {
    Optional<KubeconfigFields> fields =
        access.tokenFile().isEmpty() && access.login() instanceof ClusterAccess.Login.Kubeconfig at
            ? Kubeconfigs.fields(cluster, at)
            : Optional.empty();
    List<Expiry> all = new ArrayList<>();
    access
        .tokenFile()
        .or(() -> fields.flatMap(KubeconfigFields::tokenFile))
        .map(file -> new FileToken(cluster, file).getToken())
        .or(() -> fields.map(it -> it.user().getToken()))
        .flatMap(token -> Expiry.ofToken(part, Text.of("expiry.token", cluster), token))
        .ifPresent(all::add);
    try {
      Optional<byte[]> pem =
          fields.isPresent() ? fields.get().clientCertificate() : Optional.empty();
      if (pem.isPresent()) {
        X509Certificate certificate =
            (X509Certificate)
                CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(pem.get()));
        all.add(Expiry.of(part, Text.of("expiry.certificate", "kubeconfig"), certificate));
      }
    } catch (IOException | CertificateException | IllegalArgumentException mayQuoteAKey) {
      throw Kubeconfigs.unusable(
          Text.of("kubeconfig.settings", cluster, CauseText.of(mayQuoteAKey)));
    }
    return all;
  }
}
