package dev.tasuki.configuration.binding;

import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Binds one mapping of {@code tasuki.yml} to a record. A reader gives a function that asks for each
 * component by key and {@link ValueForm}. The binder reports what is missing or wrong, and
 * afterwards every key that was not asked for.
 *
 * <p>A wrong value comes back absent, and reading goes on so that all problems are told at once.
 * What a reader puts in its place is never used: a file with an error gives no configuration.
 */
public final class Binder {
  public static final String KEBAB_CASE = "[a-z][a-z0-9]*(?:-[a-z0-9]+)*";

  private final MappingReader yaml;
  private final Path folder;
  private final CrossReferences references;

  /** What a single value must look like, and what it means. */
  @FunctionalInterface
  public interface ValueForm<T> {
    /** Returns the meaning of a value, and reports to the binder what is wrong with it. */
    Optional<T> read(Scalar value, Binder in);
  }

  private Binder(MappingReader yaml, Path folder, CrossReferences references) {
    this.yaml = yaml;
    this.folder = folder;
    this.references = references;
  }

  /** Binds the whole file, whose relative paths begin at {@code folder}. */
  public static <T> T file(MappingReader root, Path folder, Function<Binder, T> record) {
    CrossReferences references = new CrossReferences(root.problems());
    T bound = new Binder(root, folder, references).bind(record);
    references.check();
    return bound;
  }

  private <T> T bind(Function<Binder, T> record) {
    T bound = record.apply(this);
    yaml.done();
    yaml.blankKeys().forEach(key -> warnOfBlank(key, Text.of("blank.left-out", key)));
    return bound;
  }

  /**
   * Returns true, with a warning, if the key is present without a value, as when a template
   * variable is unset. Use it where omitting the key is the most permissive choice; the caller then
   * applies the most restrictive value.
   *
   * @param meaning that restrictive value, as it would be written
   */
  public boolean isBlank(String key, String meaning) {
    if (yaml.isBlank(key)) {
      warnOfBlank(key, Text.of("blank.counts-as", key, meaning));
    }
    return yaml.isBlank(key);
  }

  private void warnOfBlank(String key, Text message) {
    Place place = yaml.keyPlace(key);
    if (yaml.problems().sorted().stream().noneMatch(problem -> problem.place().equals(place))) {
      yaml.problems()
          .add(
              Problem.warning(RunbookError.CONFIGURATION_INVALID, place, message)
                  .withHint(Text.of("blank.hint")));
    }
  }

  /** Binds a mapping that messages call {@code what}; absent if it is no mapping. */
  public <T> Optional<T> bind(YamlNode node, Text what, Function<Binder, T> record) {
    return MappingReader.of(node, what, yaml.problems())
        .map(inner -> new Binder(inner, folder, references).bind(record));
  }

  /** A section that may be absent. */
  public <T> Optional<T> optional(String key, Function<Binder, T> record) {
    return yaml.find(key).flatMap(node -> bind(node, Text.of("subject.quoted", key), record));
  }

  /** A section of which everything has a default: left out, it is read as an empty one. */
  public <T> T section(String key, Function<Binder, T> record) {
    return optional(key, record)
        .or(() -> bind(new YamlNode.Mapping(yaml.place(), List.of()), Text.literal(key), record))
        .orElseThrow();
  }

  /** A list of records, each called {@code what} in messages. */
  public <T> List<T> list(String key, Text what, Function<Binder, T> record) {
    return yaml.list(key).stream().flatMap(item -> bind(item, what, record).stream()).toList();
  }

  /**
   * Records by their kebab-case names.
   *
   * @param any what messages call any of them, such as {@code "a cluster"}
   * @param one what they call the one of a name, such as {@code "the cluster prod-a"}
   */
  public <T> SortedMap<String, T> named(
      String key, Text any, Function<String, Text> one, BiFunction<String, Binder, T> record) {
    return entries(
        key,
        entry ->
            name(any)
                .read(entry.key(), this)
                .flatMap(
                    name -> bind(entry.value(), one.apply(name), in -> record.apply(name, in))));
  }

