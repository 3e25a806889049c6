package dev.tasuki.runs.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.runs.payload.SharedStore;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * All that one {@link SecretFiles} has stored, known by its names alone. This needs no key.
 *
 * @param prefix with which each of the names begins
 * @param names in alphabetical order, which puts the owner's note before those of its children
 */
public record StoredSecretFiles(SharedStore store, String prefix, List<String> names) {
  private static final Pattern NAME = Pattern.compile("\\p{XDigit}{64}-[a-z0-9-]+");

  public static List<StoredSecretFiles> in(SharedStore store) throws IOException {
    return store.list(SecretFiles.FOLDER).stream()
        .filter(NAME.asMatchPredicate())
        .sorted()
        .collect(Collectors.groupingBy(name -> name.substring(0, name.indexOf('-'))))
        .entrySet()
        .stream()
        .map(group -> new StoredSecretFiles(store, group.getKey(), group.getValue()))
        .toList();
  }

  /** The names of the notes that say which runs need these files. */
  public List<String> notes() {
    return names.stream().filter(this::isNote).toList();
  }

  /** The id of the run that a note names; empty if the note has been deleted meanwhile. */
  public Optional<String> runOf(String note) throws IOException {
    return store.read(SecretFiles.FOLDER + "/" + note).map(id -> new String(id, UTF_8));
  }

  public boolean isOfOwner(String note) {
    return note.equals(prefix + SecretFiles.NEEDED_BY);
  }

  /** The notes go last, and the owner's at the very end, so that a deletion can be continued. */
  public void delete() throws IOException {
    for (String name :
        names.reversed().stream().sorted(Comparator.comparing(this::isNote)).toList()) {
      store.delete(SecretFiles.FOLDER + "/" + name);
    }
  }

  private boolean isNote(String name) {
    return name.startsWith(prefix + SecretFiles.NEEDED_BY);
  }
}
