package dev.tasuki.activities.gitops.render.helm;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Reads the regular files of a packaged chart, which is a tar archive compressed with gzip. */
final class ChartArchive {
  private static final int BLOCK = 512;

  /** Helm's own limit. */
  private static final int MOST_BYTES = 100 << 20;

  private static final Pattern EXTENDED_PATH = Pattern.compile("(?m)^\\d+ path=(.*)$");

  private ChartArchive() {}

  /** The paths are without the chart's own folder. */
  static SortedMap<String, byte[]> files(byte[] archive, String chart) throws NotRendered {
    SortedMap<String, byte[]> files = new TreeMap<>();
    try (InputStream tar = new GZIPInputStream(new ByteArrayInputStream(archive))) {
      long total = 0;
      String longName = "";
      for (byte[] header = tar.readNBytes(BLOCK);
          header.length == BLOCK && header[0] != 0;
          header = tar.readNBytes(BLOCK)) {
        int size = Integer.parseInt(field(header, 124, 12).strip(), 8);
        total += BLOCK + (long) size;
        if (size > Source.LARGEST_FILE || total > MOST_BYTES) {
          throw WhyNot.of(Text.of("render.too-large", chart));
        }
        byte[] content = tar.readNBytes(size);
        tar.skipNBytes(-size & (BLOCK - 1));
        byte type = header[156];
        if (type == '0' || type == 0) {
          String path = longName.isEmpty() ? nameIn(header) : longName;
          files.put(TreePaths.join("", path.substring(path.indexOf('/') + 1)), content);
        }
        longName = nameOfNext(type, content);
      }
    } catch (IOException | IllegalArgumentException e) {
      throw WhyNot.of(Text.of("render.bad-archive", chart));
    }
    return files;
  }

  private static String nameIn(byte[] header) {
    String folder = field(header, 257, 6).equals("ustar") ? field(header, 345, 155) : "";
    return (folder.isEmpty() ? "" : folder + "/") + field(header, 0, 100);
  }

  /** A long name stands in an entry of its own, in the form of POSIX or of GNU. */
  private static String nameOfNext(byte type, byte[] content) {
    if (type == 'x') {
      Matcher path = EXTENDED_PATH.matcher(new String(content, UTF_8));
      return path.find() ? path.group(1) : "";
    }
    return type == 'L' ? field(content, 0, content.length) : "";
  }

  private static String field(byte[] bytes, int from, int length) {
    String text = new String(bytes, from, length, UTF_8);
    return text.contains("\0") ? text.substring(0, text.indexOf('\0')) : text;
  }
}
