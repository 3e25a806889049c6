package dev.tasuki.activities.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.OutboundHttp;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.configuration.systems.DeclaredRepository;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.Proxy;
import java.net.URISyntaxException;
import java.net.URL;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import okhttp3.Credentials;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.transport.Transport;
import org.eclipse.jgit.transport.TransportHttp;
import org.eclipse.jgit.transport.URIish;
import org.eclipse.jgit.transport.http.HttpConnection;
import org.eclipse.jgit.transport.http.HttpConnectionFactory;

/**
 * Carries JGit's requests as those of a named system, so that its proxy, authorities, bounds and
 * address guard hold, and JGit never sees the token.
 */
final class SmartHttp {
  private static final Duration LONGEST_FETCH = Duration.ofMinutes(1);
  private static final int MOST_MEBIBYTES = 64;
  private static final Set<String> PASSED_ON =
      Set.of("Accept", "Content-Type", "Content-Encoding", "Git-Protocol");

  private final DeclaredRepository declared;
  private final SystemClient client;
  private long bytes;

  SmartHttp(DeclaredRepository declared, SystemClient client) {
    this.declared = declared;
    this.client = client;
  }

  long bytesFetched() {
    return bytes;
  }

  String withoutSecrets(String text) {
    return client.withoutSecrets(text);
  }

  /** For a push, the attempt is fenced directly before the request that changes the repository. */
  Transport open(Repository copy, Optional<Attempt> pushing) throws IOException {
    try {
      TransportHttp transport = (TransportHttp) Transport.open(copy, new URIish(declared.gitUrl()));
      transport.setHttpConnectionFactory(
          new HttpConnectionFactory() {
            @Override
            public HttpConnection create(URL url) {
              return new BufferedConnection(url, sent -> send(sent, pushing));
            }

            @Override
            public HttpConnection create(URL url, Proxy ignored) {
              return create(url);
            }
          });
      return transport;
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  private OutboundHttp.Bytes send(BufferedConnection sent, Optional<Attempt> pushing) {
    SystemRequest request =
        client
            .requestAt(sent.getRequestMethod(), sent.getURL().toString())
            .header(
                "Authorization",
                Credentials.basic(declared.gitUser(), client.tokenFor(declared.project()), UTF_8))
            .bytes(sent.body());
    PASSED_ON.forEach(
        name -> sent.requestHeader(name).ifPresent(value -> request.header(name, value)));
    if (sent.getURL().getPath().endsWith("/git-receive-pack")) {
      Attempt attempt = pushing.orElseThrow();
      attempt.sending();
      return request.upload(attempt);
    }
    OutboundHttp.Bytes got = request.download(LONGEST_FETCH, MOST_MEBIBYTES);
    // Otherwise JGit would take a login page for a server that has only files.
    if (!Objects.requireNonNullElse(got.headers().get("Content-Type"), "")
        .startsWith("application/x-git-")) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("git.no-server", declared.gitUrl()));
    }
    bytes += got.body().size();
    return got;
  }
}
