package dev.tasuki.runbook.library;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.systems.FollowedBranch;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.FilesBeside;
import dev.tasuki.values.yaml.FolderPacker;
import dev.tasuki.values.yaml.PackedFolder;
import dev.tasuki.values.yaml.PackedFolder.Kind;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Takes the team's files from a commit of the followed branch, or from a checkout of it. A
 * repository is outside data, so its paths and sizes are bounded, and no link is followed.
 */
public final class BranchFiles {
  /** The most entries that the folders may have, of any kind. */
  public static final int MOST_ENTRIES = 10_000;

  /** JSON makes the files of a bundle longer. */
  public static final int LARGEST_BUNDLE = 2 * Bundle.LARGEST_BYTES;

  private static final int DEEPEST = 5;
  private static final Pattern PATH = Pattern.compile("[^:\\\\\\p{C}]{1,255}");

  private final SortedMap<String, Entry> entries = new TreeMap<>();

  /** Also the hidden files and the links, which only a carried folder takes. */
  private final SortedMap<String, Entry> listed = new TreeMap<>();

  /** These count unless the path is in a carried folder. */
  private final SortedMap<String, Problem> unfit = new TreeMap<>();

  private final Map<String, String> packed = new HashMap<>();
  private final Map<String, Optional<SourceText>> texts = new HashMap<>();
  private final Problems problems = new Problems();
  private long bytes;

  /** The files of a commit or a checkout. */
  @FunctionalInterface
  public interface Tree {
    /** The file of this path, or the first {@code most} below it; {@code .} is the root. */
    List<Entry> list(String path, int most) throws IOException;
  }

  /**
   * Anything but a folder.
   *
   * @param path from the repository's root, with slashes
   */
  public record Entry(String path, Kind kind, FolderPacker.Content content) {
    boolean regular() {
      return kind == Kind.FILE || kind == Kind.EXECUTABLE;
    }
  }

  private BranchFiles() {}

  /** What a starter would read if this folder, the root of a checkout, were the branch. */
  public static RunbookFiles ofCheckout(Path root, TasukiConfiguration configuration)
      throws IOException {
    return read(new CheckoutTree(root), configuration);
  }

  /** Whatever is wrong with the tree is among the {@link RunbookFiles#problems} of the result. */
  public static RunbookFiles read(Tree tree, TasukiConfiguration configuration) throws IOException {
    FollowedBranch branch = configuration.branch().orElseThrow();
    BranchFiles files = new BranchFiles();
    for (String path : branch.paths()) {
      files.list(tree, path);
    }
    if (branch.bundle().isEmpty()) {
      return files.ofFolders(branch.folders());
    }
    return files.ofBundle(branch.bundle().get(), configuration.keys().reviewing());
  }

  private void list(Tree tree, String root) throws IOException {
    List<Entry> found = tree.list(root, MOST_ENTRIES + 1);
    if (found.isEmpty()) {
      refuse(root, Text.of("branch.file.missing", root), Text.of("branch.file.missing.hint"));
    } else if (found.size() > MOST_ENTRIES) {
      refuse(root, tooMany(MOST_ENTRIES));
      return;
    }
    for (Entry entry : found) {
      String path = entry.path();
      listed.put(path, entry);
      // Hidden files, such as the workflows of CI, belong to other programs.
      if (below(root, path).contains("/.")) {
        continue;
      }
      if (!PATH.matcher(path).matches()) {
        unfit.put(path, unreadable(BundleFile.shown(path), Text.of("branch.file.path")));
      } else if (!entry.regular()) {
        unfit.put(
            path,
            unreadable(path, Text.of("branch.file.link"))
                .withHint(Text.of("branch.file.link.hint")));
      } else {
        entries.put(path, entry);
      }
    }
  }

  /** The rest of a path, with a slash in front; empty if it is not below the folder. */
  private static String below(String folder, String path) {
    if (folder.equals(".")) {
      return "/" + path;
    }
    return path.startsWith(folder + "/") ? path.substring(folder.length()) : "";
  }

  private RunbookFiles ofBundle(String path, SortedMap<String, String> reviewing)
      throws IOException {
    unfit.values().forEach(problems::add);
    Entry file = entries.get(path);
    Optional<byte[]> content =
        file == null ? Optional.empty() : file.content().upTo(LARGEST_BUNDLE);
    if (content.isPresent()) {
      try {
        return RunbookFiles.of(BundleFile.read(content.get(), reviewing));
      } catch (RunbookException e) {
        problems.error(e.error(), Place.ofFile(path), e.text());
      }
    } else if (!problems.hasErrors()) {
      refuse(
          path,
          file == null
              ? Text.of("branch.file.missing", path)
              : Text.of("branch.file.large-bundle", LARGEST_BUNDLE >> 20));
    }
    return RunbookFiles.of(List.of(), problems);
  }

