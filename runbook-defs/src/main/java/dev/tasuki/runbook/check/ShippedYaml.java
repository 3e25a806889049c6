package dev.tasuki.runbook.check;

import dev.tasuki.runbook.check.safety.ConfiguredRoles;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.values.yaml.SourceText;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the YAML of the shipped files while there is memory for it. Reading it is a third of the
 * work of loading a library, which a starter and a watch do again after each edit.
 */
final class ShippedYaml {
  private static final Map<String, SoftReference<YamlFile>> READ = new ConcurrentHashMap<>();

  private ShippedYaml() {}

  /** As {@link YamlFile#read}, for any file. */
  static YamlFile read(SourceText source) {
    if (!source.file().startsWith(ConfiguredRoles.SHIPPED)) {
      return YamlFile.read(source);
    }
    SoftReference<YamlFile> kept = READ.get(source.file());
    YamlFile file = kept == null ? null : kept.get();
    // A team's file can have any name.
    if (file == null
        || !file.source().equals(source)
        || !file.source().beside().equals(source.beside())) {
      file = YamlFile.read(source);
      READ.put(source.file(), new SoftReference<>(file));
    }
    return file;
  }
}
