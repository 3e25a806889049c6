package dev.tasuki.activities.gitops.render.program;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.program.ChartIndex.Release;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import okhttp3.HttpUrl;
import okio.ByteString;

/**
 * The charts below the systems of the kind {@code helm} that serve a target. Make one for each
 * attempt: it reads each list of versions once, so that a range means one version throughout.
 */
public final class DeclaredCharts implements ChartArchives {
  private record Key(ChartServer server, ChartAddress chart, String versionOrDigest) {}

  /** Of the whole worker. A version may be published again, so an archive is not kept for long. */
  private static final Cache<Key, ByteString> ARCHIVES =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(32 << 20)
          .weigher((Key _, ByteString archive) -> archive.size())
          .expireAfterWrite(Duration.ofMinutes(10))
          .build();

  private final Systems systems;
  private final Target target;
  private final Map<HttpUrl, Map<String, List<Release>>> indexes = new HashMap<>();
  private final Map<ChartAddress, List<String>> tags = new HashMap<>();

  public DeclaredCharts(Systems systems, Target target) {
    this.systems = systems;
    this.target = target;
  }

  @Override
  public synchronized byte[] fetch(String repositoryUrl, String name, String versionOrRange)
      throws NotRendered {
    ChartAddress wanted = ChartAddress.of(repositoryUrl, name);
    NamedSystem system =
        systems.configured().serving(target, SystemKind.HELM).stream()
            .filter(one -> wanted.in(one).isPresent())
            .max(
                Comparator.comparingInt((NamedSystem one) -> one.required("url").length())
                    .thenComparing(one -> !one.targets().isEmpty()))
            .orElseThrow(wanted::undeclared);
    try {
      ChartServer server = new ChartServer(systems.client(system));
      ChartAddress chart = wanted.in(system).orElseThrow();
      String version = versionOrRange.strip();
      return (chart.inRegistry()
              ? fromRegistry(server, chart, version.replace('_', '+'))
              : fromRepository(server, chart, version))
          .toByteArray();
    } catch (SystemFailure e) {
      throw new NotRendered(Text.of("charts.unfetched", name, e.how().text()), e);
    } catch (RunbookException e) {
      throw new NotRendered(Text.of("charts.unfetched", name, e.text()), e);
    }
  }

  private ByteString fromRepository(ChartServer server, ChartAddress chart, String range)
      throws NotRendered {
    Map<String, List<Release>> index = indexes.get(chart.repository());
    if (index == null) {
      index = ChartIndex.fetch(server, chart.repository());
      indexes.put(chart.repository(), index);
    }
    List<Release> releases = index.getOrDefault(chart.name(), List.of());
    List<String> versions = releases.stream().map(Release::version).toList();
    Release release = releases.get(versions.indexOf(choose(chart, range, versions)));
    if (release.url().startsWith("oci://")) {
      // The registry has to be declared too.
      String[] parts = release.url().split("[/:](?=[^/:]+(:[^/:]+)?$)", -1);
      ChartAddress moved = ChartAddress.of(parts[0], parts.length > 1 ? parts[1] : "");
      return ByteString.of(
          fetch(moved.shown(), moved.name(), parts.length > 2 ? parts[2] : release.version()));
    }
    HttpUrl url =
        Optional.ofNullable(ChartIndex.of(chart.repository()).resolve(release.url()))
            .orElseThrow(server::unexpected);
    return cached(
        new Key(server, chart, release.version() + " " + release.digest()),
        () -> {
          ByteString archive =
              server.granted(server.get(url, "*/*", server.login(), ChartServer.ARCHIVE_MEBIBYTES));
          return release.digest().isEmpty()
              ? archive
              : server.verified(archive, release.digest(), chart.name());
        });
  }

  private ByteString fromRegistry(ChartServer server, ChartAddress chart, String range)
      throws NotRendered {
    ChartRegistry registry = new ChartRegistry(server, chart);
    boolean exact = ChartRegistry.DIGEST.matcher(range).matches() || ChartVersions.isExact(range);
    if (!exact && !tags.containsKey(chart)) {
      tags.put(chart, registry.versions());
    }
    String reference = exact ? range : choose(chart, range, tags.getOrDefault(chart, List.of()));
    try {
      return cached(new Key(server, chart, reference), () -> registry.archive(reference));
    } catch (SystemFailure e) {
      if (e.is(RunbookError.TARGET_NOT_FOUND)) {
        throw noVersion(chart, range);
      }
      throw e;
    }
  }

  private static String choose(ChartAddress chart, String range, List<String> versions)
      throws NotRendered {
    return ChartVersions.highest(range, versions).orElseThrow(() -> noVersion(chart, range));
  }

  private static NotRendered noVersion(ChartAddress chart, String range) {
    String shown = range.isEmpty() ? "*" : ChartAddress.shown(range);
    return new NotRendered(Text.of("charts.no-version", chart.name(), chart.shown(), shown));
  }

  private interface Download {
    ByteString get() throws NotRendered;
  }

  private static ByteString cached(Key key, Download download) throws NotRendered {
    ByteString archive = ARCHIVES.getIfPresent(key);
    if (archive == null) {
      archive = download.get();
      ARCHIVES.put(key, archive);
    }
    return archive;
  }
}
