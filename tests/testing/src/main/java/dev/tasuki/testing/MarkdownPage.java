package dev.tasuki.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A document, or a part of one.
 *
 * @param name its path below the checkout or the unpacked archive
 */
public record MarkdownPage(String name, String text) {
  public static final Path CHECKOUT =
      Path.of(System.getProperty("tasuki.home", "../..")).toAbsolutePath().normalize();

  private static final Pattern BLOCK =
      Pattern.compile(
          "^( *)(`{3,}|~{3,}) *(\\w*)[^\n]*\n(.*?)^ *\\2$", Pattern.DOTALL | Pattern.MULTILINE);
  private static final Pattern CODE_SPAN = Pattern.compile("`([^`\n]+)`");
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)[^)]*\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

  /** A fenced block; its language is empty where the page names none. */
  public record Block(String page, String language, String text) {}

  /** A page of the checkout. */
  public static MarkdownPage of(String name) {
    return read(CHECKOUT, CHECKOUT.resolve(name));
  }

  /** Every page in {@code folder} and below, named relative to {@code root}. */
  public static List<MarkdownPage> below(Path root, String folder) throws IOException {
    try (Stream<Path> files = Files.walk(root.resolve(folder))) {
      return files
          .filter(file -> file.toString().endsWith(".md"))
          .sorted()
          .map(file -> read(root, file))
          .toList();
    }
  }

  private static MarkdownPage read(Path root, Path file) {
    try {
      return new MarkdownPage(root.relativize(file).toString(), Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The part under the second-level heading that begins with these words. */
  public MarkdownPage section(String heading) {
    int begin = text.indexOf("\n## " + heading);
    if (begin < 0) {
      throw new IllegalArgumentException("%s has no heading \"%s\"".formatted(name, heading));
    }
    int end = text.indexOf("\n## ", begin + 1);
    return new MarkdownPage(name, text.substring(begin, end < 0 ? text.length() : end));
  }

  public List<Block> blocks() {
    return BLOCK
        .matcher(text)
        .results()
        .map(found ->
            new Block(name, found.group(3), found.group(4).indent(-found.group(1).length())))
        .toList();
  }

  /** The texts of the blocks of one language, in their order. */
  public List<String> blocks(String language) {
    return blocks().stream()
        .filter(block -> block.language().equals(language))
        .map(Block::text)
        .toList();
  }

  /** What stands between backticks outside of blocks. */
  public List<String> codeSpans() {
    return CODE_SPAN.matcher(prose()).results().map(found -> found.group(1)).toList();
  }

  /** The anchors of its headings, as GitHub makes them. */
  public List<String> anchors() {
    return HEADING
        .matcher(prose())
        .results()
        .map(found -> found.group(1).toLowerCase(Locale.ROOT))
        .map(title -> title.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
        .toList();
  }

  /** The relative targets of its links and images, without their anchors. */
  public List<String> linkedFiles() {
    return links().stream().map(link -> link.split("#", 2)[0]).filter(f -> !f.isEmpty()).toList();
  }

  /** The relative targets of its links and images. */
  public List<String> links() {
    return LINK.matcher(CODE_SPAN.matcher(prose()).replaceAll(""))
        .results()
        .map(found -> found.group(1))
        .filter(target -> !target.contains(":"))
        .toList();
  }

  private String prose() {
    return BLOCK.matcher(text).replaceAll("");
  }
}