  private RunbookFiles ofFolders(List<String> folders) {
    List<String> yaml =
        folders.stream()
            .flatMap(
                folder -> entries.keySet().stream().filter(path -> isLoaded(below(folder, path))))
            .distinct()
            .toList();
    CarriedFolders carried = new CarriedFolders(yaml, path -> text(path, new Problems()));
    unfit.keySet().removeIf(carried::contain);
    unfit.values().forEach(problems::add);
    List<SourceText> sources = new ArrayList<>();
    yaml.stream()
        .filter(path -> !carried.contain(path))
        .forEach(path -> text(path, problems).ifPresent(it -> sources.add(it.with(beside(path)))));
    return RunbookFiles.of(sources, problems);
  }

  private static boolean isLoaded(String below) {
    return RunbookFolders.isYamlName(below)
        && !below.endsWith("/tasuki.yml")
        && below.chars().filter(letter -> letter == '/').count() <= DEEPEST;
  }

  private FilesBeside beside(String file) {
    return (path, found) ->
        PackedFolder.isPath(path)
            ? folder(FilesBeside.sibling(file, PackedFolder.folderAt(path)), found)
            : text(FilesBeside.sibling(file, path), found).map(SourceText::content);
  }

  private Optional<String> folder(String path, Problems found) {
    try {
      if (!packed.containsKey(path) && !isFull()) {
        String text = pack(path).text();
        packed.put(path, text);
        bytes += text.length();
      }
      if (isFull()) {
        refuse(".", tooMany(Bundle.MOST_FILES));
      }
    } catch (RunbookException | IOException e) {
      found.add(unreadable(path, CauseText.message(e)));
    }
    return Optional.ofNullable(packed.get(path));
  }

  private PackedFolder pack(String folder) throws IOException {
    FolderPacker packer = new FolderPacker();
    for (Entry entry : listed.subMap(folder + "/", folder + "0").values()) {
      if (!packer.add(entry.path().substring(folder.length() + 1), entry.kind(), entry.content())) {
        break;
      }
    }
    return packer.packed();
  }

  private Optional<SourceText> text(String path, Problems found) {
    Optional<SourceText> known = texts.getOrDefault(path, Optional.empty());
    if (known.isPresent()) {
      return known;
    }
    Optional<SourceText> text =
        bytes(path, found).flatMap(it -> SourceText.decode(path, it, found));
    texts.put(path, text);
    return text;
  }

  private Optional<byte[]> bytes(String path, Problems found) {
    Entry entry = entries.get(path);
    if (entry == null) {
      found.error(
          RunbookError.FILE_UNREADABLE, Place.ofFile(path), Text.of("file.not-found", path));
      return Optional.empty();
    }
    try {
      Optional<byte[]> content =
          isFull() ? Optional.empty() : entry.content().upTo(SourceText.MAXIMUM_BYTES);
      bytes += content.map(it -> it.length).orElse(0);
      if (isFull()) {
        refuse(".", tooMany(Bundle.MOST_FILES));
        return Optional.empty();
      }
      if (content.isEmpty()) {
        found.error(RunbookError.FILE_UNREADABLE, Place.ofFile(path), Text.of("file.too-large"));
      }
      return content;
    } catch (IOException e) {
      found.error(
          RunbookError.FILE_UNREADABLE,
          Place.ofFile(path),
          Text.of("file.unreadable", path, CauseText.message(e)));
      return Optional.empty();
    }
  }

  private boolean isFull() {
    return bytes > Bundle.LARGEST_BYTES || texts.size() >= Bundle.MOST_FILES;
  }

  private static Text tooMany(int files) {
    return Text.of("branch.file.too-many", files, Bundle.LARGEST_BYTES >> 20);
  }

  private static Problem unreadable(String path, Text why) {
    return Problem.error(RunbookError.FILE_UNREADABLE, Place.ofFile(path), why);
  }

  private void refuse(String path, Text why) {
    problems.add(unreadable(path, why));
  }

  private void refuse(String path, Text why, Text hint) {
    problems.error(RunbookError.FILE_UNREADABLE, Place.ofFile(path), why, hint);
  }
}
