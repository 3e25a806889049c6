package dev.tasuki.activities.gitops.render.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;

/** The latest renderings and failures, by a digest of all that they were made from. */
public final class RenderCache {
  /** As characters of YAML. The trees take several times as many bytes. */
  private static final int MOST = 12 << 20;

  private static final int OVERHEAD = 1024;

  /** Either the objects or the reason for a failure. */
  sealed interface Result {}

  record Rendered(List<JsonNode> objects, int characters) implements Result {}

  record Failed(Text why) implements Result {}

  @FunctionalInterface
  interface Work {
    /** What it throws may pass, so that is not remembered. */
    Result run() throws NotRendered;
  }

  private final Cache<String, Result> results =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(MOST)
          .<String, Result>weigher(
              (_, result) -> OVERHEAD + (result instanceof Rendered done ? done.characters() : 0))
          .expireAfterAccess(Duration.ofHours(1))
          .build();

  List<JsonNode> objects(String key, Work work) throws NotRendered {
    Result result = results.getIfPresent(key);
    if (result == null) {
      result = work.run();
      results.put(key, result);
    }
    return switch (result) {
      case Rendered done -> done.objects();
      case Failed failed -> throw new NotRendered(failed.why());
    };
  }
}
