package dev.tasuki.runbook.parse;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.parse.LimitsParser.Written;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The limits of all files. Their values are written into the files before these are parsed, so the
 * checker and the interpreter see constants, and know nothing of limits.
 */
public final class Limits {
  private static final String TEXT_KEY = LimitsParser.KEY + ".";

  private final Map<String, Object> set;

  /** The limit entries by file id. If two files have the same id, the overriding file is used. */
  private final Map<String, List<Written>> written = new HashMap<>();

  /**
   * The declared limits by file id and name. Overridden files count too, so that replacing a guard
   * breaks no {@code from}.
   */
  private final Map<String, Map<String, Parameter>> declared = new HashMap<>();

  /** {@code ID.limits.NAME} → language → description. */
  private final Map<String, Map<String, String>> descriptions = new HashMap<>();

  private Limits(Map<String, Object> set) {
    this.set = Map.copyOf(set);
  }

  /**
   * The limits that these files declare.
   *
   * @param files earlier ones hide later ones
   * @param set name → a value within the bounds of each limit of that name, in place of its default
   */
  public static Limits of(List<YamlFile> files, Map<String, Object> set) {
    Limits limits = new Limits(set);
    for (YamlFile file : files) {
      file.defines().ifPresent(id -> limits.declare(id, LimitsParser.parse(file, new Problems())));
      file.translates().ifPresent(id -> limits.describe(id, file));
    }
    return limits;
  }

  private void declare(String id, List<Written> entries) {
    written.putIfAbsent(id, entries);
    for (Written one : entries) {
      one.declared()
          .ifPresent(limit ->
              declared.computeIfAbsent(id, _ -> new TreeMap<>()).putIfAbsent(one.name(), limit));
    }
  }

  private void describe(String id, YamlFile texts) {
    for (Entry entry : texts.mapping().orElseThrow().entries()) {
      if (entry.name().startsWith(TEXT_KEY) && entry.value() instanceof Scalar text) {
        descriptions
            .computeIfAbsent(id + "." + entry.name(), _ -> new HashMap<>())
            .putIfAbsent(texts.head().orElseThrow(), text.text());
      }
    }
  }

  /** Those that the runbook, block or guard of this id reads. */
  public List<Limit> of(String id) {
    return written.getOrDefault(id, List.of()).stream()
        .flatMap(one -> limit(id, one).stream())
        .toList();
  }

  private Optional<Limit> limit(String id, Written one) {
    String file = one.from().map(Scalar::text).orElse(id);
    return one.declared()
        .or(() -> one.from().map(_ -> declared.getOrDefault(file, Map.of()).get(one.name())))
        .map(limit ->
            new Limit(
                file,
                limit,
                set.getOrDefault(one.name(), limit.defaultValue().orElseThrow()),
                descriptions.getOrDefault(file + "." + TEXT_KEY + one.name(), Map.of())));
  }

  /** The file with values where it reads limits. */
  public YamlFile filled(YamlFile file) {
    Problems problems = new Problems();
    problems.addAll(file.problems());
    Optional<Mapping> root =
        file.defines()
            .map(id -> definition(id, file, problems))
            .or(() -> file.translates().map(id -> texts(id, file, problems)));
    return root.isEmpty()
        ? file
        : new YamlFile(file.source(), Optional.of(root.get()), problems.sorted());
  }

  private Mapping definition(String id, YamlFile file, Problems problems) {
    List<Written> entries = LimitsParser.parse(file, problems);
    Mapping root = file.mapping().orElseThrow();
    // In a file without limits, "limits" may be the name of a loop's item.
    if (entries.isEmpty()) {
      return root;
    }
    Set<String> read = new HashSet<>();
    Mapping filled = references(id, entries, read, problems).inDefinition(root);
    for (Written one : entries) {
      if (one.from().isPresent() && limit(id, one).isEmpty()) {
        problems.add(notDeclared(one.name(), one.from().get()));
      } else if (!read.contains(one.name()) && !problems.hasErrors()) {
        problems.add(
            Problem.warning(RunbookError.UNUSED, one.place(), Text.of("limit.unused", one.name()))
                .withHint(Text.of("unused.name.hint", "limits." + one.name())));
      }
    }
    return filled;
  }

  private Mapping texts(String id, YamlFile file, Problems problems) {
    List<Written> entries = written.getOrDefault(id, List.of());
    List<String> described = new ArrayList<>();
    entries.forEach(one -> described.add(TEXT_KEY + one.name()));
    Mapping root = without(file, described);
    return entries.isEmpty()
        ? root
        : references(id, entries, new HashSet<>(), problems).inTexts(root);
  }

  private static Mapping without(YamlFile file, Collection<String> keys) {
    Mapping root = file.mapping().orElseThrow();
    return new Mapping(
        root.place(), root.entries().stream().filter(one -> !keys.contains(one.name())).toList());
  }

  private LimitReferences references(
      String id, List<Written> entries, Set<String> read, Problems problems) {
    return new LimitReferences((name, place) -> {
      read.add(name);
      Optional<Written> entry = entries.stream().filter(one -> one.name().equals(name)).findFirst();
      if (entry.isEmpty()) {
        problems.add(unknown(id, name, place, entries.stream().map(Written::name).toList()));
      }
      return entry.flatMap(one -> limit(id, one));
    });
  }

  private Problem notDeclared(String name, Scalar from) {
    Set<String> known = declared.getOrDefault(from.text(), Map.of()).keySet();
    return written.containsKey(from.text())
        ? unknown(from.text(), name, from.place(), known)
        : Problem.error(
            RunbookError.FILE_UNKNOWN, from.place(), Text.of("limit.file-unknown", from.text()));
  }

  /** That the file of this id has no limit of this name. */
  public static Problem unknown(String id, String name, Place place, Collection<String> known) {
    Problem problem =
        Problem.error(RunbookError.REFERENCE_UNKNOWN, place, Text.of("limit.unknown", id, name));
    return NearestName.hint(name, known, Text.of("known.limits"))
        .map(problem::withHint)
        .orElse(problem);
  }
}
