package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.outbound.OutboundHttp;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Optional;
import okhttp3.HttpUrl;
import okio.ByteString;

/**
 * Downloads from a system of the kind {@code helm}. An index, a redirect or a demand to log in may
 * name another host. Such a host is asked only if the system lists it, and gets no login.
 */
record ChartServer(SystemClient client) {
  static final int ARCHIVE_MEBIBYTES = 16;

  private static final Duration LONGEST_DOWNLOAD = Duration.ofSeconds(30);
  private static final int REDIRECTS = 5;

  HttpUrl home() {
    return ChartAddress.plain(HttpUrl.get(system().required("url")));
  }

  Optional<String> login() {
    return system().has("token") ? Optional.of(client.authorization()) : Optional.empty();
  }

  /**
   * The answer after all redirects, which is 2xx or 401.
   *
   * @param login goes to the system's own host only
   */
  OutboundHttp.Bytes get(HttpUrl url, String accept, Optional<String> login, int mebibytes)
      throws NotRendered {
    return follow(url, accept, login, home(), mebibytes);
  }

  /** A registry's token service gets the login also on the system's {@code login-host}. */
  OutboundHttp.Bytes askForToken(HttpUrl url) throws NotRendered {
    boolean trusted = system().setting("login-host").equals(Optional.of(ChartAddress.hostOf(url)));
    return follow(url, "application/json", login(), trusted ? url : home(), 1);
  }

  private OutboundHttp.Bytes follow(
      HttpUrl first, String accept, Optional<String> login, HttpUrl trusted, int mebibytes)
      throws NotRendered {
    HttpUrl url = first;
    for (int hops = 0; hops <= REDIRECTS; hops++) {
      requireDeclared(url);
      SystemRequest request = client.requestAt("GET", url.toString()).header("Accept", accept);
      if (login.isPresent() && isSameServer(url, trusted)) {
        request.header("Authorization", login.get());
      }
      OutboundHttp.Bytes got = request.downloadOrReferral(LONGEST_DOWNLOAD, mebibytes);
      if (got.status() / 100 != 3) {
        return got;
      }
      url =
          Optional.ofNullable(got.headers().get("Location"))
              .map(url::resolve)
              .orElseThrow(this::unexpected);
    }
    throw unexpected();
  }

  private void requireDeclared(HttpUrl url) throws NotRendered {
    String host = ChartAddress.hostOf(url);
    if (home().isHttps() && !url.isHttps()) {
      throw new NotRendered(Text.of("charts.unencrypted", client.name(), host));
    }
    boolean listed =
        system().namesIn("other-hosts").stream()
            .anyMatch(
                one -> one.startsWith("*.") ? host.endsWith(one.substring(1)) : host.equals(one));
    if (!listed
        && !host.equals(ChartAddress.hostOf(home()))
        && !system().setting("login-host").equals(Optional.of(host))) {
      throw new NotRendered(Text.of("charts.other-host", client.name(), host));
    }
  }

  private static boolean isSameServer(HttpUrl one, HttpUrl other) {
    return one.scheme().equals(other.scheme())
        && one.host().equals(other.host())
        && one.port() == other.port();
  }

  /** The body of an answer that is no demand to log in. */
  ByteString granted(OutboundHttp.Bytes answer) throws NotRendered {
    if (answer.status() == 401) {
      throw new NotRendered(Text.of("charts.denied", client.name()));
    }
    return answer.body();
  }

  /** The digest may begin with {@code sha256:}. */
  ByteString verified(ByteString content, String digest, String chart) throws NotRendered {
    if (!content.sha256().hex().equalsIgnoreCase(digest.replaceFirst("^sha256:", ""))) {
      throw new NotRendered(Text.of("charts.digest", chart, client.name()));
    }
    return content;
  }

  NotRendered unexpected() {
    return new NotRendered(Text.of("charts.unexpected", client.name()));
  }

  private NamedSystem system() {
    return client.system();
  }
}
