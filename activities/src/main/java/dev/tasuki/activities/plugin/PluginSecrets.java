package dev.tasuki.activities.plugin;

import dev.tasuki.activities.outbound.KnownSecrets;
import dev.tasuki.activities.script.secret.SecretMask;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.SortedMap;

/**
 * The secrets of one plug-in. They are read at each use, so that they can be rotated. Earlier
 * values stay masked for a while, because a client of the plug-in may have kept one.
 */
final class PluginSecrets {
  private static final int VALUES_PER_SECRET = 4;

  private final String plugin;
  private final SortedMap<String, SecretReference> references;
  private final Secrets secrets;
  private final SequencedSet<String> seen = new LinkedHashSet<>();
  private volatile SecretMask mask = new SecretMask(List.of());

  PluginSecrets(String plugin, SortedMap<String, SecretReference> references, Secrets secrets) {
    this.plugin = plugin;
    this.references = references;
    this.secrets = secrets;
  }

  /** Takes a secret's name, or a reference of the form {@code secret:PLUGIN/NAME}. */
  String find(String name) {
    String prefix = "secret:" + plugin + "/";
    SecretReference reference =
        references.get(name.startsWith(prefix) ? name.substring(prefix.length()) : name);
    if (reference == null) {
      throw new RunbookException(
          RunbookError.SECRET_UNRESOLVED, Text.of("plugin-code.no-secret", plugin, name));
    }
    String value = secrets.find(reference);
    remember(value);
    return value;
  }

  /** Reads all of them, so that each is masked and none turns out to be missing in mid-change. */
  void readAll() {
    references.keySet().forEach(this::find);
  }

  String masked(String text) {
    return mask.over(text, KnownSecrets.REMOVED);
  }

  private synchronized void remember(String value) {
    boolean isNew = !seen.contains(value);
    seen.addLast(value);
    if (seen.size() > VALUES_PER_SECRET * references.size()) {
      seen.removeFirst();
    }
    if (isNew) {
      mask = new SecretMask(seen);
    }
  }
}
