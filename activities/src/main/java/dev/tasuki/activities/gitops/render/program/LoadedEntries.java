package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Every entry that Kustomize would load for a kustomization, or for the settings of a built-in
 * plug-in. It reads keys as Kustomize does: in any case, through aliases and merges, and also where
 * they are repeated.
 */
final class LoadedEntries {
  private static final int MOST_BYTES = 3 << 20;
  private static final Set<String> RESOURCES = Set.of("RESOURCES", "BASES", "COMPONENTS");
  private static final Set<String> PLUGINS = Set.of("GENERATORS", "TRANSFORMERS", "VALIDATORS");
  private static final Set<String> FILES =
      Set.of(
          "CRDS",
          "CONFIGURATIONS",
          "PATCHESSTRATEGICMERGE",
          "PATH",
          "PATHS",
          "TARGETFILEPATH",
          "FILES",
          "ENVS",
          "ENV");

  /** The keys whose mappings have such keys themselves. */
  private static final Set<String> NESTED =
      Set.of(
          "<<",
          "ITEMS",
          "OPENAPI",
          "PATCHES",
          "PATCHESJSON6902",
          "REPLACEMENTS",
          "CONFIGMAPGENERATOR",
          "SECRETGENERATOR");

  private static final Set<String> OF_A_LIST =
      Set.of("APIVERSION", "KIND", "METADATA", "RESOURCES", "BASES");

  private final List<String> resources = new ArrayList<>();
  private final List<String> plugins = new ArrayList<>();
  private final List<String> files = new ArrayList<>();
  private final Map<String, Set<Node>> seen = new HashMap<>();

  private LoadedEntries() {}

  static LoadedEntries ofFile(Path file, String shown) throws NotRendered, IOException {
    if (Files.size(file) > MOST_BYTES) {
      throw new NotRendered(Text.of("render-program.unreadable", shown));
    }
    try (Reader text = new YamlUnicodeReader(new ByteArrayInputStream(Files.readAllBytes(file)))) {
      return ofText(text.readAllAsString(), shown);
    } catch (CharacterCodingException e) {
      throw new NotRendered(Text.of("render-program.unreadable", shown), e);
    }
  }

  static LoadedEntries ofText(String yaml, String shown) throws NotRendered {
    LoadedEntries entries = new LoadedEntries();
    // For Kustomize, which reads YAML 1.1, these characters end a comment too.
    String lines = yaml.replaceAll("[\\x{85}\\x{2028}\\x{2029}]", "\n");
    try {
      for (Node document :
          new Compose(YamlSettings.forLength(lines.length()).build()).composeAllFromString(lines)) {
        entries.read("<<", document);
      }
    } catch (YamlEngineException | StackOverflowError mayQuoteASecret) {
      throw new NotRendered(Text.of("render-program.unreadable", shown));
    }
    return entries;
  }

  private void read(String key, Node node) {
    Set<Node> known =
        seen.computeIfAbsent(key, _ -> Collections.newSetFromMap(new IdentityHashMap<>()));
    if (!known.add(node)) {
      return;
    }
    requirePlain(node);
    if (node instanceof ScalarNode scalar) {
      add(key, scalar.getValue());
    } else if (node instanceof SequenceNode list) {
      list.getValue().forEach(item -> read(key, item));
    } else if (node instanceof MappingNode mapping && NESTED.contains(key)) {
      for (NodeTuple pair : mapping.getValue()) {
        requirePlain(pair.getKeyNode());
        if (pair.getKeyNode() instanceof ScalarNode name) {
          String folded = name.getValue().toLowerCase(Locale.ROOT).toUpperCase(Locale.ROOT);
          read(folded, pair.getValueNode());
        }
      }
    }
  }

  private void add(String key, String entry) {
    if (RESOURCES.contains(key)) {
      resources.add(entry);
    } else if (PLUGINS.contains(key)) {
      plugins.add(entry);
    } else if (FILES.contains(key)) {
      // A generator's file may follow its key.
      files.add(key.equals("FILES") ? entry.substring(entry.indexOf('=') + 1) : entry);
    }
  }

  private static void requirePlain(Node node) {
    if (node.getTag().equals(Tag.BINARY)
        || node.getAnchor().filter(name -> !name.getValue().matches("[-\\w]+")).isPresent()) {
      throw new YamlEngineException("Kustomize would read this node otherwise");
    }
  }

  /** Files or further kustomizations. */
  List<String> resources() {
    return resources;
  }

  /** Files, kustomizations or texts that give the settings of plug-ins. */
  List<String> plugins() {
    return plugins;
  }

  /** Files that lead to no others. */
  List<String> files() {
    return files;
  }

  boolean onlyListsResources() {
    return seen.keySet().stream().allMatch(key -> key.equals("<<") || OF_A_LIST.contains(key));
  }
}
