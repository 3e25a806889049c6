package dev.tasuki.activities.gitops.render.program;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How much memory a process holds. Linux says it in a file; elsewhere {@code ps} is asked. */
final class ResidentMemory {
  private static final boolean IN_PROC = Files.exists(Path.of("/proc/self/status"));

  /** How often it may be asked. */
  static final Duration INTERVAL = Duration.ofMillis(IN_PROC ? 10 : 100);

  /** The program's own file is left out, since all its runs share it. */
  private static final Pattern STATUS = Pattern.compile("RssAnon:\\s*(\\d+)");

  private static final Pattern ALL_OF_IT = Pattern.compile("(?:VmRSS:|^)\\s*(\\d+)");

  private ResidentMemory() {}

  /** Zero for a process that has ended. */
  static long kibibytesOf(Process process) throws IOException {
    String told = IN_PROC ? status(process) : askPs(process);
    Matcher amount = (told.contains("RssAnon:") ? STATUS : ALL_OF_IT).matcher(told);
    return amount.find() ? Long.parseLong(amount.group(1)) : 0;
  }

  private static String status(Process process) throws IOException {
    Path folder = Path.of("/proc", String.valueOf(process.pid()));
    try {
      return Files.readString(folder.resolve("status"), ISO_8859_1);
    } catch (IOException e) {
      if (Files.exists(folder)) {
        throw e;
      }
      return "";
    }
  }

  private static String askPs(Process process) throws IOException {
    Process ps =
        new ProcessBuilder("/bin/ps", "-o", "rss=", "-p", String.valueOf(process.pid())).start();
    try (InputStream printed = ps.getInputStream()) {
      return new String(printed.readAllBytes(), ISO_8859_1);
    }
  }
}
