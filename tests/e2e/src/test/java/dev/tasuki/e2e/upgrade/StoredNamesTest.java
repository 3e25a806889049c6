package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.values.type.ValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Unknown JSON fields are dropped without a word, so a renamed one would lose stored data. Each
 * line of {@code stored-names.txt} is a root and a path of {@link StoredName}s from it. {@code
 * -Dtasuki.write-docs=true} adds the names that are new, and never removes one.
 */
final class StoredNamesTest {
  private static final Path FILE =
      Path.of(System.getProperty("basedir", "."), "src/test/resources/stored-names.txt");
  private static final String THEN = " > ";
  private static final SortedMap<String, JavaType> ROOTS = StoredRoots.all();

  @Test
  void noStoredNameDisappears() throws IOException {
    SortedSet<String> lines = new TreeSet<>(Files.readAllLines(FILE));
    Set<StoredName> listed = new HashSet<>();
    Set<String> declared = ofDeclaredActions();
    List<String> gone =
        lines.stream().filter(line -> !declared.contains(line) && !follow(line, listed)).toList();
    assertThat(gone)
        .as("stored names that are gone; keep each with @JsonProperty or its other annotation")
        .isEmpty();
    if (Boolean.getBoolean("tasuki.write-docs")) {
      lines.addAll(unlisted(listed));
      lines.addAll(declared);
      Files.write(FILE, lines);
    }
    assertThat(lines).isNotEmpty();
  }

  /** Without one, the name of the class would stand in the definition that a run is pinned to. */
  @Test
  void everyTypeInTheAnswerOfAShippedActionHasAnExplicitName() {
    Set<JavaType> types = new HashSet<>();
    ROOTS.forEach((root, type) -> {
      if (root.matches("action .* result|kind .*")) {
        collect(type, types);
      }
    });
    assertThat(types)
        .filteredOn(type -> StoredName.in(type).keySet().stream().anyMatch(n -> n.startsWith(".")))
        .isNotEmpty()
        .allMatch(type -> type.getRawClass().isAnnotationPresent(TypeName.class), "has @TypeName");
  }

  private static void collect(JavaType type, Set<JavaType> types) {
    if (types.add(type)) {
      StoredName.in(type).values().forEach(inner -> collect(inner, types));
    }
  }

  /** The lines of the shipped actions whose contracts are data, and so have no Java types. */
  private static Set<String> ofDeclaredActions() {
    Set<String> lines = new HashSet<>();
    for (ActionContract<?, ?> contract : StandardCatalogue.get().all()) {
      if (DeclaredAction.of(contract).isPresent()) {
        ContractSchema schema = ContractSchema.of(contract);
        String argument = "action " + contract.name() + " argument 0";
        lines.add(argument);
        schema
            .inputs()
            .forEach(input -> addLines(argument + THEN + "." + input.name(), input.type(), lines));
        addLines("action " + contract.name() + " result", schema.output(), lines);
      }
    }
    return lines;
  }

  private static void addLines(String path, ValueType type, Set<String> lines) {
    lines.add(path);
    switch (type) {
      case ValueType.Listing list -> addLines(path, list.of(), lines);
      case ValueType.Mapping map -> addLines(path, map.of(), lines);
      case ValueType.Maybe maybe -> addLines(path, maybe.of(), lines);
      case ValueType.Structure record -> {
        lines.add(path + THEN + ":" + record.name());
        record
            .fields()
            .forEach(field -> addLines(path + THEN + "." + field.name(), field.type(), lines));
      }
      default -> {}
    }
  }

  /** Whether the path still exists; the names on it are added to {@code passed}. */
  private static boolean follow(String line, Set<StoredName> passed) {
    String[] path = line.split(THEN, -1);
    JavaType type = ROOTS.get(path[0]);
    for (int i = 1; type != null && i < path.length; i++) {
      passed.add(new StoredName(type, path[i]));
      type = StoredName.in(type).get(path[i]);
    }
    return type != null;
  }

  /** Every root, and a shortest path to each name that no line has. */
  private static List<String> unlisted(Set<StoredName> listed) {
    List<String> lines = new ArrayList<>(ROOTS.keySet());
    Set<JavaType> seen = new HashSet<>();
    Deque<Map.Entry<String, JavaType>> open = new ArrayDeque<>(ROOTS.entrySet());
    while (!open.isEmpty()) {
      Map.Entry<String, JavaType> next = open.removeFirst();
      if (seen.add(next.getValue())) {
        StoredName.in(next.getValue())
            .forEach((name, type) -> {
              String line = next.getKey() + THEN + name;
              open.add(Map.entry(line, type));
              if (!listed.contains(new StoredName(next.getValue(), name))) {
                lines.add(line);
              }
            });
      }
    }
    return lines;
  }
}
