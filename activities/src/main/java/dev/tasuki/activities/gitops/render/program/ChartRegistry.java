package dev.tasuki.activities.gitops.render.program;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.outbound.OutboundHttp;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;
import okio.ByteString;

/** One chart in an OCI registry, which is asked by the distribution API. Not thread-safe. */
final class ChartRegistry {
  static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

  private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
  private static final Set<String> CHART_LAYERS =
      Set.of("application/vnd.cncf.helm.chart.content.v1.tar+gzip", "application/tar+gzip");
  private static final Pattern NEXT_PAGE = Pattern.compile("<([^>]+)>\\s*;\\s*rel=\"?next");
  private static final int MOST_PAGES = 50;

  private final ChartServer server;
  private final ChartAddress chart;
  private Optional<String> authorization = Optional.empty();

  ChartRegistry(ChartServer server, ChartAddress chart) {
    this.server = server;
    this.chart = chart;
  }

  /** A tag cannot hold the plus sign of a version, so Helm writes an underscore for it. */
  List<String> versions() throws NotRendered {
    List<String> versions = new ArrayList<>();
    HttpUrl page = at("tags", "list");
    for (int pages = 0; page != null && pages < MOST_PAGES; pages++) {
      OutboundHttp.Bytes got = get(page, "application/json", 1);
      json(got.body()).path("tags").forEach(tag -> versions.add(tag.asText().replace('_', '+')));
      Matcher next = NEXT_PAGE.matcher(String.join(",", got.headers().values("Link")));
      if (!next.find()) {
        return versions;
      }
      page = page.resolve(next.group(1));
    }
    throw server.unexpected();
  }

  /** Of a version, a tag or a digest. */
  ByteString archive(String reference) throws NotRendered {
    ByteString manifest = get(at("manifests", reference.replace('+', '_')), MANIFEST, 1).body();
    if (DIGEST.matcher(reference).matches()) {
      server.verified(manifest, reference, chart.name());
    }
    for (JsonNode layer : json(manifest).path("layers")) {
      String digest = layer.path("digest").asText();
      if (CHART_LAYERS.contains(layer.path("mediaType").asText())
          && DIGEST.matcher(digest).matches()) {
        ByteString blob = get(at("blobs", digest), "*/*", ChartServer.ARCHIVE_MEBIBYTES).body();
        return server.verified(blob, digest, chart.name());
      }
    }
    throw new NotRendered(Text.of("charts.no-chart", chart.name(), chart.shown()));
  }

  private OutboundHttp.Bytes get(HttpUrl url, String accept, int mebibytes) throws NotRendered {
    OutboundHttp.Bytes got = server.get(url, accept, authorization, mebibytes);
    if (got.status() == 401) {
      authorization = answerTo(String.join(",", got.headers().values("WWW-Authenticate")));
      got = server.get(url, accept, authorization, mebibytes);
    }
    server.granted(got);
    return got;
  }

  /** The token is asked for pulling this chart, whatever scope the challenge names. */
  private Optional<String> answerTo(String challenge) throws NotRendered {
    if (!challenge.regionMatches(true, 0, "Bearer", 0, "Bearer".length())) {
      return server.login();
    }
    HttpUrl.Builder realm =
        parameter(challenge, "realm")
            .map(HttpUrl::parse)
            .orElseThrow(server::unexpected)
            .newBuilder()
            .setQueryParameter("scope", "repository:" + path() + ":pull");
    parameter(challenge, "service").ifPresent(name -> realm.setQueryParameter("service", name));
    JsonNode answer = json(server.granted(server.askForToken(realm.build())));
    String token = answer.path(answer.hasNonNull("token") ? "token" : "access_token").asText();
    if (!token.matches("[!-~]+")) {
      throw server.unexpected();
    }
    return Optional.of("Bearer " + token);
  }

  private static Optional<String> parameter(String challenge, String name) {
    Matcher value = Pattern.compile("(?i)\\b" + name + "=\"([^\"]*)\"").matcher(challenge);
    return value.find() ? Optional.of(value.group(1)) : Optional.empty();
  }

  private HttpUrl at(String kind, String reference) {
    return chart
        .repository()
        .newBuilder()
        .encodedPath("/v2")
        .addPathSegments(path())
        .addPathSegment(kind)
        .addPathSegment(reference)
        .build();
  }

  private String path() {
    return String.join("/", chart.pathInRegistry());
  }

  private JsonNode json(ByteString body) throws NotRendered {
    try {
      return Json.mapper().readTree(body.utf8());
    } catch (JsonProcessingException mayQuoteAToken) {
      throw server.unexpected();
    }
  }
}
