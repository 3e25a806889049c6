package dev.tasuki.activities.script.ssh;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Looks hosts up in files of known hosts. It reads the file every time, so an edit applies at once,
 * but does not parse and search the same text for each request to each host of a fleet.
 */
final class KnownHosts {
  private final Cache<Path, Parsed> files =
      CacheBuilder.newBuilder().expireAfterWrite(Duration.ofMinutes(5)).build();

  private record Parsed(String text, List<KnownHostLine> lines, Map<SshEndpoint, HostKeys> found) {}

  /** Throws if the file gives no way to recognise the host. */
  HostKeys find(Path file, SshEndpoint host) {
    Parsed parsed = read(file);
    return parsed.found().computeIfAbsent(host, _ -> HostKeys.find(parsed.lines(), file, host));
  }

  private Parsed read(Path file) {
    String text = SshFiles.read(file);
    Parsed parsed = files.getIfPresent(file);
    if (parsed == null || !parsed.text().equals(text)) {
      parsed = new Parsed(text, HostKeys.lines(file, text), new ConcurrentHashMap<>());
      files.put(file, parsed);
    }
    return parsed;
  }
}
