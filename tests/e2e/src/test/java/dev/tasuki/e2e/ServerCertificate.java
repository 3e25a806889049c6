package dev.tasuki.e2e;

import dev.tasuki.processes.ProgramOutput;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A certificate of 127.0.0.1, in a folder as a Secret of type {@code kubernetes.io/tls} is mounted.
 */
public record ServerCertificate(KeyStore store) {
  private static final String PASSWORD = "of-a-test";
  private static final String NAME = "starter";

  public static ServerCertificate in(Path folder)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path file = folder.resolve("store");
    String made =
        "-genkeypair -keyalg EC -alias %1$s -dname CN=%1$s -ext san=ip:127.0.0.1 -storepass %2$s"
            .formatted(NAME, PASSWORD);
    List<String> command =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin/keytool").toString()));
    command.addAll(List.of(made.split(" ", -1)));
    command.addAll(List.of("-keystore", file.toString()));
    var _ = ProgramOutput.of(command).ofSuccess();
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, PASSWORD.toCharArray());
    }
    pem(folder.resolve("tls.crt"), "CERTIFICATE", store.getCertificate(NAME).getEncoded());
    pem(
        folder.resolve("tls.key"),
        "PRIVATE KEY",
        store.getKey(NAME, PASSWORD.toCharArray()).getEncoded());
    return new ServerCertificate(store);
  }

  private static void pem(Path file, String kind, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder().encodeToString(content);
    Files.writeString(
        file, "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n".formatted(kind, text));
  }

  /** Trusts nobody else. */
  public HttpClient client() throws GeneralSecurityException {
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return HttpClient.newBuilder().sslContext(context).build();
  }
}