  /** The form of the names in {@link #named}. */
  public static ValueForm<String> name(Text ofWhat) {
    return (value, in) ->
        value.text().matches(KEBAB_CASE)
            ? Optional.of(value.text())
            : in.isNo(
                value, Text.of("noun.name-of", ofWhat), Text.of("name.kebab-case.hint", "prod-a"));
  }

  /** Entries by name, where names or values have a form of their own. */
  public <T> SortedMap<String, T> entries(String key, Function<Entry, Optional<T>> record) {
    SortedMap<String, T> records = new TreeMap<>();
    for (Entry entry : yaml.entries(key)) {
      record.apply(entry).ifPresent(bound -> records.put(entry.name(), bound));
    }
    return records;
  }

  /**
   * Lets the rest of the file refer to the names under this key, even if their entries are wrong.
   */
  public void declare(String key, Kind kind) {
    yaml.entries(key).forEach(entry -> references.declare(kind, entry.name()));
  }

  public <T> Optional<T> value(String key, ValueForm<T> form) {
    return yaml.scalar(key).flatMap(scalar -> form.read(scalar, this));
  }

  public <T> Optional<T> required(String key, ValueForm<T> form) {
    yaml.require(key);
    return value(key, form);
  }

  public <T> List<T> values(String key, ValueForm<T> form) {
    return yaml.texts(key).stream().flatMap(item -> form.read(item, this).stream()).toList();
  }

  public <T> List<T> requiredValues(String key, ValueForm<T> form) {
    yaml.require(key);
    return values(key, form);
  }

  /** The same, with a hint for whoever has left the key out. */
  public <T> List<T> requiredValues(String key, ValueForm<T> form, Text hint) {
    yaml.require(key, Optional.of(hint));
    return values(key, form);
  }

  public List<String> texts(String key) {
    return yaml.texts(key).stream().map(Scalar::text).toList();
  }

  public boolean has(String key) {
    return yaml.find(key).isPresent();
  }

  /** Returns which of the keys is written, and refuses none or several. */
  public Optional<String> exactlyOne(List<String> keys) {
    List<String> written = keys.stream().filter(this::has).toList();
    if (written.size() == 1) {
      return Optional.of(written.getFirst());
    }
    Text hint = Text.of("write.one-of", String.join(", ", keys));
    if (written.isEmpty()) {
      refuse(yaml.place(), Text.of("runner.keys.none"), hint);
    } else {
      refuse(
          written.getLast(),
          Text.of("runner.keys.several", written.getFirst(), written.getLast()),
          hint);
    }
    return Optional.empty();
  }

  /** Refuses a list that is written and has no value in it. */
  public void refuseEmpty(String key, Text message, Text hint) {
    if (has(key) && texts(key).isEmpty()) {
      refuse(key, message, hint);
    }
  }

  public void refuse(String key, Text message, Text hint) {
    refuse(yaml.keyPlace(key), message, hint);
  }

  public void refuse(Place place, Text message, Text hint) {
    yaml.problems()
        .add(Problem.error(RunbookError.CONFIGURATION_INVALID, place, message).withHint(hint));
  }

  /** Refuses a value that is no {@code expected}, and gives none. */
  public <T> Optional<T> isNo(Scalar value, Text expected, Text hint) {
    refuse(value.place(), Text.of("value.wrong-form", value.text(), expected), hint);
    return Optional.empty();
  }

  public void wrongKind(Text what, YamlNode found, Text expected) {
    yaml.problems().add(MappingReader.wrongKind(what, found, expected));
  }

  /** For what is written as in a runbook: text, booleans, durations, words. */
  public MappingReader yaml() {
    return yaml;
  }

  public Path folder() {
    return folder;
  }

  public CrossReferences references() {
    return references;
  }
}
