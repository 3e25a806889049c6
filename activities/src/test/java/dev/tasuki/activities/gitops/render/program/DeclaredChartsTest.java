package dev.tasuki.activities.gitops.render.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.runs.start.Target;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import okhttp3.Credentials;
import okio.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One server stands for the hosts {@code charts.test} and {@code cdn.test}. */
final class DeclaredChartsTest {
  private static final String LOGIN = Credentials.basic("ci", HandlersOfYaml.SECRET);
  private static final String DIGEST = ByteString.encodeUtf8("archive").sha256().hex();

  private final Map<String, String> served = new ConcurrentHashMap<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final LoopbackServer server = new LoopbackServer(this::answer);
  private final String home = server.url().replace("127.0.0.1", "charts.test");
  private final String cdn = server.url().replace("127.0.0.1", "cdn.test");
  private final String cdnHost = cdn.substring("http://".length());
  private String realm = home;

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void theHighestVersionOfARangeIsFetchedOnceWithTheLogin() throws NotRendered {
    index("shop-1.10.0.tgz", DIGEST);
    served.put("/team/shop-1.10.0.tgz", "archive");
    HandlersOfYaml installation = installation("");
    ChartArchives charts = new DeclaredCharts(installation.systems(), Target.none());

    assertThat(charts.fetch(home + "/team/", "shop", "^1.2")).asString(UTF_8).isEqualTo("archive");
    assertThat(charts.fetch(home + "/team", "shop", "1.10.0")).asString(UTF_8).isEqualTo("archive");
    assertThatThrownBy(() -> charts.fetch(home + "/team", "shop", "3.x"))
        .hasMessageContaining("no version of the chart shop that matches \"3.x\"");
    assertThat(asked)
        .containsExactly(
            "charts.test /team/index.yaml " + LOGIN, "charts.test /team/shop-1.10.0.tgz " + LOGIN);
    assertThat(installation.healthy()).isTrue();
  }

  @Test
  void anUndeclaredAddressIsNotAskedAndTheMessageSaysWhatToAdd() {
    for (String url : List.of(cdn + "/team", home + "/teams", home + "/team/../other")) {
      assertThatThrownBy(() -> charts("").fetch(url, "shop", "1.0.0"))
          .hasMessageContainingAll(
              "\"kind: helm\"", "\"url: " + url.replace("team/../", "") + "\"");
    }
    assertThatThrownBy(() -> charts("").fetch(registry(), "../other/shop", "1.0.0"))
        .hasMessageContaining("has no address");
    assertThatThrownBy(() -> ChartArchives.NONE.fetch("ci:hunter2@registry.test/acme", "shop", ""))
        .hasMessageContaining("\"url: oci://registry.test/acme\"");
    assertThat(asked).isEmpty();
  }

  @Test
  void anotherHostIsAskedOnlyIfItIsListedAndGetsNoLogin() throws NotRendered {
    served.put("/team/moved.tgz", "-> " + cdn + "/shop.tgz");
    served.put("/shop.tgz", "archive");
    for (String url : List.of(cdn + "/shop.tgz", "moved.tgz")) {
      index(url, DIGEST);
      asked.clear();

      assertThatThrownBy(() -> charts("").fetch(home + "/team", "shop", ""))
          .hasMessageEndingWith(
              "Add \"" + cdnHost + "\" to the list \"systems.ours.other-hosts\".");
      assertThat(asked).noneMatch(request -> request.startsWith("cdn.test"));

      assertThat(charts("other-hosts: ['" + cdnHost + "']").fetch(home + "/team", "shop", ""))
          .hasSize(7);
      assertThat(asked).last().isEqualTo("cdn.test /shop.tgz null");
    }
  }

  @Test
  void anArchiveThatDiffersOrIsTooLargeAndAPageThatIsNoIndexAreRefused() {
    index("shop.tgz", DIGEST);
    served.put("/team/shop.tgz", "another");
    assertThatThrownBy(() -> charts("").fetch(home + "/team", "shop", ""))
        .hasMessageContaining("does not have its published digest");

    served.put("/team/shop.tgz", "x".repeat((16 << 20) + 1));
    assertThatThrownBy(() -> charts("").fetch(home + "/team", "shop", ""))
        .hasMessageContainingAll("could not be fetched", "16");

    served.put("/team/index.yaml", "<html>Please log in</html>");
    assertThatThrownBy(() -> charts("").fetch(home + "/team", "shop", ""))
        .hasMessageContaining("does not answer as a Helm repository");
  }

  @Test
  void aRegistryGivesAChartByARangeOverItsPagesOfTagsOrByDigest() throws NotRendered {
    String manifest = publishInRegistry();
    ChartArchives charts = charts("other-hosts: ['*." + cdnHost.substring("cdn.".length()) + "']");

    assertThat(charts.fetch("oci://" + registry(), "shop", "1.x")).hasSize(7);
    assertThat(asked).contains("charts.test /token " + LOGIN, "cdn.test /blob null");
    assertThat(charts.fetch(registry(), "shop", manifest)).hasSize(7);
    assertThatThrownBy(() -> charts.fetch(registry(), "shop", "7.0.0"))
        .hasMessageContaining("no version of the chart shop");

    index("oci://" + registry() + "/shop:1.2.0_5", "");
    assertThat(charts.fetch(home + "/team", "shop", "")).hasSize(7);
  }

