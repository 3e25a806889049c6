package dev.tasuki.runbook.library;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.parse.EachFile;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.ResourceText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.FilesBeside;
import dev.tasuki.values.yaml.SourceText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of {@code runbook-defs/library}. {@code CATEGORY/RUNBOOK} holds a runbook with the
 * blocks and guards that only it uses, and {@code shared} holds the others.
 */
public final class ShippedFiles {
  static final String PLACE = "shipped:";
  private static final Pattern HEAD = Pattern.compile("(?:runbook|block|guard): ([a-z0-9-]+)\\R");
  private static final List<Listed> INDEX = ShippedPaths.list().stream().map(Listed::of).toList();
  private static final int SHORTEST_ID =
      INDEX.stream().mapToInt(file -> file.id().length()).min().orElseThrow();

  private ShippedFiles() {}

  /** A file is named after what it defines, translates or tests. Its scripts lie beside it. */
  private record Listed(String folder, String id, String ending) implements FilesBeside {
    static Listed of(String path) {
      int slash = path.lastIndexOf('/');
      int dot = path.indexOf('.');
      return new Listed(
          path.substring(0, slash), path.substring(slash + 1, dot), path.substring(dot));
    }

    String category() {
      return folder.substring(0, folder.indexOf('/'));
    }

    boolean test() {
      return ending.equals(".test.yaml");
    }

    SourceText read() {
      return new SourceText(PLACE + id + ending, text(id + ending), this);
    }

    @Override
    public Optional<String> read(String path, Problems problems) {
      return Optional.of(text(path));
    }

    private String text(String name) {
      return ResourceText.of(ShippedFiles.class, folder + "/" + name);
    }
  }

  /** The folder of the category of each runbook, by its id. */
  public static SortedMap<String, String> folders() {
    SortedMap<String, String> folders = new TreeMap<>();
    INDEX.stream()
        .filter(file -> file.folder().endsWith("/" + file.id()))
        .forEach(file -> folders.put(file.id(), file.category()));
    return folders;
  }

  /** The one name of a category. The folder of {@code node} is {@code nodes}, which is an alias. */
  public static String category(String name) {
    return name.equals("nodes") ? "node" : name;
  }

  /** The folder of a runbook: file name → content. Empty if no such runbook is shipped. */
  public static SortedMap<String, String> folder(String runbook) {
    SortedMap<String, String> files = new TreeMap<>();
    INDEX.stream()
        .filter(file -> file.folder().endsWith("/" + runbook))
        .forEach(file -> files.put(file.id() + file.ending(), file.read().content()));
    return files;
  }

  /** Of the blocks and guards that several runbooks use. */
  public static List<String> sharedIds() {
    return INDEX.stream()
        .filter(file -> file.folder().equals("shared"))
        .map(Listed::id)
        .distinct()
        .toList();
  }

  /** The runbook, block or guard of this id. */
  public static Optional<SourceText> definition(String id) {
    return INDEX.stream()
        .filter(file -> file.id().equals(id) && file.ending().equals(".yaml"))
        .findFirst()
        .map(Listed::read);
  }

  /** All but tests. */
  static List<SourceText> all() {
    return INDEX.stream().filter(file -> !file.test()).map(Listed::read).toList();
  }

  static List<SourceText> tests() {
    return INDEX.stream().filter(Listed::test).map(Listed::read).toList();
  }

  /** The ids of the runbooks that {@code shipped} of the configuration means; all without it. */
  static Set<String> chosen(Optional<TasukiConfiguration> configuration, Problems problems) {
    SortedMap<String, String> folders = folders();
    folders.replaceAll((_, folder) -> category(folder));
    List<String> names =
        configuration
            .flatMap(TasukiConfiguration::shipped)
            .orElse(List.copyOf(folders.keySet()))
            .stream()
            .map(ShippedFiles::category)
            .toList();
    SortedSet<String> known = new TreeSet<>(folders.keySet());
    known.addAll(folders.values());
    for (String name : names) {
      if (!known.contains(name)) {
        problems.error(
            RunbookError.FILE_UNKNOWN,
            Place.ofFile("shipped[" + name + "]"),
            Text.of("shipped.unknown", name),
            NearestName.hint(name, known, Text.of("known.ids"))
                .orElse(Text.of("shipped.unknown.hint")));
      }
    }
    folders
        .entrySet()
        .removeIf(one -> !names.contains(one.getKey()) && !names.contains(one.getValue()));
    return folders.keySet();
  }

  /**
   * The files of these ids, and all that they or the user's files may use. An id counts wherever it
   * stands in a text, so that nothing has to be parsed to find them.
   */
  public static List<SourceText> needed(Collection<String> ids, List<SourceText> own) {
    return needed(ids, own, Set.of());
  }

  /**
   * What the user's files may use, without the ids that they define themselves. Where such a file
   * cannot be parsed, its id is then unknown.
   *
   * @param ids that are needed beside
   */
  static List<SourceText> neededBeside(List<SourceText> own, Collection<String> ids) {
    Set<String> defined = new HashSet<>();
    for (SourceText file : own) {
      Matcher head = HEAD.matcher(file.content());
      if (head.lookingAt()) {
        defined.add(head.group(1));
      }
    }
    return needed(ids, own, defined);
  }

  private static List<SourceText> needed(
      Collection<String> ids, List<SourceText> own, Set<String> without) {
    List<String> texts = new ArrayList<>(ids);
    own.forEach(file -> texts.add(file.file() + "\n" + file.content()));
    List<Listed> left = new ArrayList<>(INDEX.stream().filter(file -> !file.test()).toList());
    left.removeIf(file -> without.contains(file.id()));
    List<SourceText> needed = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    while (!texts.isEmpty() && !left.isEmpty()) {
      List<Listed> named = new ArrayList<>();
      for (String text : texts) {
        String words = newWords(text, seen);
        left.removeIf(file -> words.contains(file.id()) && named.add(file));
      }
      texts.clear();
      for (SourceText file : EachFile.map(named, Listed::read)) {
        needed.add(file);
        texts.add(file.content());
      }
    }
    return needed;
  }

  /** The words of the text that could contain an id, except words already seen in other texts. */
  private static String newWords(String text, Set<String> seen) {
    StringBuilder words = new StringBuilder();
    int begin = 0;
    for (int at = 0; at <= text.length(); at++) {
      char letter = at < text.length() ? text.charAt(at) : ' ';
      if (!(letter >= 'a' && letter <= 'z') && !(letter >= '0' && letter <= '9') && letter != '-') {
        if (at - begin >= SHORTEST_ID && seen.add(text.substring(begin, at))) {
          words.append(text, begin, at).append(' ');
        }
        begin = at + 1;
      }
    }
    return words.toString();
  }
}
