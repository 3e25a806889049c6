package dev.tasuki.values.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.VisibleText;
import dev.tasuki.values.yaml.PackedFolder.Item;
import dev.tasuki.values.yaml.PackedFolder.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides what a folder carries, in the same way for a disk and for a commit. */
public final class FolderPacker {
  public static final int MOST_FILES = 2_000;

  /** As a text, the largest folder is still a file that the payload store takes. */
  public static final int MOST_MIB = 3;

  private static final int LONGEST_PATH = 200;

  /** Programs make these by themselves, so they differ between two checkouts. */
  private static final Set<String> LEFT_OUT =
      Set.of(".git", ".terraform", ".terragrunt-cache", "__pycache__", ".venv", ".DS_Store");

  /** A state holds secrets, and what a script writes into its copy is lost. */
  private static final Pattern STATE = Pattern.compile(".*\\.tfstate(\\.\\d+)?(\\.backup)?");

  /** U+FFFD stands for bytes that are no UTF-8. */
  private static final Pattern NAME = Pattern.compile("(?!\\.\\.?$)[^\\\\\\p{Cc}\\uFFFD]+");

  private final SortedMap<String, Item> items = new TreeMap<>();
  private final List<Text> refusals = new ArrayList<>();
  private int room = MOST_MIB << 20;
  private int count;

  /** Reads a file, or the target of a link. */
  @FunctionalInterface
  public interface Content {
    /** Empty if it has more bytes than that. */
    Optional<byte[]> upTo(int most) throws IOException;
  }

  /** Whether a file or folder of this name is never carried. */
  public static boolean leavesOut(String name) {
    return LEFT_OUT.contains(name);
  }

  /**
   * Takes a file. It goes on after a refusal, so that a partial clone learns at once which files it
   * has to fetch.
   *
   * @return false once the folder has too many files
   */
  public boolean add(String path, Kind kind, Content content) throws IOException {
    List<String> names = List.of(path.split("/", -1));
    if (names.stream().anyMatch(FolderPacker::leavesOut)) {
      return true;
    }
    if (++count > MOST_FILES) {
      refusals.add(Text.of("carried.too-many", MOST_FILES, shown(path)));
      return false;
    }
    if (path.getBytes(UTF_8).length > LONGEST_PATH || !areNames(names.stream())) {
      refusals.add(Text.of("carried.name", shown(path), LONGEST_PATH));
    } else if (kind == Kind.OTHER) {
      refusals.add(Text.of("carried.no-file", shown(path)));
    } else if (STATE.matcher(path).matches()) {
      refusals.add(Text.of("carried.state", shown(path)));
    } else {
      read(path, kind, content);
    }
    return true;
  }

  private void read(String path, Kind kind, Content content) throws IOException {
    Optional<byte[]> bytes = content.upTo(room);
    if (bytes.isEmpty()) {
      refusals.add(Text.of("carried.too-large", MOST_MIB, shown(path)));
      return;
    }
    room -= bytes.get().length;
    Item item = new Item(kind, path, Base64.getEncoder().encodeToString(bytes.get()));
    items.put(path, item);
    if (kind == Kind.LINK && !staysInside(item)) {
      refusals.add(Text.of("carried.link", shown(path), shown(item.linkTarget())));
    }
  }

  /** A ".." after a name is refused, since that name may be a link itself. */
  private static boolean staysInside(Item link) {
    List<String> names =
        Stream.of(link.linkTarget().replaceFirst("(?<=.)/$", "").split("/", -1))
            .filter(name -> !name.equals("."))
            .toList();
    long up = names.stream().takeWhile(".."::equals).count();
    return up <= link.path().chars().filter(letter -> letter == '/').count()
        && areNames(names.stream().skip(up));
  }

  private static boolean areNames(Stream<String> names) {
    return names.allMatch(NAME.asMatchPredicate());
  }

  /** Throws {@code FILE_UNREADABLE} with the first file that cannot be carried. */
  public PackedFolder packed() {
    // Only a crafted commit has both. Its file would be written through the link.
    for (String path : items.keySet()) {
      if (!items.subMap(path + "/", path + "0").isEmpty()) {
        refusals.add(Text.of("carried.no-file", shown(path)));
      }
    }
    if (items.isEmpty()) {
      refusals.add(Text.of("carried.empty"));
    }
    if (!refusals.isEmpty()) {
      throw new RunbookException(RunbookError.FILE_UNREADABLE, refusals.getFirst());
    }
    return PackedFolder.of(items.values());
  }

  private static String shown(String path) {
    return ShortText.of(VisibleText.of(path), 250);
  }
}
