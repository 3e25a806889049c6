package dev.tasuki.runbook.check;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import dev.tasuki.runbook.check.safety.ConfiguredRoles;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.values.yaml.FilesBeside;
import dev.tasuki.values.yaml.SourceText;

/**
 * Keeps the YAML of the shipped files while there is memory for it. Reading it is a third of the
 * work of loading a library, which a starter and a watch do again after each edit.
 */
final class ShippedYaml {
  private static final LoadingCache<Key, YamlFile> READ =
      CacheBuilder.newBuilder()
          .softValues()
          .build(CacheLoader.from(key -> YamlFile.read(key.source)));

  /** A team's file can have any name, and the equality of texts ignores the files beside them. */
  private record Key(SourceText source, FilesBeside beside) {}

  private ShippedYaml() {}

  /** As {@link YamlFile#read}, for any file. */
  static YamlFile read(SourceText source) {
    return source.file().startsWith(ConfiguredRoles.SHIPPED)
        ? READ.getUnchecked(new Key(source, source.beside()))
        : YamlFile.read(source);
  }
}