  @Test
  void aTokenServiceOnAnotherHostGetsTheLoginOnlyAsTheLoginHost() throws NotRendered {
    publishInRegistry();
    realm = cdn;

    assertThatThrownBy(
            () -> charts("other-hosts: ['" + cdnHost + "']").fetch(registry(), "shop", "1.2.0+5"))
        .hasMessageContaining("\"login-host\"");
    assertThat(asked).last().isEqualTo("cdn.test /token null");
    assertThat(charts("login-host: '" + cdnHost + "'").fetch(registry(), "shop", "1.2.0+5"))
        .hasSize(7);
  }

  @Test
  void aDeclaredRegistryCoversTheChartsBelowIt() throws NotRendered {
    NamedSystem hub =
        HandlersOfYaml.configuration("systems: { hub: { kind: helm, url: 'oci://docker.io/a' } }")
            .systems()
            .choose("hub", Target.none(), SystemKind.HELM);

    assertThat(ChartAddress.of("registry-1.docker.io", "a/shop").in(hub)).isPresent();
    assertThat(ChartAddress.of("oci://docker.io/ab", "shop").in(hub)).isEmpty();
  }

  @Test
  void doctorDoesNotTakeARegistryWithoutTlsForABrokenRepository() throws NotRendered {
    served.put("/team/index.yaml", "<html>Please log in</html>");
    Systems systems = installation("").systems();

    assertThat(
            ChartServerCheck.reads(
                systems.client(systems.configured().of(SystemKind.HELM).getFirst())))
        .isFalse();
  }

  private String registry() {
    return home.substring("http://".length()) + "/team";
  }

  private String publishInRegistry() {
    String manifest =
        """
        {"schemaVersion": 2, "layers": [
          {"mediaType": "application/vnd.cncf.helm.chart.provenance.v1.prov", "digest": "sha256:%s"},
          {"mediaType": "application/vnd.cncf.helm.chart.content.v1.tar+gzip", "digest": "sha256:%s"}]}
        """
            .formatted("0".repeat(64), DIGEST);
    String digest = "sha256:" + ByteString.encodeUtf8(manifest).sha256().hex();
    served.put("/token", "{\"token\": \"pull-shop\"}");
    served.put("/v2/team/shop/tags/list", "{\"tags\": [\"1.1.0\"]}");
    served.put("/v2/team/shop/tags/more", "{\"tags\": [\"1.2.0_5\", \"2.0.0\", \"latest\"]}");
    served.put("/v2/team/shop/manifests/1.2.0_5", manifest);
    served.put("/v2/team/shop/manifests/" + digest, manifest);
    served.put("/v2/team/shop/blobs/sha256:" + DIGEST, "-> " + cdn + "/blob");
    served.put("/blob", "archive");
    return digest;
  }

  private void index(String url, String digest) {
    served.put(
        "/team/index.yaml",
        """
        apiVersion: v1
        entries:
          empty:
          shop:
          - dependencies: [{name: redis, version: 9.9.9}]
            urls: [old.tgz]
            version: 1.9.0
          - digest: "%s"
            urls:
            - %s
            version: 1.10.0
        generated: "2026-01-01T00:00:00Z"
        """
            .formatted(digest, url));
  }

  private ChartArchives charts(String more) {
    return new DeclaredCharts(installation(more).systems(), Target.none());
  }

  private HandlersOfYaml installation(String more) {
    return HandlersOfYaml.of(
        HandlersOfYaml.LOOPBACK
            + "systems: { ours: { kind: helm, url: '%s/team', user: ci, token: 'env:SECRET', %s } }"
                .formatted(home, more));
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String login = exchange.getRequestHeaders().getFirst("Authorization");
    String host = String.valueOf(exchange.getRequestHeaders().getFirst("Host"));
    asked.add(host.replaceFirst(":.*", "") + " " + path + " " + login);
    String body = served.getOrDefault(path, "not found");
    int status = served.containsKey(path) ? 200 : 404;
    if ((path.startsWith("/v2/") && !"Bearer pull-shop".equals(login))
        || (path.equals("/token") && !LOGIN.equals(login))) {
      String challenge = "Bearer realm=\"" + realm + "/token\",service=\"charts.test\"";
      exchange.getResponseHeaders().set("WWW-Authenticate", challenge);
      exchange.getResponseHeaders().set("Docker-Distribution-Api-Version", "registry/2.0");
      status = 401;
    } else if (body.startsWith("-> ")) {
      exchange.getResponseHeaders().set("Location", body.substring(3));
      status = 307;
    } else if (path.endsWith("/tags/list")) {
      exchange.getResponseHeaders().set("Link", "</v2/team/shop/tags/more>; rel=\"next\"");
    }
    LoopbackServer.answer(exchange, status, "application/octet-stream", body);
  }
}
